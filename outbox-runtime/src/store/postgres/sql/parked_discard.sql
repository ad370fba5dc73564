-- $1 ids, $2 run, $3 operator, $4 reason. Returns the number of discarded messages. If one was the first of its lane,
-- the next one is due when its running call has stopped, which is at the end of the claim at the latest.
WITH given AS MATERIALIZED (
    SELECT
        parked.id,
        parked.consumer,
        parked.lane,
        (SELECT lease_until FROM inbox_call WHERE id = parked.call_id AND state = 'running') AS lease_until,
        NOT EXISTS (
            SELECT FROM outbox_parked_message AS ahead
            WHERE ahead.consumer = parked.consumer AND ahead.lane = parked.lane AND ahead.id < parked.id
        ) AS is_first
    FROM outbox_parked_message AS parked
    WHERE parked.id = ANY ($1::bigint[]) AND parked.lane IS NOT NULL
),
discarded AS (
    UPDATE outbox_parked_message AS parked
    SET lane = NULL, discarded_at = clock_timestamp()
    FROM given
    WHERE parked.id = given.id AND parked.lane IS NOT NULL
    RETURNING parked.id, parked.consumer, parked.message_id, parked.event_type, parked.aggregate_type, parked.aggregate_id
),
next AS (
    UPDATE outbox_parked_lane AS lane
    SET waits_for = 'retry',
        next_attempt_at = greatest(clock_timestamp(), given.lease_until),
        attempts = 0,
        failing_since = NULL,
        failed_release = NULL
    FROM given
    WHERE given.is_first AND lane.consumer = given.consumer AND lane.lane = given.lane
),
noted AS (
    INSERT INTO outbox_operator_note (
        run, action, parked_id, consumer, message_id, event_type, operator, reason, aggregate_type, aggregate_id
    )
    SELECT $2, 'discard', discarded.id, discarded.consumer, discarded.message_id, discarded.event_type, $3, $4,
        discarded.aggregate_type, discarded.aggregate_id
    FROM discarded
    ORDER BY discarded.id
)
SELECT count(*) FROM discarded
