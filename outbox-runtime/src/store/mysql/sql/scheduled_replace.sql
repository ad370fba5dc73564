-- The end of an insert of rescheduled events. Another transaction may have scheduled one since its cancellation.
ON DUPLICATE KEY UPDATE
    due_at = VALUES(due_at), shard = VALUES(shard), message_id = VALUES(message_id),
    schema_version = VALUES(schema_version), aggregate_type = VALUES(aggregate_type),
    aggregate_id = VALUES(aggregate_id), sequence = VALUES(sequence), payload = VALUES(payload),
    correlation_id = VALUES(correlation_id), causation_id = VALUES(causation_id), producer = VALUES(producer),
    traceparent = VALUES(traceparent), tracestate = VALUES(tracestate), headers = VALUES(headers),
    occurred_at = utc_timestamp(6)
