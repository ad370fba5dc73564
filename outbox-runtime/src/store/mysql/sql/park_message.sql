-- Returns the id.
INSERT INTO outbox_parked_message (
    consumer, lane, idempotency_key, message_id, event_type, schema_version, aggregate_type, aggregate_id,
    sequence, correlation_id, causation_id, producer, occurred_at, occurred_nanos, traceparent, tracestate,
    headers, payload, reason
)
VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13, ?14, ?15, ?16, ?17, ?18, ?19);
SELECT last_insert_id()
