-- ?1 instance, ?2 [[shard, epoch, position, the number of parkings that the instance knows of], ...], ?3 and ?4 the id
-- and the message id of the anchor.
UPDATE outbox_shard AS own
SET position = max(own.position, moved.position),
    anchor_position = moved.position,
    anchor_id = ?3,
    anchor_message_id = ?4,
    -- It never falls, because a lower row is the sign of reused ids.
    lowest_id = max(
        CASE WHEN own.anchor_position = own.position THEN own.lowest_id ELSE 0 END,
        min(coalesce((SELECT min(id) FROM outbox_message), moved.position + 1), moved.position + 1)
    ),
    anchored_at = CAST(unixepoch('subsec') * 1000 AS INTEGER)
FROM (
    SELECT value ->> 0 AS shard, value ->> 1 AS epoch, value ->> 2 AS position, value ->> 3 AS parkings
    FROM json_each(?2)
) AS moved
WHERE own.shard = moved.shard AND own.epoch = moved.epoch AND own.owner = ?1 AND own.parkings >= moved.parkings
RETURNING shard
