-- Locks all shards.
SELECT shard FROM outbox_shard FORCE INDEX (PRIMARY) ORDER BY shard FOR UPDATE
