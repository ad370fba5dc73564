-- $1 group, $2 consumer or empty, $3 partitions. Locks and returns them: the number, epoch, position and `ahead`, the
-- state and inbox, the relay's position, and whether retention has passed a position that was stored.

-- on postgres, sqlite
SELECT
    own.partition,
    own.epoch,
    own.position,
    own.ahead,
    own.state,
    own.inbox,
    (SELECT min(position) FROM outbox_shard WHERE shard / 4 = own.partition),
    own.anchor_id IS NOT NULL
        AND own.position < (SELECT min(position) FROM outbox_shard)
        AND NOT EXISTS (SELECT 1 FROM outbox_message WHERE id <= own.position + 1)
FROM outbox_subscription AS own
WHERE own.consumer_group = $1 AND own.consumer = $2 AND own.partition = ANY ($3) -- only postgres
WHERE own.consumer_group = ?1 AND own.consumer = ?2 AND own.partition IN (SELECT value FROM json_each(?3)) -- only sqlite
ORDER BY own.partition
FOR UPDATE OF own -- only postgres

-- on mysql
SELECT
    own.partition,
    own.epoch,
    own.position,
    own.ahead,
    own.state,
    own.inbox,
    (SELECT min(position) FROM outbox_shard WHERE shard DIV 4 = own.partition),
    own.anchor_id IS NOT NULL
        AND own.position < (SELECT min(position) FROM outbox_shard)
        AND coalesce((SELECT min(id) FROM outbox_message) > own.position + 1, true)
FROM outbox_subscription AS own
WHERE own.consumer_group = ?1 AND own.consumer = ?2 AND own.partition IN (?3)
ORDER BY own.partition
FOR UPDATE
