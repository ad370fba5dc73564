-- ?1 owner.
SELECT shard, epoch, position FROM outbox_shard WHERE owner = ?1
