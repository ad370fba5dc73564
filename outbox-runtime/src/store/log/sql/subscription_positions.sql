-- $1 group. Returns the first four columns of `subscription_lock.sql`.

-- on postgres, sqlite, mysql
SELECT own.partition, own.epoch, own.position, ahead
FROM outbox_subscription AS own
NATURAL LEFT JOIN (SELECT nullif('', '') AS ahead) AS missing
WHERE own.consumer_group = $1 AND own.consumer = '' AND own.state = 'reading'
