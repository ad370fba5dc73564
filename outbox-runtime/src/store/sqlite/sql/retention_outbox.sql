-- ?1 maximum time, ?2 only ids above, ?3 only ids up to, ?5 whether to archive the rows. Returns the number of deleted
-- rows.
INSERT INTO outbox_message_archive (
    id, shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id,
    causation_id, producer, occurred_at, traceparent, tracestate, headers, business_key, payload
)
SELECT
    -- An id that was used again may be in the archive. Then the row gets a negative one.
    CASE
        WHEN EXISTS (SELECT 1 FROM outbox_message_archive AS other WHERE other.id = event.id)
        THEN min((SELECT min(id) FROM outbox_message_archive), 0) - (id - ?2)
        ELSE id
    END,
    shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id,
    causation_id, producer, occurred_at, traceparent, tracestate, headers, business_key, payload
FROM outbox_message AS event
WHERE ?5 AND occurred_at < ?1 AND id > ?2 AND id <= ?3;

DELETE FROM outbox_message WHERE occurred_at < ?1 AND id > ?2 AND id <= ?3;

SELECT changes()
