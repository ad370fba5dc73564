-- on postgres
-- $1 seconds that have passed.
UPDATE outbox_parked_message SET occurred_at = occurred_at - $1 * interval '1 second'

-- on sqlite
-- ?1 milliseconds that have passed.
UPDATE outbox_parked_message SET occurred_at = occurred_at - ?1

-- on mysql
-- ?1 milliseconds that have passed.
UPDATE outbox_parked_message SET occurred_at = occurred_at - INTERVAL ?1 * 1000 MICROSECOND
