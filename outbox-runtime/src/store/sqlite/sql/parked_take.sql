-- ?1 consumer, ?2 lane. Returns the first message of a lane that is due or waits for another program, or a row without
-- a message if the lane is empty.
SELECT
    parked.id, lane.attempts, coalesce(CAST(unixepoch('subsec') * 1000 AS INTEGER) - lane.failing_since, 0),
    parked.occurred_nanos, CASE WHEN lane.waits_for = 'other_release' THEN lane.failed_release END,
    parked.call_id, (SELECT made.answer FROM inbox_call AS made WHERE made.id = parked.call_id),
    -- Whether it was requeued after the failure of `inbox/keys.rs`.
    EXISTS (
        SELECT 1
        FROM outbox_parked_attempt AS attempt
        JOIN outbox_operator_note AS note ON note.message_id = parked.message_id AND note.noted_at >= attempt.failed_at
        WHERE attempt.parked_id = parked.id
            AND attempt.cause LIKE 'a message with another id %'
            AND note.parked_id = parked.id
            AND note.action = 'requeue'
    ),
    parked.message_id, parked.event_type, parked.schema_version, parked.aggregate_type, parked.aggregate_id,
    parked.sequence, parked.correlation_id, parked.causation_id, parked.producer, parked.occurred_at,
    parked.traceparent, parked.tracestate, parked.headers, parked.payload
FROM outbox_parked_lane AS lane
LEFT JOIN outbox_parked_message AS parked ON parked.id = (
    SELECT min(first.id) FROM outbox_parked_message AS first WHERE first.consumer = ?1 AND first.lane = ?2
)
WHERE lane.consumer = ?1
    AND lane.lane = ?2
    AND (
        lane.next_attempt_at <= CAST(unixepoch('subsec') * 1000 AS INTEGER)
        OR lane.waits_for IN ('program', 'other_release')
    )
