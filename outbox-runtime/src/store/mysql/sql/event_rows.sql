-- ?1 whether the events are scheduled, ?2 ids. Returns them with the columns of flow_events.sql, the highest id
-- first.
SELECT
    id, shard, message_id, event_type,
    aggregate_type, aggregate_id, correlation_id, causation_id,
    occurred_at,
    utc_timestamp(6),
    due_at,
    json_value(headers, '$.republishedfor'),
    (SELECT parked.lane IS NULL FROM outbox_parked_message AS parked WHERE NOT ?1 AND parked.log_id = event.id)
FROM (
    SELECT
        id, shard, message_id, event_type, aggregate_type, aggregate_id, correlation_id, causation_id, occurred_at,
        NULL AS due_at, headers
    FROM outbox_message
    WHERE NOT ?1 AND id IN (?2)
    UNION ALL
    SELECT
        id, shard, message_id, event_type, aggregate_type, aggregate_id, correlation_id, causation_id, occurred_at,
        due_at, NULL
    FROM outbox_scheduled
    WHERE ?1 AND id IN (?2)
) AS event
ORDER BY id DESC
