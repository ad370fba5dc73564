-- $1 shards as bits. Returns their lanes with parked events.

-- on postgres
SELECT lane.shard, lane.lane
FROM outbox_parked_lane AS lane
WHERE lane.consumer = '@relay' AND ($1::bigint >> lane.shard::integer) & 1 = 1
    AND (SELECT outbox_require_primary())

-- on sqlite
SELECT lane.shard, lane.lane
FROM outbox_parked_lane AS lane
WHERE lane.consumer = '@relay' AND (?1 >> lane.shard) & 1

-- on mysql
-- @primary
SELECT lane.shard, lane.lane
FROM outbox_parked_lane AS lane
WHERE lane.consumer = '@relay' AND (?1 >> lane.shard) & 1
