-- ?1 instance, ?2 shards in ascending order, each with its epoch, its position and the number of parkings that the
-- instance knows of, ?3 and ?4 the id and the message id of the anchor. Returns the shards that the instance owns.
-- @result
SELECT own.shard, given.position, given.position > own.position AS moves, greatest(
    -- It never falls, because a lower row is the sign of reused ids.
    if(own.anchor_position = own.position, own.lowest_id, 0),
    least(coalesce((SELECT min(id) FROM outbox_message), given.position + 1), given.position + 1)
) AS lowest_id
FROM rows_of(?2) AS given
STRAIGHT_JOIN outbox_shard AS own FORCE INDEX (PRIMARY) ON own.shard = given.shard
WHERE own.owner = ?1 AND own.epoch = given.epoch AND own.parkings >= given.parkings
FOR UPDATE /*!80000 OF own */;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_shard AS own FORCE INDEX (PRIMARY) ON own.shard = found.shard
SET own.position = found.position, own.anchor_position = found.position, own.anchor_id = ?3,
    own.anchor_message_id = ?4, own.lowest_id = found.lowest_id, own.anchored_at = utc_timestamp(6)
WHERE found.moves
