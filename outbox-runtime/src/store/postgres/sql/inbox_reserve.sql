-- $1 consumer, $2 idempotency key, $3 message id, $4 event type, $5 lane, or NULL for the retry of a parked message.
-- Returns the server process if it writes a row.
INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type)
SELECT $1, $2, $3, $4
WHERE NOT EXISTS (SELECT FROM outbox_parked_lane WHERE consumer = $1 AND lane = $5)
ON CONFLICT (consumer, idempotency_key) DO NOTHING
RETURNING pg_backend_pid()
