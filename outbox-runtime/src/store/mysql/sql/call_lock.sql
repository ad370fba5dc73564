-- ?1 id. Returns the call, with the milliseconds since its first request and until the end of its lease.
SELECT
    id, name, consumer, idempotency_key, message_id, call_key, state, attempts,
    coalesce(timestampdiff(MICROSECOND, first_sent_at, utc_timestamp(6)) DIV 1000, 0),
    coalesce(ceil(timestampdiff(MICROSECOND, utc_timestamp(6), lease_until) / 1000), 0),
    last_cause
FROM inbox_call
WHERE id = ?1
FOR UPDATE
