-- Returns the times of the keys whose cancellations have ended at least the time $1 ago.

-- on postgres, sqlite, mysql
SELECT (
    SELECT (extract(epoch FROM min(own.processed_at) FILTER (WHERE own.consumer = cancelled.consumer)) * 1000000)::bigint -- only postgres
    SELECT min(own.processed_at) FILTER (WHERE own.consumer = cancelled.consumer) -- only sqlite
    SELECT timestampdiff(MICROSECOND, '1970-01-01', min(if(own.consumer = cancelled.consumer, own.processed_at, NULL))) -- only mysql
    FROM inbox_message AS own WHERE own.message_id = cancelled.message_id
)
FROM inbox_cancellation AS cancelled
WHERE keep_until < statement_timestamp() - $1 * interval '1 second' -- only postgres
WHERE keep_until < CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?1 -- only sqlite
WHERE keep_until < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND -- only mysql
