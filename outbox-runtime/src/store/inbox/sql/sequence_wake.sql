-- Makes lanes of early messages due, even if they are dead. $1 consumer, $2 first lane, $3 last lane.

-- on postgres
UPDATE outbox_parked_lane
SET waits_for = 'retry',
    next_attempt_at = clock_timestamp(),
    attempts = 0,
    failing_since = NULL,
    failed_release = NULL
WHERE consumer = $1 AND lane BETWEEN $2 AND $3
    -- A retry locks a lane that is due before its stream. Waiting for it would be a deadlock.
    AND (waits_for = 'operator' OR next_attempt_at > clock_timestamp())

-- on sqlite
UPDATE outbox_parked_lane
SET waits_for = 'retry',
    next_attempt_at = CAST(unixepoch('subsec') * 1000 AS INTEGER),
    attempts = 0,
    failing_since = NULL,
    failed_release = NULL
WHERE consumer = ?1 AND lane BETWEEN ?2 AND ?3
    AND (waits_for = 'operator' OR next_attempt_at > CAST(unixepoch('subsec') * 1000 AS INTEGER))

-- on mysql
SELECT lane.consumer, lane.lane FROM outbox_parked_lane AS lane
WHERE lane.consumer = ?1 AND lane.lane BETWEEN ?2 AND ?3
    AND (lane.waits_for = 'operator' OR lane.next_attempt_at > utc_timestamp(6))
ORDER BY 1, 2;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
SET lane.waits_for = 'retry', lane.next_attempt_at = utc_timestamp(6), lane.attempts = 0, lane.failing_since = NULL,
    lane.failed_release = NULL
WHERE (lane.waits_for = 'operator' OR lane.next_attempt_at > utc_timestamp(6))
