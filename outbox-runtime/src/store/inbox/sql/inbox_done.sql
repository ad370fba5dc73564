-- $1 consumer, $2 idempotency key, $3 message id, $4 the run that has republished it. Returns the id of the message that
-- has the key, or else $3 if that message was cancelled or discarded. Also returns whether later statements of this
-- transaction see new commits. On PostgreSQL, they don't above READ COMMITTED.

-- on postgres, sqlite, mysql
SELECT
    coalesce(
        (SELECT message_id FROM inbox_message WHERE consumer = $1 AND idempotency_key = $2),
        (SELECT message_id FROM inbox_cancellation WHERE message_id = $3 AND consumer = $1),
        (
            SELECT message_id FROM outbox_parked_message -- only postgres, sqlite
            SELECT message_id FROM outbox_parked_message FORCE INDEX (outbox_parked_message_id) -- only mysql
            WHERE message_id = $3
                AND lane || '' IS NULL AND consumer || '' IN ($1, '', '@relay') -- only postgres, sqlite
                AND lane IS NULL AND consumer IN (?1, '', '@relay') -- only mysql
                AND ($4::text IS NULL OR strpos(headers, $4) > 0) -- only postgres
                AND (?4 IS NULL OR instr(headers, ?4) > 0) -- only sqlite, mysql
            LIMIT 1
        )
    ),
    current_setting('transaction_isolation') IN ('read committed', 'read uncommitted') -- only postgres
    true -- only sqlite, mysql
