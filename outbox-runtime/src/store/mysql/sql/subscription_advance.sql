-- ?1 group, ?2 consumer or empty, ?3 to ?6 the anchor, ?7 when the server of the claim started, ?8 partitions, each
-- with its epoch, its stored and its new position, and the milliseconds for which it is active. Returns the partitions
-- that were stored. After a restart or a failover it stores nothing, because the server may lack commits of handlers.
-- @primary
SELECT given.partition, given.epoch, given.stored, given.position, given.active_for FROM rows_of(?8) AS given
WHERE concat(uuid_short() >> 24) = ?7 AND coalesce((
    SELECT id = ?5 AND coalesce(message_id = ?6, true) FROM outbox_message WHERE id <= ?4 ORDER BY id DESC LIMIT 1
), ?5 = 0, true)
ORDER BY 1;
-- @result
SELECT own.partition, found.position, found.position > own.position AS moves, found.active_for
FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_subscription AS own FORCE INDEX (PRIMARY) ON own.partition = found.partition
    AND own.consumer_group = ?1 AND own.consumer = ?2
WHERE own.epoch = found.epoch AND own.position >= found.stored
FOR UPDATE /*!80000 OF own */;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_subscription AS own FORCE INDEX (PRIMARY) ON own.partition = found.partition
    AND own.consumer_group = ?1 AND own.consumer = ?2
SET own.position = greatest(own.position, found.position), own.anchor_id = if(found.moves, ?5, own.anchor_id),
    own.anchor_message_id = if(found.moves, ?6, own.anchor_message_id),
    own.active_until = utc_timestamp(6) + INTERVAL found.active_for * 1000 MICROSECOND
