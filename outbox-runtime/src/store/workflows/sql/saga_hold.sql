-- $1 consumer, $2 lane, $3 milliseconds until it is due. Leaves out a lane whose first message has failed.

-- on postgres
UPDATE outbox_parked_lane
SET next_attempt_at = clock_timestamp() + $3::bigint * interval '1 millisecond'
WHERE consumer = $1 AND lane = $2 AND waits_for = 'retry' AND attempts = 0
    -- A retry locks a lane that is due before its saga. Waiting for it would be a deadlock.
    AND ($3 > 0 OR next_attempt_at > clock_timestamp())

-- on sqlite
UPDATE outbox_parked_lane
SET next_attempt_at = CAST(unixepoch('subsec') * 1000 AS INTEGER) + ?3
WHERE consumer = ?1 AND lane = ?2 AND waits_for = 'retry' AND attempts = 0

-- on mysql
-- A retry locks a due lane before its saga, so such a lane is not made due again.
SELECT lane.consumer, lane.lane FROM outbox_parked_lane AS lane
WHERE lane.consumer = ?1 AND lane.lane = ?2
    AND lane.waits_for = 'retry' AND lane.attempts = 0 AND (?3 > 0 OR lane.next_attempt_at > utc_timestamp(6))
ORDER BY 1, 2;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
SET lane.next_attempt_at = utc_timestamp(6) + INTERVAL ?3 * 1000 MICROSECOND
WHERE lane.waits_for = 'retry' AND lane.attempts = 0 AND (?3 > 0 OR lane.next_attempt_at > utc_timestamp(6))
