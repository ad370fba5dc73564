-- $1 event types, $2 maximum number of rows to check, $3 only ids above.
-- Returns the current time, and the time before which all events of
-- these types are published. Times are Unix milliseconds. Events in a lane with a dead letter don't count.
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
