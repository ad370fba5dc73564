-- $1 consumer, $2 message id, $3 the same as text, $4 event type, $5 name of the call. Adds the call unless a worker has,
-- and returns its id. It is never sent, so it needs no key for the provider.

-- on postgres, sqlite
INSERT INTO inbox_call (name, consumer, idempotency_key, message_id, event_type, call_key)
VALUES ($5, $1, $3, $2, $4, $2)
ON CONFLICT DO NOTHING;
SELECT id FROM inbox_call WHERE message_id = $2 AND name = $5

-- on mysql
INSERT INTO inbox_call (name, consumer, idempotency_key, message_id, event_type, call_key)
VALUES (?5, ?1, ?3, ?2, ?4, ?2)
ON DUPLICATE KEY UPDATE attempts = attempts;
-- The user's snapshot can be older than the call.
SELECT id FROM inbox_call WHERE message_id = ?2 AND name = ?5 FOR UPDATE
