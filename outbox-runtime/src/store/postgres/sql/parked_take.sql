-- $1 consumer, $2 lane. Deletes and returns the first message of a lane that is due or waits for another program. The
-- next one is then due. Returns no row if another instance has locked the lane, and a row without a message if the lane
-- is empty.
WITH lane AS MATERIALIZED (
    SELECT lane.*
    FROM outbox_parked_lane AS lane
    WHERE lane.consumer = $1
        AND lane.lane = $2
        AND (lane.next_attempt_at <= clock_timestamp() OR lane.waits_for IN ('program', 'other_release'))
    FOR NO KEY UPDATE SKIP LOCKED
),
first AS (
    SELECT parked.id
    FROM outbox_parked_message AS parked
    WHERE parked.consumer = $1 AND parked.lane = $2 AND EXISTS (SELECT FROM lane)
    ORDER BY parked.id
    LIMIT 1
),
taken AS (
    -- An operator may have discarded the message since this statement began.
    DELETE FROM outbox_parked_message AS parked
    USING first
    WHERE parked.id = first.id AND parked.lane = $2
    RETURNING parked.*
),
next AS (
    UPDATE outbox_parked_lane AS own
    SET waits_for = 'retry',
        next_attempt_at = clock_timestamp(),
        attempts = 0,
        failing_since = NULL,
        failed_release = NULL
    FROM lane
    WHERE own.consumer = lane.consumer AND own.lane = lane.lane
)
SELECT
    taken.id, lane.attempts,
    coalesce(extract(epoch FROM clock_timestamp() - lane.failing_since) * 1000, 0)::bigint,
    taken.occurred_nanos,
    CASE WHEN lane.waits_for = 'other_release' THEN lane.failed_release END,
    taken.call_id, (SELECT made.answer FROM inbox_call AS made WHERE made.id = taken.call_id),
    -- Whether it was requeued after the failure of `inbox/keys.rs`.
    EXISTS (
        SELECT 1
        FROM outbox_parked_attempt AS attempt
        JOIN outbox_operator_note AS note ON note.message_id = taken.message_id AND note.noted_at >= attempt.failed_at
        WHERE attempt.parked_id = taken.id
            AND attempt.cause LIKE 'a message with another id %'
            AND note.parked_id = taken.id
            AND note.action = 'requeue'
    ),
    taken.message_id, taken.event_type, taken.schema_version, taken.aggregate_type, taken.aggregate_id,
    taken.sequence, taken.correlation_id, taken.causation_id, taken.producer,
    taken.occurred_at, taken.traceparent, taken.tracestate, taken.headers, taken.payload
FROM lane
LEFT JOIN taken ON true
