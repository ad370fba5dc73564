-- ?1 consumer, ?2 lane. Deletes and returns the first message of a lane that is due or waits for another program. The
-- next one is then due. Returns no row if another instance has locked the lane, and a row without a message if the lane
-- is empty.
-- @required
SELECT 1 FROM outbox_parked_lane FORCE INDEX (PRIMARY)
WHERE consumer = ?1 AND lane = ?2 AND (next_attempt_at <= utc_timestamp(6) OR waits_for IN ('program', 'other_release'))
FOR UPDATE SKIP LOCKED;
-- @result
SELECT
    parked.id, lane.attempts, coalesce(timestampdiff(MICROSECOND, lane.failing_since, utc_timestamp(6)) DIV 1000, 0),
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
    SELECT head.id FROM outbox_parked_message AS head FORCE INDEX (outbox_parked_message_lane)
    WHERE head.consumer = ?1 AND head.lane = ?2 ORDER BY head.id LIMIT 1
)
WHERE lane.consumer = ?1
    AND lane.lane = ?2;
DELETE failed FROM outbox_parked_attempt AS failed FORCE INDEX (outbox_parked_attempt_of) WHERE parked_id = ?found.id;
DELETE FROM outbox_parked_message WHERE id = ?found.id;
UPDATE outbox_parked_lane AS lane FORCE INDEX (PRIMARY)
SET lane.waits_for = 'retry', lane.next_attempt_at = utc_timestamp(6), lane.attempts = 0, lane.failing_since = NULL,
    lane.failed_release = NULL
WHERE consumer = ?1 AND lane = ?2
