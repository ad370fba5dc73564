-- on postgres
-- $1 owner, $2 shards, $3 epochs.
UPDATE outbox_shard AS shard
SET owner = NULL
FROM (
    SELECT mine.shard, mine.epoch
    FROM unnest($2::smallint[], $3::bigint[]) AS given (shard, epoch)
    JOIN outbox_shard AS mine ON mine.shard = given.shard AND mine.epoch = given.epoch AND mine.owner = $1
    ORDER BY mine.shard
    FOR UPDATE OF mine
) AS released
WHERE shard.shard = released.shard AND shard.owner = $1 AND shard.epoch = released.epoch

-- on sqlite
-- ?1 owner, ?2 [{"shard", "epoch"}, ...].
UPDATE outbox_shard AS own
SET owner = NULL
FROM (SELECT value ->> 'shard' AS shard, value ->> 'epoch' AS epoch FROM json_each(?2)) AS released
WHERE own.shard = released.shard AND own.epoch = released.epoch AND own.owner = ?1

-- on mysql
-- ?1 owner, ?2 [{"shard", "epoch"}, ...].
SELECT shard, epoch FROM rows_of(?2) AS given ORDER BY shard;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_shard AS own FORCE INDEX (PRIMARY) ON own.shard = found.shard
SET own.owner = NULL
WHERE own.owner = ?1 AND own.epoch = found.epoch
