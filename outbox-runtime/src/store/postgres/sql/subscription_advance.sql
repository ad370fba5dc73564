-- $1 group, $2 consumer or empty, $3 to $6 the anchor, $7 when the server of the claim started, $8 partitions, $9 epochs,
-- $10 the stored positions, $11 the new ones, $12 seconds for which each is active. Returns the partitions that were
-- stored. After a restart or a failover it stores nothing, because the server may lack commits of handlers.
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
