-- $1 group, $2 consumer or empty. Adds the partitions of a reader, unless it has them.

-- on postgres, sqlite
INSERT INTO outbox_subscription (consumer_group, consumer, partition, position)
SELECT $1, $2, own.shard / 4, CASE WHEN $2 = '' THEN start.position ELSE 0 END
FROM outbox_start AS start
CROSS JOIN outbox_shard AS own
WHERE own.shard % 4 = 0
    AND NOT EXISTS (SELECT FROM outbox_subscription WHERE consumer_group = $1 AND consumer = $2) -- only postgres
    AND NOT EXISTS (SELECT 1 FROM outbox_subscription WHERE consumer_group = ?1 AND consumer = ?2) -- only sqlite
ORDER BY own.shard
ON CONFLICT DO NOTHING

-- on mysql
INSERT INTO outbox_subscription (consumer_group, consumer, `partition`, position)
SELECT ?1, ?2, own.shard DIV 4, CASE WHEN ?2 = '' THEN start.position ELSE 0 END
FROM outbox_start AS start
CROSS JOIN outbox_shard AS own
WHERE own.shard % 4 = 0
    AND NOT EXISTS (SELECT 1 FROM outbox_subscription WHERE consumer_group = ?1 AND consumer = ?2)
ORDER BY own.shard
ON DUPLICATE KEY UPDATE epoch = outbox_subscription.epoch
