-- ?1 instance, ?2 shards as in relay_advance.sql. Locks those that the instance owns in these epochs, and returns them
-- with their new number of parkings.
-- @result
SELECT own.shard, own.parkings + 1 AS parkings FROM rows_of(?2) AS given
STRAIGHT_JOIN outbox_shard AS own FORCE INDEX (PRIMARY) ON own.shard = given.shard
WHERE own.owner = ?1 AND own.epoch = given.epoch AND own.parkings >= given.parkings
FOR UPDATE /*!80000 OF own */;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_shard AS own FORCE INDEX (PRIMARY) ON own.shard = found.shard
SET own.parkings = found.parkings
