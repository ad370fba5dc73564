-- $1 consumer, $2 idempotency key, $3 message id, $4 event type, $5 lane, or NULL for the retry of a parked message.
-- $6 the run that has republished it, $7 content. Returns the server process if it writes a row.
INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type, content)
SELECT $1, $2, $3, $4, $7
WHERE NOT EXISTS (SELECT FROM outbox_parked_lane WHERE consumer = $1 AND lane = $5)
    AND NOT EXISTS (SELECT FROM inbox_cancellation WHERE message_id = $3 AND consumer = $1)
    AND NOT EXISTS (
        SELECT FROM outbox_parked_message
        WHERE message_id = $3 AND lane || '' IS NULL AND consumer || '' IN ($1, '', '@relay')
            AND ($6::text IS NULL OR strpos(headers, $6) > 0)
    )
ON CONFLICT (consumer, idempotency_key) DO NOTHING
RETURNING pg_backend_pid()
