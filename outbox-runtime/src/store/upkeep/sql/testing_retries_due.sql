-- on postgres
-- Leaves out lanes in use, which are due anyway.
UPDATE outbox_parked_lane AS lane
SET next_attempt_at = clock_timestamp()
FROM (
    SELECT unused.consumer, unused.lane
    FROM outbox_parked_lane AS unused
    WHERE unused.next_attempt_at > clock_timestamp()
    FOR NO KEY UPDATE SKIP LOCKED
) AS unused
WHERE lane.consumer = unused.consumer AND lane.lane = unused.lane

-- on sqlite
UPDATE outbox_parked_lane
SET next_attempt_at = CAST(unixepoch('subsec') * 1000 AS INTEGER)
WHERE next_attempt_at > CAST(unixepoch('subsec') * 1000 AS INTEGER)

-- on mysql
-- Leaves out lanes in use, which are due anyway.
SELECT lane.consumer, lane.lane FROM outbox_parked_lane AS lane
WHERE lane.next_attempt_at > utc_timestamp(6)
ORDER BY 1, 2;
SELECT lane.consumer, lane.lane
FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
WHERE lane.next_attempt_at > utc_timestamp(6)
FOR UPDATE /*!80000 OF lane */ SKIP LOCKED;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
SET lane.next_attempt_at = utc_timestamp(6)
