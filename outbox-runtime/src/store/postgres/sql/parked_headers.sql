-- $1 ids. Returns what decides the tenant of each message. The headers can be invalid JSON.
SELECT id, consumer, aggregate_type, headers
FROM outbox_parked_message
WHERE id = ANY ($1::bigint[])
