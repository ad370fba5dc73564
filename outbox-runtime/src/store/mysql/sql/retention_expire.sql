-- Ends the retentions that no instance has declared within the time ?1.
DELETE FROM outbox_retention WHERE declared_at < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
