-- $1 owner.

-- not on postgres

-- on sqlite, mysql
SELECT shard, epoch, position FROM outbox_shard WHERE owner = ?1
