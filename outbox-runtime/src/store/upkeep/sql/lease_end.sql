-- $1 owner. Also releases its shards and partitions.

-- on postgres
-- It takes the locks of lease_renew.sql in the same order.
WITH ended AS MATERIALIZED (
    SELECT lease.owner FROM outbox_lease AS lease WHERE lease.owner = $1 FOR UPDATE
),
locked AS MATERIALIZED (
    SELECT own.shard FROM outbox_shard AS own WHERE own.owner IN (SELECT owner FROM ended) ORDER BY own.shard FOR UPDATE
)
DELETE FROM outbox_lease AS lease WHERE lease.owner = $1 AND (SELECT count(*) FROM locked) >= 0

-- on sqlite
DELETE FROM outbox_lease WHERE owner = ?1

-- on mysql
SELECT role FROM outbox_lease WHERE owner = ?1 FOR UPDATE;
-- The foreign key would lock the shards through another index, and could deadlock with an operator or a relay.
SELECT shard FROM outbox_shard WHERE owner = ?1 ORDER BY shard;
SELECT own.shard FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_shard AS own FORCE INDEX (PRIMARY) ON own.shard = found.shard
FOR UPDATE /*!80000 OF own */;
DELETE FROM outbox_lease WHERE owner = ?1
