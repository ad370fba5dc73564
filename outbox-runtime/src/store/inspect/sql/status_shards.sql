-- Returns all shards.

-- on postgres, sqlite, mysql
SELECT shard, position, owner FROM outbox_shard ORDER BY shard
