SELECT FROM outbox_shard AS own ORDER BY own.shard FOR UPDATE
