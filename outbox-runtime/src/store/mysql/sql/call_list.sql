-- ?1 only ids above, ?2 maximum number. Returns unsettled calls, with the columns of call_lock.sql.
SELECT
    id, name, consumer, idempotency_key, message_id, call_key, state, attempts,
    coalesce(timestampdiff(MICROSECOND, first_sent_at, utc_timestamp(6)) DIV 1000, 0),
    coalesce(ceil(timestampdiff(MICROSECOND, utc_timestamp(6), lease_until) / 1000), 0),
    last_cause
FROM inbox_call
WHERE state IN ('running', 'unknown') AND id > ?1
ORDER BY id
LIMIT ?2
