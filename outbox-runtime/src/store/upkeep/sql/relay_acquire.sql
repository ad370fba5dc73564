-- $1 owner, $2 maximum number of shards.

-- on postgres
UPDATE outbox_shard AS shard
SET owner = $1, epoch = shard.epoch + 1
FROM (
    SELECT free.shard
    FROM outbox_shard AS free
    WHERE free.owner IS NULL
    ORDER BY free.shard
    LIMIT $2
    FOR UPDATE SKIP LOCKED
) AS free
WHERE shard.shard = free.shard
RETURNING shard.shard, shard.epoch, shard.position

-- on sqlite
-- Acquires nothing if the owner's lease was deleted since its renewal, because only that deletion releases shards.
UPDATE outbox_shard
SET owner = ?1, epoch = epoch + 1
WHERE shard IN (SELECT free.shard FROM outbox_shard AS free WHERE free.owner IS NULL ORDER BY free.shard LIMIT ?2)
    AND EXISTS (SELECT 1 FROM outbox_lease AS lease WHERE lease.owner = ?1)
RETURNING shard, epoch, position

-- on mysql
-- Acquires nothing if the owner's lease was deleted since its renewal, because only that deletion releases shards.
-- @required
SELECT 1 FROM outbox_lease WHERE owner = ?1 LOCK IN SHARE MODE;
-- @result
SELECT shard, epoch + 1 AS epoch, position FROM outbox_shard FORCE INDEX (PRIMARY) WHERE owner IS NULL
    ORDER BY shard LIMIT ?2 FOR UPDATE SKIP LOCKED;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_shard AS own FORCE INDEX (PRIMARY) ON own.shard = found.shard
SET own.owner = ?1, own.epoch = found.epoch
