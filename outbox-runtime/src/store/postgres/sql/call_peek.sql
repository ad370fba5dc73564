-- $1 consumers, $2 lanes. Reads the first message of each lane that is due, if it has no failed attempt and no call.
-- Returns the columns of `parked_take.sql`, its index in the arrays, and whether it is the last one of its lane.
SELECT
    first.id, lane.attempts, 0::bigint, first.occurred_nanos, NULL::text, NULL::bigint, NULL::text, false,
    first.message_id, first.event_type, first.schema_version, first.aggregate_type, first.aggregate_id,
    first.sequence, first.correlation_id, first.causation_id, first.producer,
    first.occurred_at, first.traceparent, first.tracestate, first.headers, first.payload,
    given.place - 1, first.next_id IS NULL
FROM unnest((SELECT $1::text[]), (SELECT $2::text[])) WITH ORDINALITY AS given (consumer, lane, place)
CROSS JOIN LATERAL (
    SELECT lane.attempts, lane.next_attempt_at
    FROM outbox_parked_lane AS lane
    WHERE lane.consumer = given.consumer AND lane.lane = given.lane
    LIMIT 1
) AS lane
CROSS JOIN LATERAL (
    SELECT parked.*, lead(parked.id) OVER (ORDER BY parked.id) AS next_id
    FROM outbox_parked_message AS parked
    WHERE parked.consumer = given.consumer AND parked.lane = given.lane
    ORDER BY parked.id
    LIMIT 1
) AS first
WHERE lane.attempts = 0 AND lane.next_attempt_at <= clock_timestamp() AND first.call_id IS NULL
