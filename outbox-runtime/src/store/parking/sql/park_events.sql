-- on postgres
-- Parks events of the outbox: $1 ids, $2 shards, $3 lanes, $4 seconds until the retry, $5 causes. An event without a
-- cause has not failed and waits behind others. One with a cause but without a retry is dead. Has no effect on events
-- that are already parked. $6 has the ids of the causes, $7 their codes, and $8 the reasons.
WITH given AS MATERIALIZED (
    SELECT given.*
    FROM unnest($1::bigint[], $2::smallint[], $3::text[], $4::float8[], $5::text[], $6::bigint[], $7::text[], $8::text[])
        AS given (id, shard, lane, delay, cause, cause_id, code, reason)
),
parked AS (
    INSERT INTO outbox_parked_message (
        consumer, lane, log_id, message_id, event_type, schema_version, aggregate_type, aggregate_id,
        sequence, correlation_id, causation_id, producer, occurred_at, traceparent, tracestate, headers,
        business_key, payload, reason
    )
    SELECT
        '@relay', given.lane, event.id, event.message_id, event.event_type, event.schema_version,
        event.aggregate_type, event.aggregate_id, event.sequence, event.correlation_id,
        event.causation_id, event.producer, event.occurred_at, event.traceparent, event.tracestate,
        event.headers::text, event.business_key, event.payload::text, given.reason
    FROM given
    JOIN outbox_message AS event ON event.id = given.id
    ORDER BY event.id
    ON CONFLICT DO NOTHING
    RETURNING id, log_id
),
lane AS (
    INSERT INTO outbox_parked_lane (
        consumer, lane, shard, waits_for, next_attempt_at, attempts, failing_since, failed_id, cause_id
    )
    SELECT DISTINCT ON (first.lane)
        '@relay',
        first.lane,
        first.shard,
        CASE WHEN first.cause IS NOT NULL AND first.delay IS NULL THEN 'operator' ELSE 'retry' END,
        CASE
            WHEN first.cause IS NULL OR first.delay IS NOT NULL
                THEN clock_timestamp() + coalesce(first.delay, 0) * interval '1 second'
        END,
        CASE WHEN first.cause IS NULL THEN 0 ELSE 1 END,
        CASE WHEN first.cause IS NOT NULL THEN clock_timestamp() END,
        added.id,
        first.cause_id
    FROM given AS first
    LEFT JOIN parked AS added ON added.log_id = first.id
    WHERE NOT EXISTS (SELECT FROM outbox_parked_message AS parked WHERE parked.log_id = first.id)
    ORDER BY first.lane, first.id
    ON CONFLICT DO NOTHING
)
INSERT INTO outbox_parked_attempt (parked_id, attempt, cause, code)
SELECT parked.id, 1, given.cause, given.code
FROM parked
JOIN given ON given.id = parked.log_id
WHERE given.cause IS NOT NULL

-- on sqlite
-- ?1 events as [{"id", "shard", "lane", "delay", "cause", "cause_id", "code", "reason"}, ...].
-- `delay` is the milliseconds until the retry. An
-- event without a cause has not failed and waits behind others. One with a cause but without a delay is dead. Has no
-- effect on events that are already parked.
INSERT INTO outbox_parked_lane (consumer, lane, shard, waits_for, next_attempt_at, attempts, failing_since, cause_id)
SELECT
    '@relay',
    given.value ->> 'lane',
    given.value ->> 'shard',
    CASE
        WHEN given.value ->> 'cause' IS NOT NULL AND given.value ->> 'delay' IS NULL THEN 'operator'
        ELSE 'retry'
    END,
    CASE
        WHEN given.value ->> 'cause' IS NULL OR given.value ->> 'delay' IS NOT NULL
            THEN CAST(unixepoch('subsec') * 1000 AS INTEGER) + coalesce(given.value ->> 'delay', 0)
    END,
    given.value ->> 'cause' IS NOT NULL,
    CASE WHEN given.value ->> 'cause' IS NOT NULL THEN CAST(unixepoch('subsec') * 1000 AS INTEGER) END,
    given.value ->> 'cause_id'
FROM json_each(?1) AS given
WHERE NOT EXISTS (SELECT 1 FROM outbox_parked_message AS parked WHERE parked.log_id = given.value ->> 'id')
ORDER BY given.value ->> 'id'
ON CONFLICT DO NOTHING;

