-- $1 maximum number of rows of each table. Counts the running sagas and the events that wait, by place, name, headers,
-- and whether their key begins with a tenant.

-- on postgres, sqlite
SELECT place, name, headers, is_scoped, count(*)
FROM (
    SELECT * FROM (
        -- On PostgreSQL, ->> fails on the escape of NUL.
        SELECT 'saga' AS place, saga AS name, replace(progress, '\u0000', '\u003f')::json ->> 'headers' AS headers, -- only postgres
        SELECT 'saga' AS place, saga AS name, progress ->> 'headers' AS headers, -- only sqlite
            -- The user's own id can begin with that character too.
            CASE WHEN substr(progress, 8, 3) <> '\"@' THEN id LIKE '@%/%' END AS is_scoped
        FROM inbox_saga WHERE status = 'running' LIMIT $1
    ) AS sagas
    UNION ALL
    SELECT * FROM (
        SELECT 'scheduled', event_type, CAST(headers AS text), business_key LIKE '@%/%' FROM outbox_scheduled LIMIT $1
    ) AS scheduled
    UNION ALL
    SELECT * FROM (
        SELECT 'parked', event_type, headers, CAST(NULL AS boolean) FROM outbox_parked_message
        WHERE discarded_at IS NULL AND event_type <> '@timeout' LIMIT $1
    ) AS parked
    UNION ALL
    SELECT * FROM (
        SELECT 'pending', event.event_type, CAST(event.headers AS text), CAST(NULL AS boolean)
        FROM outbox_message AS event
        LEFT JOIN outbox_shard AS own ON own.shard = event.shard
        WHERE event.id > (SELECT min(position) FROM outbox_shard) AND event.id > coalesce(own.position, 0)
        LIMIT $1
    ) AS pending
) AS waiting
GROUP BY place, name, headers, is_scoped

-- on mysql
SELECT place, name, headers, is_scoped, count(*)
FROM (
    SELECT * FROM (
        SELECT 'saga' AS place, saga AS name, CAST(json_extract(progress, '$.headers') AS CHAR) AS headers,
            -- The user's own id can begin with that character too.
            CASE WHEN substr(progress, 8, 3) <> concat(char(92), '"@') THEN id LIKE '@%/%' END AS is_scoped
        FROM inbox_saga WHERE status = 'running' LIMIT ?1
    ) AS sagas
    UNION ALL
    SELECT * FROM (
        SELECT 'scheduled', event_type, headers, business_key LIKE '@%/%' FROM outbox_scheduled LIMIT ?1
    ) AS scheduled
    UNION ALL
    SELECT * FROM (
        SELECT 'parked', event_type, headers, NULL FROM outbox_parked_message
        WHERE discarded_at IS NULL AND event_type <> '@timeout' LIMIT ?1
    ) AS parked
    UNION ALL
    SELECT * FROM (
        SELECT 'pending', event.event_type, event.headers, NULL
        FROM outbox_message AS event
        LEFT JOIN outbox_shard AS own ON own.shard = event.shard
        WHERE event.id > (SELECT min(position) FROM outbox_shard) AND event.id > coalesce(own.position, 0)
        LIMIT ?1
    ) AS pending
) AS waiting
GROUP BY place, name, headers, is_scoped
