-- ?1 owner, ?2 [{"shard", "epoch"}, ...].
SELECT shard, epoch FROM rows_of(?2) AS given ORDER BY shard;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_shard AS own FORCE INDEX (PRIMARY) ON own.shard = found.shard
SET own.owner = NULL
WHERE own.owner = ?1 AND own.epoch = found.epoch
