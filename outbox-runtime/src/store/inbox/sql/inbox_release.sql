-- $1 consumer, $2 idempotency key.

-- on postgres, sqlite, mysql
DELETE FROM inbox_message WHERE consumer = $1 AND idempotency_key = $2
