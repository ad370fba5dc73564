-- $1 correlation id. Returns up to 501 events and 501 scheduled ones, with the columns of flow_events.sql.

-- on postgres
-- BETWEEN and ORDER BY make the planner use the index, even if most rows have the same id.
SELECT
    id, shard, message_id, event_type, aggregate_type, aggregate_id, correlation_id, causation_id,
    floor(extract(epoch FROM least(greatest(occurred_at, 'epoch'), '9999-01-01')) * 1000)::bigint,
    floor(extract(epoch FROM statement_timestamp()) * 1000)::bigint,
    NULL::bigint,
    -- The operator ->> fails on the escapes of NUL and of a lone surrogate.
    CASE WHEN headers::text LIKE '%"republishedfor"%' THEN
        regexp_replace(headers::text, '\\u(0000|d[89a-f]..)', '\\u003f', 'gi')::json ->> 'republishedfor'
    END,
    (SELECT parked.lane IS NULL FROM outbox_parked_message AS parked WHERE parked.log_id = event.id),
    NULL, false
FROM (
    SELECT * FROM outbox_message
    WHERE correlation_id IS NOT NULL AND left(correlation_id, 255) COLLATE "C" BETWEEN left($1, 255) AND left($1, 255)
    ORDER BY left(correlation_id, 255) COLLATE "C"
    LIMIT 501
) AS event
WHERE correlation_id = $1
UNION ALL
SELECT
    id, shard, message_id, event_type, aggregate_type, aggregate_id, correlation_id, causation_id,
    floor(extract(epoch FROM least(greatest(occurred_at, 'epoch'), '9999-01-01')) * 1000)::bigint,
    floor(extract(epoch FROM statement_timestamp()) * 1000)::bigint,
    floor(extract(epoch FROM least(greatest(due_at, 'epoch'), '9999-01-01')) * 1000)::bigint,
    NULL,
    NULL,
    NULL, false
FROM (
    SELECT * FROM outbox_scheduled
    WHERE correlation_id IS NOT NULL AND left(correlation_id, 255) COLLATE "C" BETWEEN left($1, 255) AND left($1, 255)
    ORDER BY left(correlation_id, 255) COLLATE "C"
    LIMIT 501
) AS event
WHERE correlation_id = $1

-- on sqlite
SELECT
    id, shard, CAST(message_id AS BLOB), CAST(event_type AS TEXT),
    CAST(aggregate_type AS TEXT), CAST(aggregate_id AS TEXT), CAST(correlation_id AS TEXT), CAST(causation_id AS TEXT),
    max(CAST(occurred_at AS INTEGER), 0),
    CAST(unixepoch('subsec') * 1000 AS INTEGER),
    NULL,
    CAST(headers ->> '$.republishedfor' AS TEXT),
    (SELECT parked.lane IS NULL FROM outbox_parked_message AS parked WHERE parked.log_id = event.id),
    NULL, false
FROM (SELECT * FROM outbox_message WHERE correlation_id = ?1 LIMIT 501) AS event
UNION ALL
SELECT
    id, shard, CAST(message_id AS BLOB), CAST(event_type AS TEXT),
    CAST(aggregate_type AS TEXT), CAST(aggregate_id AS TEXT), CAST(correlation_id AS TEXT), CAST(causation_id AS TEXT),
    max(CAST(occurred_at AS INTEGER), 0),
    CAST(unixepoch('subsec') * 1000 AS INTEGER),
    max(CAST(due_at AS INTEGER), 0),
    NULL,
    NULL,
    NULL, false
FROM (SELECT * FROM outbox_scheduled WHERE correlation_id = ?1 LIMIT 501) AS event

-- on mysql
SELECT
    id, shard, message_id, event_type,
    aggregate_type, aggregate_id, correlation_id, causation_id,
    occurred_at,
    utc_timestamp(6),
    NULL,
    json_value(headers, '$.republishedfor'),
    (SELECT parked.lane IS NULL FROM outbox_parked_message AS parked WHERE parked.log_id = event.id),
    NULL, false
FROM (SELECT * FROM outbox_message WHERE correlation_id = ?1 LIMIT 501) AS event
UNION ALL
SELECT
    id, shard, message_id, event_type,
    aggregate_type, aggregate_id, correlation_id, causation_id,
    occurred_at,
    utc_timestamp(6),
    due_at,
    NULL,
    NULL,
    NULL, false
FROM (SELECT * FROM outbox_scheduled WHERE correlation_id = ?1 LIMIT 501) AS event
