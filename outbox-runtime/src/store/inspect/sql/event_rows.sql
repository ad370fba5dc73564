-- $1 whether the events are scheduled, $2 ids. Returns them with the columns of flow_events.sql, the highest id first.
-- The last two: the headers, and whether retention may have removed an earlier event of the aggregate. It removes the
-- lowest ids first.

-- on postgres
SELECT
    id, shard, message_id, event_type, aggregate_type, aggregate_id, correlation_id, causation_id,
    floor(extract(epoch FROM least(greatest(occurred_at, 'epoch'), '9999-01-01')) * 1000)::bigint,
    floor(extract(epoch FROM statement_timestamp()) * 1000)::bigint,
    CASE WHEN $1 THEN floor(extract(epoch FROM least(greatest(due_at, 'epoch'), '9999-01-01')) * 1000)::bigint END,
    -- The operator ->> fails on the escapes of NUL and of a lone surrogate.
    CASE WHEN headers::text LIKE '%"republishedfor"%' THEN
        regexp_replace(headers::text, '\\u(0000|d[89a-f]..)', '\\u003f', 'gi')::json ->> 'republishedfor'
    END,
    (SELECT parked.lane IS NULL FROM outbox_parked_message AS parked WHERE NOT $1 AND parked.log_id = event.id),
    headers::text,
    coalesce(sequence, 2) > 1 AND coalesce((SELECT min(id) FROM outbox_message), 2) > 1
FROM (
    SELECT
        id, shard, message_id, event_type, aggregate_type, aggregate_id, correlation_id, causation_id, occurred_at,
        NULL::timestamptz AS due_at, headers, sequence
    FROM outbox_message
    WHERE NOT $1::boolean AND id = ANY ($2::bigint[])
    UNION ALL
    SELECT
        id, shard, message_id, event_type, aggregate_type, aggregate_id, correlation_id, causation_id, occurred_at,
        due_at, headers, sequence
    FROM outbox_scheduled
    WHERE $1 AND id = ANY ($2)
) AS event
ORDER BY id DESC

-- on sqlite
SELECT
    id, shard, CAST(message_id AS BLOB), CAST(event_type AS TEXT),
    CAST(aggregate_type AS TEXT), CAST(aggregate_id AS TEXT), CAST(correlation_id AS TEXT), CAST(causation_id AS TEXT),
    max(CAST(occurred_at AS INTEGER), 0),
    CAST(unixepoch('subsec') * 1000 AS INTEGER),
    max(CAST(due_at AS INTEGER), 0),
    CAST(headers ->> '$.republishedfor' AS TEXT),
    (SELECT parked.lane IS NULL FROM outbox_parked_message AS parked WHERE NOT ?1 AND parked.log_id = event.id),
    CAST(headers AS TEXT),
    coalesce(sequence, 2) > 1 AND coalesce((SELECT min(id) FROM outbox_message), 2) > 1
FROM (
    SELECT
        id, shard, message_id, event_type, aggregate_type, aggregate_id, correlation_id, causation_id, occurred_at,
        NULL AS due_at, headers, sequence
    FROM outbox_message
    WHERE NOT ?1 AND id IN (SELECT value FROM json_each(?2))
    UNION ALL
    SELECT
        id, shard, message_id, event_type, aggregate_type, aggregate_id, correlation_id, causation_id, occurred_at,
        due_at, headers, sequence
    FROM outbox_scheduled
    WHERE ?1 AND id IN (SELECT value FROM json_each(?2))
) AS event
ORDER BY id DESC

-- on mysql
SELECT
    id, shard, message_id, event_type,
    aggregate_type, aggregate_id, correlation_id, causation_id,
    occurred_at,
    utc_timestamp(6),
    due_at,
    json_value(headers, '$.republishedfor'),
    (SELECT parked.lane IS NULL FROM outbox_parked_message AS parked WHERE NOT ?1 AND parked.log_id = event.id),
    CAST(headers AS CHAR),
    coalesce(sequence, 2) > 1 AND coalesce((SELECT min(id) FROM outbox_message), 2) > 1
FROM (
    SELECT
        id, shard, message_id, event_type, aggregate_type, aggregate_id, correlation_id, causation_id, occurred_at,
        NULL AS due_at, headers, sequence
    FROM outbox_message
    WHERE NOT ?1 AND id IN (?2)
    UNION ALL
    SELECT
        id, shard, message_id, event_type, aggregate_type, aggregate_id, correlation_id, causation_id, occurred_at,
        due_at, headers, sequence
    FROM outbox_scheduled
    WHERE ?1 AND id IN (?2)
) AS event
ORDER BY id DESC
