-- $1 consumer, $2 message id. Returns whether the job is cancelled. The row that nobody sees is a lock: this statement and
-- `cancel_begin.sql` wait for each other's transactions. On SQLite, the transaction has the only write lock.

-- on postgres, sqlite, mysql
INSERT INTO inbox_cancellation (consumer, message_id, keep_until) -- only postgres, mysql
VALUES ($1, $2, statement_timestamp()) ON CONFLICT DO NOTHING; -- only postgres
VALUES (?1, ?2, utc_timestamp(6)) ON DUPLICATE KEY UPDATE has_begun = has_begun; -- only mysql
DELETE FROM inbox_cancellation WHERE message_id = $2 AND consumer = $1 AND has_begun IS NULL; -- only postgres, mysql
SELECT EXISTS (SELECT 1 FROM inbox_cancellation WHERE message_id = $2 AND consumer = $1)
