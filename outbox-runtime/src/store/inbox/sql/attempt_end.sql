-- $1 consumer, $2 message id. Also deletes old rows, whose messages were handled by an instance that did not watch.

-- on postgres
DELETE FROM inbox_attempt
WHERE (consumer = $1 AND message_id = $2) OR started_at < clock_timestamp() - interval '7 days'

-- on sqlite
DELETE FROM inbox_attempt
WHERE (consumer = ?1 AND message_id = ?2) OR started_at < CAST(unixepoch('subsec') * 1000 AS INTEGER) - 7 * 24 * 3600 * 1000

-- on mysql
SELECT consumer, message_id FROM inbox_attempt WHERE (consumer = ?1 AND message_id = ?2)
    OR started_at < utc_timestamp(6) - INTERVAL 7 DAY ORDER BY 1, 2;
DELETE own FROM rows_of(?found) AS found
STRAIGHT_JOIN inbox_attempt AS own FORCE INDEX (PRIMARY) ON own.consumer = found.consumer
    AND own.message_id = unhex(found.message_id)
