-- ?1 consumer, ?2 idempotency key, ?3 message id, ?4 event type, ?5 lane, or NULL for the retry of a parked message.
-- ?6 token. `last_insert_id` returns the session's id without another statement.
INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type, token)
SELECT ?1, ?2, ?3, ?4, ?6 FROM DUAL
WHERE last_insert_id(connection_id()) IS NOT NULL
    AND NOT EXISTS (SELECT 1 FROM outbox_parked_lane WHERE consumer = ?1 AND lane = ?5)
