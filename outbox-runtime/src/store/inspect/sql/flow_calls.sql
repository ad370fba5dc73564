-- $1 message ids. Returns their external calls, with the columns of call_lock.sql.
-- Messages with the same key share a call, so consumer and message id are those of the requested message.

-- on postgres
SELECT
    id, name, link.consumer, idempotency_key, link.message_id, call_key, state, attempts,
    coalesce(ceil(extract(epoch FROM clock_timestamp() - first_sent_at) * 1000)::bigint, 0),
    coalesce(ceil(extract(epoch FROM lease_until - clock_timestamp()) * 1000)::bigint, 0),
    last_cause, NULL
FROM (
    SELECT id AS call_id, consumer, message_id FROM inbox_call
    WHERE message_id = ANY ($1::uuid[])
    UNION
    SELECT call_id, consumer, message_id FROM outbox_parked_message
    WHERE message_id = ANY ($1::uuid[])
) AS link
JOIN inbox_call ON id = link.call_id

-- on sqlite
SELECT
    id, name, link.consumer, idempotency_key, link.message_id, call_key, state, attempts,
    coalesce(CAST(unixepoch('subsec') * 1000 AS INTEGER) - first_sent_at, 0),
    coalesce(lease_until - CAST(unixepoch('subsec') * 1000 AS INTEGER), 0),
    last_cause, NULL
FROM (
    SELECT id AS call_id, consumer, message_id FROM inbox_call
    WHERE message_id IN (SELECT unhex(value, '-') FROM json_each(?1))
    UNION
    SELECT call_id, consumer, message_id FROM outbox_parked_message
    WHERE message_id IN (SELECT unhex(value, '-') FROM json_each(?1))
) AS link
JOIN inbox_call ON id = link.call_id

-- on mysql
SELECT
    id, name, link.consumer, idempotency_key, link.message_id, call_key, state, attempts,
    coalesce(timestampdiff(MICROSECOND, first_sent_at, utc_timestamp(6)) DIV 1000, 0),
    coalesce(ceil(timestampdiff(MICROSECOND, utc_timestamp(6), lease_until) / 1000), 0),
    last_cause, NULL
FROM (
    SELECT id AS call_id, consumer, message_id FROM inbox_call
    WHERE message_id IN (?1)
    UNION
    SELECT call_id, consumer, message_id FROM outbox_parked_message
    WHERE message_id IN (?1)
) AS link
JOIN inbox_call ON id = link.call_id
