-- Returns the partitions that were stored.

-- on postgres
-- $1 group, $2 consumer or empty, $3 to $6 the anchor, $7 when the server of the takeover started, $8 partitions, $9
-- epochs, $10 the stored positions, $11 the new ones, $12 seconds for which each is active. After a restart or a
-- failover it stores nothing, because the server may lack commits of handlers.
UPDATE outbox_subscription AS own
SET position = greatest(own.position, mine.position),
    anchor_id = CASE WHEN mine.position > own.position THEN $5 ELSE own.anchor_id END,
    anchor_message_id = CASE WHEN mine.position > own.position THEN $6 ELSE own.anchor_message_id END,
    active_until = clock_timestamp() + mine.active_for * interval '1 second'
FROM (
    SELECT given.*
    FROM unnest($8::bigint[], $9::bigint[], $10::bigint[], $11::bigint[], $12::float8[])
        AS given (partition, epoch, stored, position, active_for)
    JOIN outbox_subscription AS mine
        ON mine.consumer_group = $1 AND mine.consumer = $2 AND mine.partition = given.partition
    WHERE mine.epoch = given.epoch
        AND mine.position >= given.stored
        AND extract(epoch FROM pg_postmaster_start_time())::text = $7
        AND (SELECT outbox_require_log($3::text::regclass, $4, $5, $6))
    ORDER BY mine.partition
    FOR UPDATE OF mine
) AS mine
WHERE own.consumer_group = $1 AND own.consumer = $2 AND own.partition = mine.partition
RETURNING own.partition

-- on sqlite
-- ?1 group, ?2 consumer or empty, ?3 to ?6 the anchor, ?8 partitions, each with its epoch, its stored and its new
-- position, and the milliseconds for which it is active.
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

-- on mysql
-- ?1 group, ?2 consumer or empty, ?3 to ?6 the anchor, ?7 when the server of the takeover started, ?8 partitions, each
-- with its epoch, its stored and its new position, and the milliseconds for which it is active. After a restart or a
-- failover it stores nothing, because the server may lack commits of handlers.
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
