-- ?1 owner, ?2 maximum number of shards.
-- Claims nothing if the owner's lease was deleted since its renewal, because only that deletion releases shards.
-- @required
SELECT 1 FROM outbox_lease WHERE owner = ?1 LOCK IN SHARE MODE;
-- @result
SELECT shard, epoch + 1 AS epoch, position FROM outbox_shard FORCE INDEX (PRIMARY) WHERE owner IS NULL
    ORDER BY shard LIMIT ?2 FOR UPDATE SKIP LOCKED;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_shard AS own FORCE INDEX (PRIMARY) ON own.shard = found.shard
SET own.owner = ?1, own.epoch = found.epoch
