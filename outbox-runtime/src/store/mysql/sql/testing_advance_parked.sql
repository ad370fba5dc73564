-- ?1 milliseconds that have passed.
UPDATE outbox_parked_message SET occurred_at = occurred_at - INTERVAL ?1 * 1000 MICROSECOND
