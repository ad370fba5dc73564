-- Like insert_json_events.sql, for the second array in its argument. It fails if a business key is already stored.

-- not on postgres

-- on sqlite
INSERT INTO outbox_scheduled (
    due_at, shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence,
    business_key, payload, correlation_id, causation_id, producer, traceparent, tracestate, headers
)
SELECT
    coalesce(e.value ->> 'due_millis', CAST(unixepoch('subsec') * 1000 AS INTEGER) + (e.value ->> 'wait_millis')),
    e.value ->> 'shard', unhex(e.value ->> 'message_id'), e.value ->> 'event_type', e.value ->> 'schema_version',
    e.value ->> 'aggregate_type', e.value ->> 'aggregate_id', e.value ->> 'sequence',
    CASE WHEN EXISTS (
        SELECT 1
        FROM outbox_message AS stored
        WHERE stored.event_type = e.value ->> 'event_type' AND stored.business_key = e.value ->> 'business_key'
    ) THEN json_extract('0', 'outbox-duplicate:' || (e.value ->> 'place')) ELSE e.value ->> 'business_key' END,
    e.value ->> 'payload', e.value ->> 'correlation_id', e.value ->> 'causation_id', e.value ->> 'producer',
    e.value ->> 'traceparent', e.value ->> 'tracestate', e.value ->> 'headers'
FROM json_each(?1, '$[1]') AS e
ORDER BY e.key

-- on mysql
-- The search would lock a gap, so it is skipped for a `JOB_KEY`.
INSERT INTO outbox_scheduled (
    due_at, shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, business_key,
    payload, correlation_id, causation_id, producer, traceparent, tracestate, headers
)
SELECT
    coalesce(
        TIMESTAMP '1970-01-01 00:00:00' + INTERVAL e.due_millis * 1000 MICROSECOND,
        utc_timestamp(6) + INTERVAL e.wait_millis * 1000 MICROSECOND
    ),
    e.shard,
    CASE WHEN e.business_key IS NULL OR right(e.business_key, 4) = concat(char(9), 'job') OR NOT EXISTS (
        SELECT 1 FROM outbox_message AS own WHERE own.event_type = e.event_type AND own.business_key = e.business_key
    ) THEN unhex(e.message_id) END,
    e.event_type, e.schema_version, e.aggregate_type, e.aggregate_id, e.sequence, e.business_key, e.payload,
    e.correlation_id, e.causation_id, e.producer, e.traceparent, e.tracestate, e.headers
FROM json_table(?, '$[1][*]' COLUMNS (
    place FOR ORDINALITY,
    due_millis BIGINT PATH '$.due_millis',
    wait_millis BIGINT PATH '$.wait_millis',
    shard BIGINT PATH '$.shard',
    message_id LONGTEXT CHARACTER SET utf8mb4 PATH '$.message_id',
    event_type LONGTEXT CHARACTER SET utf8mb4 PATH '$.event_type',
    schema_version BIGINT PATH '$.schema_version',
    aggregate_type LONGTEXT CHARACTER SET utf8mb4 PATH '$.aggregate_type',
    aggregate_id LONGTEXT CHARACTER SET utf8mb4 PATH '$.aggregate_id',
    sequence BIGINT PATH '$.sequence',
    business_key LONGTEXT CHARACTER SET utf8mb4 PATH '$.business_key',
    payload LONGTEXT CHARACTER SET utf8mb4 PATH '$.payload',
    correlation_id LONGTEXT CHARACTER SET utf8mb4 PATH '$.correlation_id',
    causation_id LONGTEXT CHARACTER SET utf8mb4 PATH '$.causation_id',
    producer LONGTEXT CHARACTER SET utf8mb4 PATH '$.producer',
    traceparent LONGTEXT CHARACTER SET utf8mb4 PATH '$.traceparent',
    tracestate LONGTEXT CHARACTER SET utf8mb4 PATH '$.tracestate',
    headers LONGTEXT CHARACTER SET utf8mb4 PATH '$.headers'
)) AS e
ORDER BY e.place
