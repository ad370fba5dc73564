-- ?1 whether the events are scheduled, ?2 ids as JSON. Returns them with the columns of flow_events.sql, the highest id
-- first.
SELECT
    id, shard, CAST(message_id AS BLOB), CAST(event_type AS TEXT),
    CAST(aggregate_type AS TEXT), CAST(aggregate_id AS TEXT), CAST(correlation_id AS TEXT), CAST(causation_id AS TEXT),
    max(CAST(occurred_at AS INTEGER), 0),
    CAST(unixepoch('subsec') * 1000 AS INTEGER),
    max(CAST(due_at AS INTEGER), 0),
    CAST(headers ->> '$.republishedfor' AS TEXT),
    (SELECT parked.lane IS NULL FROM outbox_parked_message AS parked WHERE NOT ?1 AND parked.log_id = event.id)
FROM (
    SELECT
        id, shard, message_id, event_type, aggregate_type, aggregate_id, correlation_id, causation_id, occurred_at,
        NULL AS due_at, headers
    FROM outbox_message
    WHERE NOT ?1 AND id IN (SELECT value FROM json_each(?2))
    UNION ALL
    SELECT
        id, shard, message_id, event_type, aggregate_type, aggregate_id, correlation_id, causation_id, occurred_at,
        due_at, NULL
    FROM outbox_scheduled
    WHERE ?1 AND id IN (SELECT value FROM json_each(?2))
) AS event
ORDER BY id DESC
