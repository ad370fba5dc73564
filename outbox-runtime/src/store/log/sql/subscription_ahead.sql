-- $1 group, $2 partitions that the transaction has locked, $3 their `ahead`.

-- on postgres
UPDATE outbox_subscription AS own SET ahead = given.ahead
FROM unnest($2::bigint[], $3::text[]) AS given (partition, ahead)
WHERE own.consumer_group = $1 AND own.consumer = '' AND own.partition = given.partition

-- on sqlite
UPDATE outbox_subscription AS own SET ahead = given.value ->> 'ahead'
FROM json_each(?2) AS given
WHERE own.consumer_group = ?1 AND own.consumer = '' AND own.partition = given.value ->> 'partition'

-- on mysql
UPDATE rows_of(?2) AS given
STRAIGHT_JOIN outbox_subscription AS own FORCE INDEX (PRIMARY) ON own.partition = given.partition
    AND own.consumer_group = ?1 AND own.consumer = ''
SET own.ahead = given.ahead
