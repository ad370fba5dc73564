-- $1 seconds that have passed.
UPDATE outbox_parked_message SET occurred_at = occurred_at - $1 * interval '1 second'
