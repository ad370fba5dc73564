-- on postgres
-- $1 group, $2 consumer or empty, $3 inbox or NULL, $4 seconds for which it is active, $5 locked partitions, $6 their
-- positions.
UPDATE outbox_subscription AS own
SET state = 'reading',
    epoch = own.epoch + 1,
    inbox = coalesce($3, own.inbox),
    active_until = clock_timestamp() + $4 * interval '1 second',
    position = given.position,
    anchor_id = CASE WHEN own.state = 'reading' THEN own.anchor_id END
FROM unnest($5::bigint[], $6::bigint[]) AS given (partition, position)
WHERE own.consumer_group = $1 AND own.consumer = $2 AND own.partition = given.partition

-- on sqlite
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

-- on mysql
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
