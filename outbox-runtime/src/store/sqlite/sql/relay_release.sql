-- ?1 owner, ?2 [{"shard", "epoch"}, ...].
UPDATE outbox_shard AS own
SET owner = NULL
FROM (SELECT value ->> 'shard' AS shard, value ->> 'epoch' AS epoch FROM json_each(?2)) AS released
WHERE own.shard = released.shard AND own.epoch = released.epoch AND own.owner = ?1
