-- $1 the stored name of a consumer, $2 a number of lanes, $3 further lanes. Reads the $2 lanes that are due first, and $3.
-- Returns their queue keys, each with the number of its lanes and of those that have been due for more than a minute. The
-- key with the most lanes comes first.

-- on postgres, sqlite, mysql
SELECT
    queue_key,
    count(*),
    count(CASE WHEN next_attempt_at < statement_timestamp() - interval '1 minute' THEN 1 END) -- only postgres
    count(CASE WHEN next_attempt_at < CAST(unixepoch('subsec') * 1000 AS INTEGER) - 60000 THEN 1 END) -- only sqlite
    count(CASE WHEN next_attempt_at < utc_timestamp(6) - INTERVAL 1 MINUTE THEN 1 END) -- only mysql
FROM (
    SELECT * FROM (
        SELECT lane, queue_key, next_attempt_at FROM outbox_parked_lane
        FORCE INDEX (outbox_parked_lane_due) -- only mysql
        WHERE consumer = $1 AND waits_for = 'retry' ORDER BY next_attempt_at LIMIT $2
    ) AS earliest
    UNION
    SELECT lane, queue_key, next_attempt_at FROM outbox_parked_lane
    WHERE consumer = $1 AND lane = ANY ($3::text[]) -- only postgres
    WHERE consumer = $1 AND lane IN (SELECT value FROM json_each($3)) -- only sqlite
    WHERE consumer = $1 AND lane IN ($3) -- only mysql
) AS sampled
GROUP BY queue_key
ORDER BY count(*) DESC, queue_key
