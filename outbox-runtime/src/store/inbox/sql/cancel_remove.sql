-- Removes the cancellations whose keys retention has removed, and that have ended at least the time $1 ago.

-- on postgres, sqlite
DELETE FROM inbox_cancellation AS cancelled
WHERE keep_until < statement_timestamp() - $1 * interval '1 second' -- only postgres
WHERE keep_until < CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?1 -- only sqlite
    AND NOT EXISTS (
        SELECT 1 FROM inbox_message AS own WHERE own.message_id = cancelled.message_id AND own.consumer || '' = cancelled.consumer
    )

-- on mysql
SELECT consumer, message_id FROM inbox_cancellation AS cancelled
WHERE keep_until < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND AND NOT EXISTS (
    SELECT 1 FROM inbox_message AS own WHERE own.message_id = cancelled.message_id AND own.consumer = cancelled.consumer
)
ORDER BY keep_until LIMIT 1000;
-- @each
DELETE FROM inbox_cancellation WHERE message_id = ?found.message_id AND consumer = ?found.consumer
