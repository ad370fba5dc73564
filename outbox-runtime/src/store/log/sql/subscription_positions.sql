-- $1 group. Returns the first four columns of `subscription_lock.sql`.

-- on postgres, sqlite, mysql
SELECT own.partition, own.epoch, own.position, own.ahead
FROM outbox_subscription AS own
WHERE own.consumer_group = $1 AND own.consumer = '' AND own.state = 'reading'
