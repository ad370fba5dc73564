-- $1 name, $2 consumer, $3 idempotency key, $4 message id, $5 event type, $6 key for the provider, $7 content.

-- on postgres, sqlite
INSERT INTO inbox_call (name, consumer, idempotency_key, message_id, event_type, call_key, content)
VALUES ($1, $2, $3, $4, $5, $6, $7)
ON CONFLICT DO NOTHING
RETURNING id

-- on mysql
-- @required @try
INSERT INTO inbox_call (name, consumer, idempotency_key, message_id, event_type, call_key, content)
VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7);
SELECT id FROM inbox_call WHERE message_id = ?4 AND name = ?1
