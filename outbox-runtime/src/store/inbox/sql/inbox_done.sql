-- $1 consumer, $2 idempotency key, $3 message id, $4 the run that has republished it. A cancelled or discarded message
-- counts as handled.

-- on postgres
-- Returns whether the message was handled, and whether later statements of this transaction see new commits. Above READ
-- COMMITTED, they don't.
SELECT
    EXISTS (SELECT FROM inbox_message WHERE consumer = $1 AND idempotency_key = $2)
        OR EXISTS (SELECT FROM inbox_cancellation WHERE message_id = $3 AND consumer = $1)
        OR EXISTS (
            SELECT FROM outbox_parked_message
            WHERE message_id = $3 AND lane IS NULL AND consumer || '' IN ($1, '', '@relay')
                AND ($4::text IS NULL OR strpos(headers, $4) > 0)
        ),
    current_setting('transaction_isolation') IN ('read committed', 'read uncommitted')

-- on sqlite
-- Returns whether the message was handled, and that later statements of this transaction miss no commit: other
-- transactions can't write at the same time.
SELECT
    EXISTS (SELECT 1 FROM inbox_message WHERE consumer = ?1 AND idempotency_key = ?2)
        OR EXISTS (SELECT 1 FROM inbox_cancellation WHERE message_id = ?3 AND consumer = ?1)
        OR EXISTS (
            SELECT 1 FROM outbox_parked_message
            WHERE message_id = ?3 AND lane IS NULL AND consumer || '' IN (?1, '', '@relay')
                AND (?4 IS NULL OR instr(headers, ?4) > 0)
        ),
    true

-- on mysql
-- Returns whether the message was handled, and that later statements of this transaction miss no commit: it has the
-- level READ COMMITTED.
SELECT
    EXISTS (SELECT 1 FROM inbox_message WHERE consumer = ?1 AND idempotency_key = ?2)
        OR EXISTS (SELECT 1 FROM inbox_cancellation WHERE message_id = ?3 AND consumer = ?1)
        OR EXISTS (
            SELECT 1 FROM outbox_parked_message FORCE INDEX (outbox_parked_message_id)
            WHERE message_id = ?3 AND lane IS NULL AND consumer IN (?1, '', '@relay')
                AND (?4 IS NULL OR instr(headers, ?4) > 0)
        ),
    true
