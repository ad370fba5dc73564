-- ?1 ids, ?2 maximum size of payload and headers in bytes. Returns the events. A larger one has neither.
SELECT
    id, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id, causation_id,
    producer, occurred_at, traceparent, tracestate,
    CASE WHEN length(payload) + coalesce(length(headers), 0) <= ?2 THEN headers END,
    CASE WHEN length(payload) + coalesce(length(headers), 0) <= ?2 THEN payload END
FROM outbox_message
WHERE id IN (?1)
