-- ?1 only ids above, ?2 only ids up to, ?3 only events since, ?4 only events before, or NULL. Returns up to 1,000
-- events.
-- The last columns: the current time, when a scheduled event is due, the consumer of a republished one, and whether a
-- parked one was discarded.
SELECT
    id, shard, message_id, event_type,
    aggregate_type, aggregate_id, correlation_id, causation_id,
    occurred_at,
    utc_timestamp(6),
    NULL,
    json_value(headers, '$.republishedfor'),
    (SELECT parked.lane IS NULL FROM outbox_parked_message AS parked WHERE parked.log_id = event.id)
FROM outbox_message AS event
WHERE id > ?1 AND id <= ?2 AND occurred_at >= ?3 AND (?4 IS NULL OR occurred_at < ?4)
ORDER BY id
LIMIT 1000
