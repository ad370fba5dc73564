-- $1 name, $2 idempotency key, $3 message id, $4 event type. Prefers the call that was made for this message.

-- on postgres, sqlite, mysql
SELECT id
FROM inbox_call
WHERE (name = $1 AND event_type = $4 AND idempotency_key = $2) OR (name = $1 AND message_id = $3)
ORDER BY message_id <> $3
LIMIT 1
