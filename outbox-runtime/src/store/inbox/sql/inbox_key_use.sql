-- $1 consumer, $2 idempotency key, $3 message id. Returns whether another message has the key while this one was not
-- handled.

-- on postgres, sqlite
SELECT
    EXISTS (SELECT 1 FROM inbox_message WHERE consumer = $1 AND idempotency_key = $2 AND message_id <> $3)
        AND NOT EXISTS (SELECT 1 FROM inbox_message WHERE message_id = $3 AND consumer || '' = $1)

-- on mysql
SELECT
    EXISTS (SELECT 1 FROM inbox_message WHERE consumer = ?1 AND idempotency_key = ?2 AND message_id <> ?3)
        AND NOT EXISTS (SELECT 1 FROM inbox_message FORCE INDEX (inbox_message_id) WHERE message_id = ?3
            AND consumer = ?1)
