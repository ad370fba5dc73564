-- ?1 group, ?2 consumer or empty, ?3 inbox or NULL, ?4 milliseconds for which it is active, ?5 partitions with their
-- positions.
UPDATE rows_of(?5) AS given
STRAIGHT_JOIN outbox_subscription AS own FORCE INDEX (PRIMARY) ON own.partition = given.partition
    AND own.consumer_group = ?1 AND own.consumer = ?2
SET own.anchor_id = NULL
WHERE own.state <> 'reading';
UPDATE rows_of(?5) AS given
STRAIGHT_JOIN outbox_subscription AS own FORCE INDEX (PRIMARY) ON own.partition = given.partition
    AND own.consumer_group = ?1 AND own.consumer = ?2
SET own.state = 'reading', own.epoch = own.epoch + 1, own.inbox = coalesce(?3, own.inbox),
    own.position = given.position,
    own.active_until = utc_timestamp(6) + INTERVAL ?4 * 1000 MICROSECOND
