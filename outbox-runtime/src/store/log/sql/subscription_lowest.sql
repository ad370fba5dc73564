-- $1 a group, or NULL for all. Returns each partition with the lowest position of the groups, and of all readers.

-- on postgres, sqlite
SELECT partition, min(position) FILTER (WHERE consumer = ''), min(position)
FROM outbox_subscription
WHERE state = 'reading' AND consumer_group = coalesce($1, consumer_group)
GROUP BY partition

-- on mysql
SELECT `partition`, min(CASE WHEN consumer = '' THEN position END), min(position)
FROM outbox_subscription
WHERE state = 'reading' AND consumer_group = coalesce(?1, consumer_group)
GROUP BY `partition`
