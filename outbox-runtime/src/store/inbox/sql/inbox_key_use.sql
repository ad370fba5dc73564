-- $1 consumer, $2 idempotency key, $3 message id. Returns whether the key or the message is in the inbox.

-- on postgres, sqlite, mysql
SELECT
    EXISTS (SELECT 1 FROM inbox_message WHERE consumer = $1 AND idempotency_key = $2)
        OR EXISTS (SELECT 1 FROM inbox_message WHERE message_id = $3 AND consumer || '' = $1) -- only postgres, sqlite
        OR EXISTS (SELECT 1 FROM inbox_message FORCE INDEX (inbox_message_id) WHERE message_id = ?3 AND consumer = ?1) -- only mysql
