-- Parks messages of consumers, unless they were already handled or parked. The arrays have one element for each: $1
-- consumers, $2 lanes, $3 idempotency keys, $4 causes, $5 seconds until the retries, $21 what a new lane waits for, $22
-- the releases that could not decode them, $23 cause ids, $24 the names of their external calls, $25 the runs that
-- have republished them, $26 reasons, $27 codes, $28 replays, $29 queue keys, $30 ranks. A message without a cause has not
-- failed. A cancelled or discarded one is not parked. Returns for each whether it was already handled, whether it was parked,
-- and whether it is the first of its lane.
WITH given AS MATERIALIZED (
    SELECT
        given.*,
        (SELECT true FROM inbox_message WHERE consumer = given.consumer AND idempotency_key = given.key) AS is_handled,
        coalesce(
            (SELECT true FROM inbox_cancellation WHERE message_id = given.message_id AND consumer = given.consumer),
            (
                SELECT true FROM outbox_parked_message
                WHERE message_id = given.message_id AND CASE
                    WHEN lane IS NOT NULL THEN consumer = given.consumer
                    ELSE consumer IN (given.consumer, '', '@relay') AND (given.run IS NULL OR strpos(headers, given.run) > 0)
                END
                LIMIT 1
            )
        ) AS is_parked
    FROM unnest(
        (SELECT $1::text[]), (SELECT $2::text[]), (SELECT $3::text[]), (SELECT $4::text[]), (SELECT $5::float8[]),
        (SELECT $6::uuid[]), (SELECT $7::text[]), (SELECT $8::bigint[]), (SELECT $9::text[]), (SELECT $10::text[]),
        (SELECT $11::bigint[]), (SELECT $12::text[]), (SELECT $13::text[]), (SELECT $14::text[]),
        (SELECT $15::timestamptz[]), (SELECT $16::bigint[]), (SELECT $17::text[]), (SELECT $18::text[]),
        (SELECT $19::text[]), (SELECT $20::text[]), (SELECT $21::text[]), (SELECT $22::text[]), (SELECT $23::bigint[]),
        (SELECT $24::text[]), (SELECT $25::text[]), (SELECT $26::text[]), (SELECT $27::text[]), (SELECT $28::text[]),
        (SELECT $29::text[]), (SELECT $30::bigint[])
    ) WITH ORDINALITY AS given (
        consumer, lane, key, cause, delay, message_id, event_type, schema_version, aggregate_type, aggregate_id,
        sequence, correlation_id, causation_id, producer, occurred_at, occurred_nanos, traceparent, tracestate,
        headers, payload, waits_for, failed_release, cause_id, call_name, run, reason, code, replay_id, queue_key,
        queue_rank, place
    )
    -- The planner then expects one row, and uses the indexes even while the tables are small.
    LIMIT (SELECT cardinality($1::text[]))
),
parked AS (
    INSERT INTO outbox_parked_message (
        consumer, lane, idempotency_key, message_id, event_type, schema_version, aggregate_type,
        aggregate_id, sequence, correlation_id, causation_id, producer, occurred_at, occurred_nanos,
        traceparent, tracestate, headers, payload, reason, call_id
    )
    SELECT
        consumer, lane, key, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence,
        correlation_id, causation_id, producer, occurred_at, occurred_nanos, traceparent, tracestate, headers, payload,
        reason,
        -- The link keeps an answer from retention. A running call gets it under its lock.
        (SELECT id FROM inbox_call WHERE message_id = given.message_id AND name = given.call_name AND state <> 'running')
    FROM given
    WHERE is_handled IS NULL AND is_parked IS NULL
    ORDER BY place
    ON CONFLICT DO NOTHING
    RETURNING id, consumer, message_id
),
added AS MATERIALIZED (
    SELECT DISTINCT ON (parked.id)
        parked.id, given.place, given.consumer, given.lane, given.waits_for, given.delay, given.cause, given.cause_id,
        given.event_type, given.schema_version, given.failed_release, given.code, given.replay_id, given.queue_key,
        given.queue_rank
    FROM given
    JOIN parked ON parked.consumer = given.consumer AND parked.message_id = given.message_id
),
lane AS (
    INSERT INTO outbox_parked_lane (
        consumer, lane, waits_for, next_attempt_at, attempts, failing_since, event_type, schema_version,
        failed_release, failed_id, cause_id, queue_key, queue_rank
    )
    SELECT
        consumer,
        lane,
        waits_for,
        CASE WHEN waits_for = 'retry' THEN clock_timestamp() + coalesce(delay, 0) * interval '1 second' END,
        CASE WHEN cause IS NULL THEN 0 ELSE 1 END,
        CASE WHEN cause IS NOT NULL THEN clock_timestamp() END,
        event_type,
        schema_version,
        failed_release,
        id,
        cause_id,
        queue_key,
        queue_rank
    FROM added
    -- Waits for an instance that is deleting the lane.
    WHERE (SELECT true FROM outbox_parked_lane WHERE consumer = added.consumer AND lane = added.lane FOR KEY SHARE) IS NULL
    ORDER BY id
    ON CONFLICT DO NOTHING
    RETURNING failed_id
),
attempt AS (
    INSERT INTO outbox_parked_attempt (parked_id, attempt, cause, code, replay_id)
    SELECT id, 1, cause, code, replay_id FROM added WHERE cause IS NOT NULL
)
SELECT
    given.is_handled IS NOT NULL,
    added.id IS NOT NULL,
    coalesce(added.id IN (SELECT failed_id FROM lane), false)
FROM given
LEFT JOIN added ON added.place = given.place
ORDER BY given.place
