-- $1 only ids above, $2 maximum number. Returns unsettled calls, with the columns of call_lock.sql.

-- on postgres, sqlite
SELECT
    id, name, consumer, idempotency_key, message_id, call_key, state, attempts,
    coalesce(ceil(extract(epoch FROM clock_timestamp() - first_sent_at) * 1000)::bigint, 0), -- only postgres
    coalesce(ceil(extract(epoch FROM lease_until - clock_timestamp()) * 1000)::bigint, 0), -- only postgres
    coalesce(CAST(unixepoch('subsec') * 1000 AS INTEGER) - first_sent_at, 0), -- only sqlite
    coalesce(lease_until - CAST(unixepoch('subsec') * 1000 AS INTEGER), 0), -- only sqlite
    last_cause, progress
FROM inbox_call
WHERE state IN ('running', 'unknown') AND id > $1
ORDER BY id
LIMIT $2

-- on mysql
SELECT
    id, name, consumer, idempotency_key, message_id, call_key, state, attempts,
    coalesce(timestampdiff(MICROSECOND, first_sent_at, utc_timestamp(6)) DIV 1000, 0),
    coalesce(ceil(timestampdiff(MICROSECOND, utc_timestamp(6), lease_until) / 1000), 0),
    last_cause, progress
FROM inbox_call
WHERE state IN ('running', 'unknown') AND id > ?1
ORDER BY id
LIMIT ?2
