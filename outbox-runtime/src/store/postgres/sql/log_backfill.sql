-- $1 only ids above. A copy has no business key, because keys are unique.
INSERT INTO outbox_message (
    shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id,
    causation_id, producer, occurred_at, traceparent, tracestate, headers, payload
)
SELECT
    shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id,
    causation_id, producer, occurred_at, traceparent, tracestate, headers, payload
FROM outbox_message
WHERE id > $1
ORDER BY id
