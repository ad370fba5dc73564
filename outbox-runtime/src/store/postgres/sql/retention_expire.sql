-- Ends the retentions that no instance has declared within the time $1.
DELETE FROM outbox_retention WHERE declared_at < clock_timestamp() - $1 * interval '1 second'
