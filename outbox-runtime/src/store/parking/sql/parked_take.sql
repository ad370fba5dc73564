-- $1 consumer, $2 lane. Deletes and returns the first message of a lane that is due or waits for another program. The
-- next one is then due. Returns no row if another instance has locked the lane, and a row without a message if the lane
-- is empty.

-- on postgres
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
            AND attempt.code IN ('reused_key', 'reused_sequence')
            AND note.parked_id = taken.id
            AND note.action = 'requeue'
    ),
    CASE WHEN lane.attempts > 0 THEN coalesce((
        SELECT attempt.code = 'postponed' FROM outbox_parked_attempt AS attempt
        WHERE attempt.parked_id = taken.id ORDER BY attempt.id DESC LIMIT 1
    ), false) ELSE false END,
    taken.message_id, taken.event_type, taken.schema_version, taken.aggregate_type, taken.aggregate_id,
    taken.sequence, taken.correlation_id, taken.causation_id, taken.producer,
    taken.occurred_at, taken.traceparent, taken.tracestate, taken.headers, taken.payload
FROM lane
LEFT JOIN taken ON true

-- on sqlite
-- It only reads. parked_delete.sql follows.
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
            AND attempt.code IN ('reused_key', 'reused_sequence')
            AND note.parked_id = parked.id
            AND note.action = 'requeue'
    ),
    CASE WHEN lane.attempts > 0 THEN coalesce((
        SELECT attempt.code = 'postponed' FROM outbox_parked_attempt AS attempt
        WHERE attempt.parked_id = parked.id ORDER BY attempt.id DESC LIMIT 1
    ), false) ELSE false END,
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

-- on mysql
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
            AND attempt.code IN ('reused_key', 'reused_sequence')
            AND note.parked_id = parked.id
            AND note.action = 'requeue'
    ),
    CASE WHEN lane.attempts > 0 THEN coalesce((
        SELECT attempt.code = 'postponed' FROM outbox_parked_attempt AS attempt FORCE INDEX (outbox_parked_attempt_of)
        WHERE attempt.parked_id = parked.id ORDER BY attempt.id DESC LIMIT 1
    ), false) ELSE false END,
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
