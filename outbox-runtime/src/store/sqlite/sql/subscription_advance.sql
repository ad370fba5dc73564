-- ?1 group, ?2 consumer or empty, ?3 to ?6 the anchor, ?8 partitions, each with its epoch, its stored and its new
-- position, and the milliseconds for which it is active. Returns the partitions that were stored.
UPDATE outbox_subscription AS own
SET position = max(own.position, given.value ->> 'position'),
    anchor_id = iif(given.value ->> 'position' > own.position, ?5, own.anchor_id),
    anchor_message_id = iif(given.value ->> 'position' > own.position, ?6, own.anchor_message_id),
    active_until = CAST(unixepoch('subsec') * 1000 AS INTEGER) + (given.value ->> 'active_for')
FROM json_each(?8) AS given
WHERE own.consumer_group = ?1 AND own.consumer = ?2 AND own.partition = given.value ->> 'partition'
    AND own.epoch = given.value ->> 'epoch'
    AND own.position >= given.value ->> 'stored'
    AND coalesce((
        SELECT id = ?5 AND coalesce(CAST(message_id AS BLOB) = ?6, true)
        FROM outbox_message WHERE id <= ?4 ORDER BY id DESC LIMIT 1
    ), ?5 = 0)
RETURNING partition
