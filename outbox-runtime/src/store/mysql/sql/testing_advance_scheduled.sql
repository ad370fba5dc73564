-- ?1 milliseconds that have passed.
UPDATE outbox_scheduled SET due_at = due_at - INTERVAL ?1 * 1000 MICROSECOND