INSERT INTO outbox_parked_message (
    consumer, lane, log_id, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence,
    correlation_id, causation_id, producer, occurred_at, traceparent, tracestate, headers, business_key,
    payload, reason
)
SELECT
    '@relay', given.value ->> 'lane', event.id, event.message_id, event.event_type, event.schema_version,
    event.aggregate_type, event.aggregate_id, event.sequence, event.correlation_id, event.causation_id,
    event.producer, event.occurred_at, event.traceparent, event.tracestate, event.headers,
    event.business_key, event.payload, given.value ->> 'reason'
FROM json_each(?1) AS given
JOIN outbox_message AS event ON event.id = given.value ->> 'id'
WHERE true
ORDER BY event.id
ON CONFLICT DO NOTHING;

UPDATE outbox_parked_lane AS own
SET failed_id = (
    SELECT min(parked.id) FROM outbox_parked_message AS parked WHERE parked.consumer = '@relay' AND parked.lane = own.lane
)
WHERE consumer = '@relay' AND lane IN (SELECT value ->> 'lane' FROM json_each(?1)) AND failed_id IS NULL;

INSERT INTO outbox_parked_attempt (parked_id, attempt, cause, code)
SELECT parked.id, 1, given.value ->> 'cause', given.value ->> 'code'
FROM json_each(?1) AS given
JOIN outbox_parked_message AS parked ON parked.log_id = given.value ->> 'id'
WHERE given.value ->> 'cause' IS NOT NULL
    AND NOT EXISTS (SELECT 1 FROM outbox_parked_attempt AS known WHERE known.parked_id = parked.id)

-- on mysql
-- ?1 events as [{"id", "shard", "lane", "delay", "cause", "cause_id", "code", "reason"}, ...].
-- `delay` is the milliseconds until the retry. An
-- event without a cause has not failed and waits behind others. One with a cause but without a delay is dead. Has no
-- effect on events that are already parked.
INSERT INTO outbox_parked_lane (consumer, lane, shard, waits_for, next_attempt_at, attempts, failing_since, cause_id)
SELECT
    '@relay',
    given.lane,
    given.shard,
    CASE
        WHEN given.cause IS NOT NULL AND given.delay IS NULL THEN 'operator'
        ELSE 'retry'
    END,
    CASE
        WHEN given.cause IS NULL OR given.delay IS NOT NULL
            THEN utc_timestamp(6) + INTERVAL coalesce(given.delay, 0) * 1000 MICROSECOND
    END,
    given.cause IS NOT NULL,
    CASE WHEN given.cause IS NOT NULL THEN utc_timestamp(6) END,
    given.cause_id
FROM rows_of(?1) AS given
WHERE NOT EXISTS (SELECT 1 FROM outbox_parked_message AS parked WHERE parked.log_id = given.id)
ORDER BY given.id
ON DUPLICATE KEY UPDATE attempts = outbox_parked_lane.attempts;
INSERT INTO outbox_parked_message (
    consumer, lane, log_id, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence,
    correlation_id, causation_id, producer, occurred_at, traceparent, tracestate, headers, business_key,
    payload, reason
)
SELECT
    '@relay', given.lane, event.id, event.message_id, event.event_type, event.schema_version,
    event.aggregate_type, event.aggregate_id, event.sequence, event.correlation_id, event.causation_id,
    event.producer,
    -- The default mode of MySQL refuses to copy a zero date.
    if(concat(event.occurred_at) LIKE '%-00%', TIMESTAMP '1970-01-01 00:00:00', event.occurred_at),
    event.traceparent, event.tracestate, event.headers,
    event.business_key, event.payload, given.reason
FROM rows_of(?1) AS given
JOIN outbox_message AS event ON event.id = given.id
WHERE NOT EXISTS (SELECT 1 FROM outbox_parked_message AS parked WHERE parked.log_id = given.id)
ORDER BY event.id;
SELECT DISTINCT '@relay' AS consumer, given.lane, (
    SELECT head.id FROM outbox_parked_message AS head FORCE INDEX (outbox_parked_message_lane)
    WHERE head.consumer = '@relay' AND head.lane = given.lane ORDER BY head.id LIMIT 1
) AS id
FROM rows_of(?1) AS given;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
SET lane.failed_id = coalesce(lane.failed_id, found.id);
INSERT INTO outbox_parked_attempt (parked_id, attempt, cause, code)
SELECT parked.id, 1, given.cause, given.code
FROM rows_of(?1) AS given
JOIN outbox_parked_message AS parked ON parked.log_id = given.id
WHERE given.cause IS NOT NULL
    AND NOT EXISTS (SELECT 1 FROM outbox_parked_attempt AS known WHERE known.parked_id = parked.id)
