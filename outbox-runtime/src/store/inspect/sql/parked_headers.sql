-- $1 ids. Returns what decides the tenant of each message. The headers can be invalid JSON.

-- on postgres
SELECT id, consumer, aggregate_type, headers
FROM outbox_parked_message
WHERE id = ANY ($1::bigint[])

-- on sqlite
SELECT id, consumer, CAST(aggregate_type AS TEXT), CAST(headers AS TEXT)
FROM outbox_parked_message
WHERE id IN (SELECT value FROM json_each(?1))

-- on mysql
SELECT id, consumer, aggregate_type, headers
FROM outbox_parked_message
WHERE id IN (?1)
