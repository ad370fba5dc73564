-- $1 consumer, $2 type and $3 id of an aggregate, $4 sequence and $5 time of one of its events. Returns a row if the
-- consumer has handled a later event of the aggregate. The key of a cancelled job does not count as handled.

-- on postgres, sqlite, mysql
SELECT true
FROM outbox_message AS later
WHERE later.occurred_at >= $5 AND later.aggregate_type = $2 AND later.aggregate_id = $3 AND later.sequence > $4
    AND (
        SELECT 1 FROM inbox_message AS done -- only postgres, sqlite
        WHERE done.message_id = later.message_id AND done.consumer || '' = $1 -- only postgres, sqlite
        SELECT 1 FROM inbox_message AS done FORCE INDEX (inbox_message_id) -- only mysql
        WHERE done.message_id = later.message_id AND done.consumer = ?1 -- only mysql
        LIMIT 1
    ) IS NOT NULL
    AND NOT EXISTS (SELECT 1 FROM inbox_cancellation AS job WHERE job.message_id = later.message_id AND job.consumer = $1)
LIMIT 1
