-- Adds events to the end of the log again, in their order. $1 ids, $2 headers to add, $3 run, $4 consumer, $5 operator,
-- $6 reason. A copy has no business key, because keys are unique.

-- on postgres
-- Each event gets a note.
WITH copied AS (
    INSERT INTO outbox_message (
        shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id,
        causation_id, producer, occurred_at, traceparent, tracestate, headers, payload
    )
    SELECT
        event.shard, event.message_id, event.event_type, event.schema_version, event.aggregate_type,
        event.aggregate_id, event.sequence, event.correlation_id, event.causation_id, event.producer,
        event.occurred_at, event.traceparent, event.tracestate,
        -- The objects are joined as text, because the JSON functions fail on the escapes of NUL and of a lone surrogate.
        CASE
            WHEN event.headers::text ~ '^\s*\{\s*"'
            THEN regexp_replace(event.headers::text, '\}\s*$', ',') || substr($2::text, 2)
            ELSE $2::text
        END::json,
        event.payload
    FROM outbox_message AS event
    WHERE event.id = ANY ($1::bigint[])
    ORDER BY event.id
    RETURNING message_id, event_type
)
INSERT INTO outbox_operator_note (run, action, consumer, message_id, event_type, operator, reason)
SELECT $3, 'republish', $4, copied.message_id, copied.event_type, $5, $6
FROM copied

-- on sqlite
INSERT INTO outbox_operator_note (run, action, consumer, message_id, event_type, operator, reason)
SELECT ?3, 'republish', ?4, event.message_id, event.event_type, ?5, ?6
FROM outbox_message AS event
WHERE event.id IN (SELECT value FROM json_each(?1))
ORDER BY event.id;

INSERT INTO outbox_message (
    shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id,
    causation_id, producer, occurred_at, traceparent, tracestate, headers, payload
)
SELECT
    event.shard, event.message_id, event.event_type, event.schema_version, event.aggregate_type,
    event.aggregate_id, event.sequence, event.correlation_id, event.causation_id, event.producer,
    event.occurred_at, event.traceparent, event.tracestate,
    json_patch(CASE json_type(event.headers) WHEN 'object' THEN event.headers ELSE '{}' END, ?2), event.payload
FROM outbox_message AS event
WHERE event.id IN (SELECT value FROM json_each(?1))
ORDER BY event.id

-- on mysql
INSERT INTO outbox_operator_note (run, action, consumer, message_id, event_type, operator, reason)
SELECT ?3, 'republish', ?4, event.message_id, event.event_type, ?5, ?6
FROM outbox_message AS event
WHERE event.id IN (?1)
ORDER BY event.id;
SELECT (SELECT slot FROM outbox_slot
    WHERE slot = timestampdiff(MICROSECOND, '2000-01-01', utc_timestamp(6)) DIV 100000 % 256
    LOCK IN SHARE MODE) AS slot;
INSERT INTO outbox_message (
    writer_slot, shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id,
    causation_id, producer, occurred_at, traceparent, tracestate, headers, payload
)
SELECT
    ?found.slot, event.shard, event.message_id, event.event_type, event.schema_version, event.aggregate_type,
    event.aggregate_id, event.sequence, event.correlation_id, event.causation_id, event.producer,
    -- The default mode of MySQL refuses to copy a zero date.
    if(concat(event.occurred_at) LIKE '%-00%', TIMESTAMP '1970-01-01 00:00:00', event.occurred_at),
    event.traceparent, event.tracestate,
    json_merge_patch(CASE json_type(event.headers) WHEN 'OBJECT' THEN event.headers ELSE '{}' END, ?2), event.payload
FROM outbox_message AS event
WHERE event.id IN (?1)
ORDER BY event.id
