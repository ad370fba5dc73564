-- $1 consumer, $2 idempotency keys. Returns the messages that were handled under them.

-- on postgres
-- The limit makes the planner look up each key, whatever its statistics say.
SELECT given.key, owner.message_id, owner.event_type, owner.content
FROM unnest($2::text[]) AS given (key)
CROSS JOIN LATERAL (
    SELECT message_id, event_type, content FROM inbox_message WHERE consumer = $1 AND idempotency_key = given.key
    LIMIT 1
) AS owner

-- on sqlite
SELECT idempotency_key, message_id, event_type, content FROM inbox_message
WHERE consumer = ?1 AND idempotency_key IN (SELECT value FROM json_each(?2))

-- on mysql
SELECT idempotency_key, message_id, event_type, content FROM inbox_message
WHERE consumer = ?1 AND idempotency_key IN (?2)
