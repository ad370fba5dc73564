-- $1 message ids. Returns the newest 1,000 notes about their requeues and discards, the oldest first: the message id, the
-- consumer, and the columns of parked_notes.sql.

-- on postgres, sqlite, mysql
SELECT message_id, consumer, run, action, parked_id, operator, reason, noted_at
FROM (
    SELECT * FROM outbox_operator_note
    WHERE parked_id IS NOT NULL
        AND message_id = ANY ($1::uuid[]) -- only postgres
        AND message_id IN (SELECT unhex(value, '-') FROM json_each(?1)) -- only sqlite
        AND message_id IN (?1) -- only mysql
    ORDER BY id + 0 DESC LIMIT 1000
) AS newest
ORDER BY id
