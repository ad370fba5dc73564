-- Like insert_json_events.sql, for the second array in its argument. It fails if a business key is already stored.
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
