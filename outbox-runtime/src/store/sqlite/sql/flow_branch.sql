-- ?1 correlation id. Like flow_correlated.sql, but only the events with ?2 this aggregate id, ?3 one of these causes, or
-- ?4 one of these message ids.
SELECT
    id, shard, CAST(message_id AS BLOB), CAST(event_type AS TEXT),
    CAST(aggregate_type AS TEXT), CAST(aggregate_id AS TEXT), CAST(correlation_id AS TEXT), CAST(causation_id AS TEXT),
    max(CAST(occurred_at AS INTEGER), 0),
    CAST(unixepoch('subsec') * 1000 AS INTEGER),
    NULL,
    CAST(headers ->> '$.republishedfor' AS TEXT),
    (SELECT parked.lane IS NULL FROM outbox_parked_message AS parked WHERE parked.log_id = event.id)
FROM (
    SELECT * FROM outbox_message
    WHERE correlation_id = ?1 AND (
        aggregate_id = ?2
        OR causation_id IN (SELECT value FROM json_each(?3))
        OR message_id IN (SELECT unhex(value, '-') FROM json_each(?4))
    )
    LIMIT 501
) AS event
UNION ALL
SELECT
    id, shard, CAST(message_id AS BLOB), CAST(event_type AS TEXT),
    CAST(aggregate_type AS TEXT), CAST(aggregate_id AS TEXT), CAST(correlation_id AS TEXT), CAST(causation_id AS TEXT),
    max(CAST(occurred_at AS INTEGER), 0),
    CAST(unixepoch('subsec') * 1000 AS INTEGER),
    max(CAST(due_at AS INTEGER), 0),
    NULL,
    NULL
FROM (
    SELECT * FROM outbox_scheduled
    WHERE correlation_id = ?1 AND (
        aggregate_id = ?2
        OR causation_id IN (SELECT value FROM json_each(?3))
        OR message_id IN (SELECT unhex(value, '-') FROM json_each(?4))
    )
    LIMIT 501
) AS event
