-- $1 cause id, $2 id of a replay.

-- on postgres
-- Makes its dead letters due, unless another transaction changes them.
WITH held AS MATERIALIZED (
    SELECT lane.consumer, lane.lane
    FROM outbox_parked_lane AS lane
    WHERE lane.cause_id = $1 AND lane.attempts > 0 AND lane.waits_for = 'operator' AND $2 = (
        SELECT attempt.replay_id FROM outbox_parked_attempt AS attempt
        WHERE attempt.parked_id = lane.failed_id ORDER BY attempt.id DESC LIMIT 1
    )
    FOR NO KEY UPDATE OF lane SKIP LOCKED
)
UPDATE outbox_parked_lane AS own
SET waits_for = 'retry', next_attempt_at = clock_timestamp(), attempts = 0, failing_since = NULL
FROM held
WHERE own.consumer = held.consumer AND own.lane = held.lane

-- on sqlite
-- Makes its dead letters due.
UPDATE outbox_parked_lane AS lane
SET waits_for = 'retry',
    next_attempt_at = CAST(unixepoch('subsec') * 1000 AS INTEGER),
    attempts = 0,
    failing_since = NULL
WHERE lane.cause_id = ?1 AND lane.attempts > 0 AND lane.waits_for = 'operator' AND ?2 = (
    SELECT attempt.replay_id FROM outbox_parked_attempt AS attempt
    WHERE attempt.parked_id = lane.failed_id ORDER BY attempt.id DESC LIMIT 1
)

-- on mysql
-- Makes its dead letters due.
SELECT lane.consumer, lane.lane FROM outbox_parked_lane AS lane
WHERE ?2 = (SELECT replay_id FROM outbox_parked_attempt FORCE INDEX (outbox_parked_attempt_of)
    WHERE parked_id = lane.failed_id ORDER BY id DESC LIMIT 1)
    AND lane.cause_id = ?1 AND lane.attempts > 0 AND lane.waits_for = 'operator'
ORDER BY 1, 2;
SELECT lane.consumer, lane.lane
FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
WHERE lane.cause_id = ?1 AND lane.attempts > 0 AND lane.waits_for = 'operator'
FOR UPDATE /*!80000 OF lane */ SKIP LOCKED;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
SET lane.waits_for = 'retry', lane.next_attempt_at = utc_timestamp(6), lane.attempts = 0, lane.failing_since = NULL,
    lane.failed_release = NULL
