-- Ends a pause: $1 its id, $2 its consumer, $3 its start, $4 the prefix of a saga's own lane. The paused time counts
-- neither for the age of failed messages, nor for the time that early messages wait for the start of their saga.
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
