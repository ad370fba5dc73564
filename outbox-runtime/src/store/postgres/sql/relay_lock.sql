-- $1 instance, $2 shards, $3 epochs, $4 the numbers of parkings that the instance knows of, $5 to $8 the anchor. Locks
-- the shards that the instance owns in these epochs, and returns them with their new number of parkings. Other
-- instances can't acquire them until the transaction ends, so the server ends it if this one is gone.
UPDATE outbox_shard AS shard
SET parkings = shard.parkings + 1
FROM (
    SELECT own.shard
    FROM unnest($2::smallint[], $3::bigint[], $4::bigint[]) AS given (shard, epoch, parkings)
    JOIN outbox_shard AS own
        ON own.shard = given.shard AND own.epoch = given.epoch AND own.owner = $1 AND own.parkings >= given.parkings
    WHERE (SELECT outbox_require_log($5::text::regclass, $6, $7, $8))
    ORDER BY own.shard
    FOR UPDATE OF own
) AS locked
WHERE shard.shard = locked.shard
RETURNING shard.shard, shard.parkings, set_config('idle_in_transaction_session_timeout', '5s', true)
