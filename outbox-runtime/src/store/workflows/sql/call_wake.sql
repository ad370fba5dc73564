-- $1 id of a call, $2 whether to reset the failed attempts. Makes the messages that wait for the call due.

-- on postgres, sqlite
UPDATE outbox_parked_lane
SET waits_for = 'retry',
    next_attempt_at = clock_timestamp(), -- only postgres
    next_attempt_at = CAST(unixepoch('subsec') * 1000 AS INTEGER), -- only sqlite
    attempts = CASE WHEN $2 THEN 0 ELSE attempts END,
    failing_since = CASE WHEN NOT $2 THEN failing_since END,
    failed_release = NULL
WHERE (consumer, lane) IN (
    SELECT parked.consumer, parked.lane FROM outbox_parked_message AS parked WHERE parked.call_id = $1
)

-- on mysql
SELECT DISTINCT consumer, lane FROM outbox_parked_message WHERE call_id = ?1 ORDER BY 1, 2;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
SET lane.waits_for = 'retry', lane.next_attempt_at = utc_timestamp(6), lane.failed_release = NULL,
    lane.attempts = if(?2, 0, lane.attempts), lane.failing_since = if(?2, NULL, lane.failing_since)
