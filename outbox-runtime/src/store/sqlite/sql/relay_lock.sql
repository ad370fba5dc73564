-- ?1 instance, ?2 [[shard, epoch, the number of parkings that the instance knows of], ...]. Returns the shards that the
-- instance owns in these epochs, with their new number of parkings.
UPDATE outbox_shard AS own
SET parkings = own.parkings + 1
WHERE own.owner = ?1
    AND EXISTS (
        SELECT 1
        FROM json_each(?2) AS given
        WHERE given.value ->> 0 = own.shard AND given.value ->> 1 = own.epoch AND given.value ->> 2 <= own.parkings
    )
RETURNING shard, parkings
