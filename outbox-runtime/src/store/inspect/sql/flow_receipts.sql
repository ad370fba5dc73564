-- $1 message ids. Returns their inbox rows and parked messages. It is one statement, so it finds a message
-- that moves between the tables. The last column is whether a parked one was discarded.

-- on postgres
SELECT message_id, consumer, event_type, idempotency_key, floor(extract(epoch FROM processed_at) * 1000)::bigint, NULL
FROM inbox_message
WHERE message_id = ANY ($1::uuid[])
UNION ALL
SELECT
    message_id, consumer, event_type, idempotency_key,
    floor(extract(epoch FROM coalesce(discarded_at, parked_at)) * 1000)::bigint, lane IS NULL
FROM outbox_parked_message
WHERE message_id = ANY ($1::uuid[]) AND consumer <> '@relay'

-- on sqlite, mysql
SELECT message_id, consumer, event_type, idempotency_key, processed_at, NULL
FROM inbox_message
WHERE message_id IN (SELECT unhex(value, '-') FROM json_each(?1)) -- only sqlite
WHERE message_id IN (?1) -- only mysql
UNION ALL
SELECT
    message_id, consumer, event_type, idempotency_key,
    coalesce(discarded_at, parked_at), lane IS NULL
FROM outbox_parked_message
WHERE message_id IN (SELECT unhex(value, '-') FROM json_each(?1)) AND consumer <> '@relay' -- only sqlite
WHERE message_id IN (?1) AND consumer <> '@relay' -- only mysql
