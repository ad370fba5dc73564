-- $1 event types, $2 maximum number of rows to check, $3 only ids above. Returns the current time, and the time before
-- which all events of these types are published.

-- on postgres
-- Times are Unix milliseconds. Events in a lane with a dead letter don't count.
WITH recent AS MATERIALIZED (
    SELECT id, shard, event_type, occurred_at
    FROM outbox_message
    WHERE id > (SELECT greatest(min(position), $3) FROM outbox_shard)
    ORDER BY id
    LIMIT $2
),
waiting (at) AS (
    SELECT recent.occurred_at
    FROM recent
    LEFT JOIN outbox_shard AS own ON own.shard = recent.shard
    WHERE recent.event_type = ANY ($1) AND recent.id > coalesce(own.position, 0)
    UNION ALL
    -- The rows that were not checked can have any type.
    (SELECT occurred_at FROM recent ORDER BY id OFFSET $2 - 1)
    UNION ALL
    (
        SELECT due_at FROM outbox_scheduled
        WHERE due_at <= statement_timestamp() AND event_type = ANY ($1)
        ORDER BY due_at
        LIMIT 1
    )
    UNION ALL
    SELECT parked.occurred_at
    FROM outbox_parked_lane AS lane
    JOIN outbox_parked_message AS parked ON parked.consumer = lane.consumer AND parked.lane = lane.lane
    WHERE lane.consumer = '@relay' AND lane.waits_for = 'retry' AND parked.event_type = ANY ($1)
)
SELECT
    floor(extract(epoch FROM statement_timestamp()) * 1000)::bigint,
    floor(extract(epoch FROM greatest(least(min(at), statement_timestamp()), 'epoch')) * 1000)::bigint
FROM waiting

-- on sqlite
-- Events in a lane with a dead letter don't count.
WITH wanted (event_type) AS (SELECT value FROM json_each(?1)),
recent AS MATERIALIZED (
    SELECT id, shard, event_type, occurred_at
    FROM outbox_message
    WHERE id > (SELECT max(min(position), ?3) FROM outbox_shard)
    ORDER BY id
    LIMIT ?2
),
waiting (at) AS (
    SELECT CAST(unixepoch('subsec') * 1000 AS INTEGER)
    UNION ALL
    SELECT recent.occurred_at
    FROM recent
    LEFT JOIN outbox_shard AS own ON own.shard = recent.shard
    WHERE recent.event_type IN wanted AND recent.id > coalesce(own.position, 0)
    UNION ALL
    -- The rows that were not checked can have any type.
    SELECT (SELECT occurred_at FROM recent ORDER BY id LIMIT 1 OFFSET ?2 - 1)
    UNION ALL
    SELECT min(due_at) FROM outbox_scheduled
    WHERE due_at <= CAST(unixepoch('subsec') * 1000 AS INTEGER) AND event_type IN wanted
    UNION ALL
    SELECT parked.occurred_at
    FROM outbox_parked_lane AS lane
    JOIN outbox_parked_message AS parked ON parked.consumer = lane.consumer AND parked.lane = lane.lane
    WHERE lane.consumer = '@relay' AND lane.waits_for = 'retry' AND parked.event_type IN wanted
)
SELECT CAST(unixepoch('subsec') * 1000 AS INTEGER), CAST(min(at) AS INTEGER) FROM waiting

-- on mysql
-- Events in a lane with a dead letter don't count.
WITH recent AS (
    SELECT id, shard, event_type, occurred_at
    FROM outbox_message
    WHERE id > (SELECT greatest(min(position), ?3) FROM outbox_shard)
    ORDER BY id
    LIMIT ?2
),
waiting (at) AS (
    SELECT utc_timestamp(6)
    UNION ALL
    SELECT recent.occurred_at
    FROM recent
    LEFT JOIN outbox_shard AS own ON own.shard = recent.shard
    WHERE recent.event_type IN (?1) AND recent.id > coalesce(own.position, 0)
    UNION ALL
    -- The rows that were not checked can have any type.
    SELECT occurred_at FROM recent WHERE id = (SELECT max(id) FROM recent HAVING count(*) = ?2)
    UNION ALL
    SELECT min(due_at) FROM outbox_scheduled
    WHERE due_at <= utc_timestamp(6) AND event_type IN (?1)
    UNION ALL
    SELECT parked.occurred_at
    FROM outbox_parked_lane AS lane
    JOIN outbox_parked_message AS parked ON parked.consumer = lane.consumer AND parked.lane = lane.lane
    WHERE lane.consumer = '@relay' AND lane.waits_for = 'retry' AND parked.event_type IN (?1)
)
SELECT utc_timestamp(6), min(at) FROM waiting
