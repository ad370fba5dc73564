-- ?1 group, ?2 consumer or empty, ?3 inbox or NULL, ?4 milliseconds for which it is active, ?5 partitions with their
-- positions.
UPDATE outbox_subscription AS own
SET state = 'reading',
    epoch = own.epoch + 1,
    inbox = coalesce(?3, own.inbox),
    active_until = CAST(unixepoch('subsec') * 1000 AS INTEGER) + ?4,
    position = given.value ->> 'position',
    anchor_id = CASE WHEN own.state = 'reading' THEN own.anchor_id END
FROM json_each(?5) AS given
WHERE own.consumer_group = ?1 AND own.consumer = ?2 AND own.partition = given.value ->> 'partition'
