-- ?1 owner. Also releases its shards and partitions.
SELECT role FROM outbox_lease WHERE owner = ?1 FOR UPDATE;
-- The foreign key would lock the shards through another index, and could deadlock with an operator or a relay.
SELECT shard FROM outbox_shard WHERE owner = ?1 ORDER BY shard;
SELECT own.shard FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_shard AS own FORCE INDEX (PRIMARY) ON own.shard = found.shard
FOR UPDATE /*!80000 OF own */;
DELETE FROM outbox_lease WHERE owner = ?1
