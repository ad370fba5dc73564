-- Returns all shards.
SELECT shard, position, owner FROM outbox_shard ORDER BY shard
