-- ?1 a JSON array of rows. If a business key is already scheduled, an invalid JSON path fails the statement on purpose.
INSERT INTO outbox_message (
    shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence,
    business_key, payload, correlation_id, causation_id, producer, traceparent, tracestate, headers
)
SELECT
    e.value ->> 'shard', unhex(e.value ->> 'message_id'), e.value ->> 'event_type', e.value ->> 'schema_version',
    e.value ->> 'aggregate_type', e.value ->> 'aggregate_id', e.value ->> 'sequence',
    CASE WHEN EXISTS (
        SELECT 1
        FROM outbox_scheduled AS scheduled
        WHERE scheduled.event_type = e.value ->> 'event_type' AND scheduled.business_key = e.value ->> 'business_key'
    ) THEN json_extract('0', 'outbox-duplicate:' || (e.value ->> 'place')) ELSE e.value ->> 'business_key' END,
    e.value ->> 'payload', e.value ->> 'correlation_id', e.value ->> 'causation_id', e.value ->> 'producer',
    e.value ->> 'traceparent', e.value ->> 'tracestate', e.value ->> 'headers'
FROM json_each(?1) AS e
ORDER BY e.key
