-- ?1 correlation id. Like flow_correlated.sql, but only the events with ?2 this aggregate id, ?3 one of these causes,
-- or ?4 one of these message ids.
SELECT
    id, shard, message_id, event_type,
    aggregate_type, aggregate_id, correlation_id, causation_id,
    occurred_at,
    utc_timestamp(6),
    NULL,
    json_value(headers, '$.republishedfor'),
    (SELECT parked.lane IS NULL FROM outbox_parked_message AS parked WHERE parked.log_id = event.id)
FROM (
    SELECT * FROM outbox_message
    WHERE correlation_id = ?1 AND (
        aggregate_id = ?2
        OR causation_id IN (?3)
        OR message_id IN (?4)
    )
    LIMIT 501
) AS event
UNION ALL
SELECT
    id, shard, message_id, event_type,
    aggregate_type, aggregate_id, correlation_id, causation_id,
    occurred_at,
    utc_timestamp(6),
    due_at,
    NULL,
    NULL
FROM (
    SELECT * FROM outbox_scheduled
    WHERE correlation_id = ?1 AND (
        aggregate_id = ?2
        OR causation_id IN (?3)
        OR message_id IN (?4)
    )
    LIMIT 501
) AS event
