-- $1 how long a declaration that no instance has is kept.
DELETE FROM outbox_recurring WHERE declared_until < clock_timestamp() - $1 * interval '1 second'
