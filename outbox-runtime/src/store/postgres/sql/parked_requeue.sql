-- $1 ids of messages that are the first of their lanes, $2 run, $3 operator, $4 reason. Returns the number of
-- requeued messages.
WITH requeued AS (
    UPDATE outbox_parked_lane AS lane
    SET waits_for = 'retry',
        next_attempt_at = clock_timestamp(),
        attempts = 0,
        failing_since = NULL,
        failed_release = NULL
    FROM outbox_parked_message AS parked
    WHERE parked.id = ANY ($1::bigint[]) AND lane.consumer = parked.consumer AND lane.lane = parked.lane
    RETURNING parked.id, parked.consumer, parked.message_id, parked.event_type, parked.aggregate_type, parked.aggregate_id
),
noted AS (
    INSERT INTO outbox_operator_note (
        run, action, parked_id, consumer, message_id, event_type, operator, reason, aggregate_type, aggregate_id
    )
    SELECT $2, 'requeue', requeued.id, requeued.consumer, requeued.message_id, requeued.event_type, $3, $4,
        requeued.aggregate_type, requeued.aggregate_id
    FROM requeued
    ORDER BY requeued.id
)
SELECT count(*) FROM requeued
