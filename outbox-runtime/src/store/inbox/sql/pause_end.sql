-- Ends a pause: $1 its id, $2 its consumer, $3 its start, $4 the prefix of a saga's own lane. The paused time counts
-- neither for the age of failed messages, nor for the time that early messages wait for the start of their saga.

-- on postgres
WITH ended AS (
    DELETE FROM inbox_consumer WHERE id = $1
),
failed AS MATERIALIZED (
    -- A lane in use is being retried or requeued. Waiting for it could be a deadlock.
    SELECT
        lane.lane,
        greatest(statement_timestamp() - greatest(lane.failing_since, $3::timestamptz), interval '0') AS paused_for,
        lane.attempts = 1 AND starts_with(lane.lane, $4::text) AND coalesce(
            (SELECT own.status = 'not_started' FROM inbox_saga AS own WHERE own.key = substr(lane.lane, length($4) + 1)),
            false
        ) AS is_early
    FROM outbox_parked_lane AS lane
    WHERE lane.consumer = $2 AND lane.failed_id IS NOT NULL AND lane.waits_for = 'retry' AND lane.attempts > 0
    FOR NO KEY UPDATE OF lane SKIP LOCKED
)
UPDATE outbox_parked_lane AS lane
SET failing_since = lane.failing_since + failed.paused_for,
    next_attempt_at = lane.next_attempt_at + CASE WHEN failed.is_early THEN failed.paused_for ELSE interval '0' END
FROM failed
WHERE lane.consumer = $2 AND lane.lane = failed.lane

-- on sqlite
DELETE FROM inbox_consumer WHERE id = ?1;

UPDATE outbox_parked_lane AS lane
SET failing_since = failing_since + max(CAST(unixepoch('subsec') * 1000 AS INTEGER) - max(failing_since, ?3), 0),
    next_attempt_at = next_attempt_at + iif(
        attempts = 1 AND substr(lane.lane, 1, length(?4)) = ?4 AND EXISTS (
            SELECT 1 FROM inbox_saga AS own
            WHERE own.key = substr(lane.lane, length(?4) + 1) AND own.status = 'not_started'
        ),
        max(CAST(unixepoch('subsec') * 1000 AS INTEGER) - max(coalesce(failing_since, ?3), ?3), 0),
        0
    )
WHERE consumer = ?2 AND failed_id IS NOT NULL AND waits_for = 'retry' AND attempts > 0

-- on mysql
DELETE FROM inbox_consumer WHERE id = ?1;
SELECT lane.consumer, lane.lane, substr(lane.lane, 1, char_length(?4)) = ?4 AND EXISTS (
    SELECT 1 FROM inbox_saga AS own WHERE own.key = substr(lane.lane, char_length(?4) + 1)
        AND own.status = 'not_started'
) AS is_early
FROM outbox_parked_lane AS lane
WHERE lane.consumer = ?2 AND lane.failed_id IS NOT NULL AND lane.waits_for = 'retry' AND lane.attempts > 0;
-- A lane in use is being retried or requeued. Waiting for it could be a deadlock.
SELECT lane.consumer, lane.lane, found.is_early AND lane.attempts = 1 AS is_early,
    greatest(timestampdiff(MICROSECOND, greatest(coalesce(lane.failing_since, ?3), ?3), utc_timestamp(6)),
        0) AS paused_for
FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
WHERE lane.waits_for = 'retry' AND lane.attempts > 0
FOR UPDATE /*!80000 OF lane */ SKIP LOCKED;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
SET lane.failing_since = lane.failing_since + INTERVAL found.paused_for MICROSECOND,
    lane.next_attempt_at = lane.next_attempt_at + INTERVAL found.paused_for * found.is_early MICROSECOND
