-- ?1 shards as bits. Returns their lanes with parked events.
-- @primary
SELECT lane.shard, lane.lane
FROM outbox_parked_lane AS lane
WHERE lane.consumer = '@relay' AND (?1 >> lane.shard) & 1
