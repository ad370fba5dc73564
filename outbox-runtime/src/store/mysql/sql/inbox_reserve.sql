-- ?1 consumer, ?2 idempotency key, ?3 message id, ?4 event type, ?5 lane, or NULL for the retry of a parked message.
-- ?6 token, ?7 the run that has republished it, ?8 content.
-- `last_insert_id` returns the session's id without another statement.
INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type, token, content)
SELECT ?1, ?2, ?3, ?4, ?6, ?8 FROM DUAL
WHERE last_insert_id(connection_id()) IS NOT NULL
    AND NOT EXISTS (SELECT 1 FROM outbox_parked_lane WHERE consumer = ?1 AND lane = ?5)
    AND NOT EXISTS (SELECT 1 FROM inbox_cancellation WHERE message_id = ?3 AND consumer = ?1)
    AND NOT EXISTS (
        SELECT 1 FROM outbox_parked_message FORCE INDEX (outbox_parked_message_id)
        WHERE message_id = ?3 AND lane IS NULL AND consumer IN (?1, '', '@relay')
            AND (?7 IS NULL OR instr(headers, ?7) > 0)
    )
