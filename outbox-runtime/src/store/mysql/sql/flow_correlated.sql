-- ?1 correlation id. Returns up to 501 events and 501 scheduled ones, with the columns of flow_events.sql.
SELECT
    id, shard, message_id, event_type,
    aggregate_type, aggregate_id, correlation_id, causation_id,
    occurred_at,
    utc_timestamp(6),
    NULL,
    json_value(headers, '$.republishedfor'),
    (SELECT parked.lane IS NULL FROM outbox_parked_message AS parked WHERE parked.log_id = event.id)
FROM (SELECT * FROM outbox_message WHERE correlation_id = ?1 LIMIT 501) AS event
UNION ALL
SELECT
    id, shard, message_id, event_type,
    aggregate_type, aggregate_id, correlation_id, causation_id,
    occurred_at,
    utc_timestamp(6),
    due_at,
    NULL,
    NULL
FROM (SELECT * FROM outbox_scheduled WHERE correlation_id = ?1 LIMIT 501) AS event
