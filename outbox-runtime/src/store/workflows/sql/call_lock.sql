-- $1 id. Returns the call, with the milliseconds since its first request and until the end of its lease.

-- on postgres, mysql
SELECT
    id, name, consumer, idempotency_key, message_id, call_key, state, attempts,
    coalesce(ceil(extract(epoch FROM clock_timestamp() - first_sent_at) * 1000)::bigint, 0), -- only postgres
    coalesce(ceil(extract(epoch FROM lease_until - clock_timestamp()) * 1000)::bigint, 0), -- only postgres
    coalesce(timestampdiff(MICROSECOND, first_sent_at, utc_timestamp(6)) DIV 1000, 0), -- only mysql
    coalesce(ceil(timestampdiff(MICROSECOND, utc_timestamp(6), lease_until) / 1000), 0), -- only mysql
    last_cause, progress
FROM inbox_call
WHERE id = $1
FOR UPDATE

-- on sqlite
SELECT
    id, name, consumer, idempotency_key, message_id, call_key, state, attempts,
    coalesce(CAST(unixepoch('subsec') * 1000 AS INTEGER) - first_sent_at, 0),
    coalesce(lease_until - CAST(unixepoch('subsec') * 1000 AS INTEGER), 0),
    last_cause, progress
FROM inbox_call
WHERE id = ?1
