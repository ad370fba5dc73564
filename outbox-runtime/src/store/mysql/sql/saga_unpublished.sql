-- ?1 event types, ?2 maximum number of rows to check, ?3 only ids above.
-- Returns the current time, and the time before
-- which all events of these types are published. Events in a lane with a dead letter don't count.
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
