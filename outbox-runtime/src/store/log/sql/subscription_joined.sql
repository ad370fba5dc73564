-- $1 group, $2 consumer. Returns the number of partitions in which it has caught up.

-- on postgres, sqlite, mysql
SELECT count(*) FROM outbox_subscription WHERE consumer_group = $1 AND consumer = $2 AND state = 'joined'
