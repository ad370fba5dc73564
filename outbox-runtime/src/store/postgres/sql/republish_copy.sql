-- Adds events to the end of the log again, in their order. $1 ids, $2 headers to add, $3 run, $4 consumer, $5 operator,
-- $6 reason. A copy has no business key, because keys are unique. Each event gets a note.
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
