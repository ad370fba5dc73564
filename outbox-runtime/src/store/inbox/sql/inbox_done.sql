-- $1 consumer, $2 idempotency key.

-- on postgres
-- Returns whether the message was handled, and whether later statements of this transaction see new commits. Above READ
-- COMMITTED, they don't.
SELECT
    EXISTS (SELECT FROM inbox_message WHERE consumer = $1 AND idempotency_key = $2),
    current_setting('transaction_isolation') IN ('read committed', 'read uncommitted')

-- on sqlite
-- Returns whether the message was handled, and that later statements of this transaction miss no commit: other
-- transactions can't write at the same time.
SELECT EXISTS (SELECT 1 FROM inbox_message WHERE consumer = ?1 AND idempotency_key = ?2), true

-- on mysql
-- Returns whether the message was handled, and that later statements of this transaction miss no commit: it has the
-- level READ COMMITTED.
SELECT EXISTS (SELECT 1 FROM inbox_message WHERE consumer = ?1 AND idempotency_key = ?2), true
