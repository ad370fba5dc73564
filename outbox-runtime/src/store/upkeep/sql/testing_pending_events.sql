-- $1 maximum number of events. Returns the events above the position of their shard: message id, the run that
-- republished it, type and aggregate.

-- on postgres, sqlite
SELECT
    event.message_id,
    -- On PostgreSQL, ->> fails on the escapes of NUL and of a lone surrogate.
    CASE WHEN event.headers::text LIKE '%"republishrun"%' THEN -- only postgres
        regexp_replace(event.headers::text, '\\u(0000|d[89a-f]..)', '\\u003f', 'gi')::json ->> 'republishrun' -- only postgres
    END, -- only postgres
    event.headers ->> '$.republishrun', -- only sqlite
    event.event_type,
    event.aggregate_type || ' ' || event.aggregate_id
FROM outbox_message AS event
LEFT JOIN outbox_shard AS own ON own.shard = event.shard
WHERE event.id > (SELECT min(position) FROM outbox_shard) AND event.id > coalesce(own.position, 0)
ORDER BY event.id
LIMIT $1

-- on mysql
SELECT
    event.message_id,
    json_value(event.headers, '$.republishrun'),
    event.event_type,
    concat(event.aggregate_type, ' ', event.aggregate_id)
FROM outbox_message AS event
LEFT JOIN outbox_shard AS own ON own.shard = event.shard
WHERE event.id > (SELECT min(position) FROM outbox_shard) AND event.id > coalesce(own.position, 0)
ORDER BY event.id
LIMIT ?1
