-- $1 owner. Also releases its shards and partitions. It takes the locks of lease_renew.sql in the same order.
WITH ended AS MATERIALIZED (
    SELECT lease.owner FROM outbox_lease AS lease WHERE lease.owner = $1 FOR UPDATE
),
locked AS MATERIALIZED (
    SELECT own.shard FROM outbox_shard AS own WHERE own.owner IN (SELECT owner FROM ended) ORDER BY own.shard FOR UPDATE
)
DELETE FROM outbox_lease AS lease WHERE lease.owner = $1 AND (SELECT count(*) FROM locked) >= 0
