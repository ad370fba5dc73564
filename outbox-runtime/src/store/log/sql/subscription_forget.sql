-- $1 a consumer that reads the history, or with $2 also a group. Ends it, unless an instance reads for it.

-- on postgres
DELETE FROM outbox_subscription
WHERE $2 AND consumer_group = $1 AND state = 'joined'
    AND NOT EXISTS (SELECT FROM outbox_subscription WHERE consumer_group = $1 AND active_until > clock_timestamp());

UPDATE outbox_subscription
SET state = 'forgotten', epoch = epoch + 1
WHERE state = 'reading' AND $1 <> '' AND (consumer = $1 OR $2 AND consumer_group = $1)
    AND NOT EXISTS (
        SELECT FROM outbox_subscription
        WHERE state = 'reading' AND (consumer = $1 OR $2 AND consumer_group = $1) AND active_until > clock_timestamp()
    )

-- on sqlite
DELETE FROM outbox_subscription
WHERE ?2 AND consumer_group = ?1 AND state = 'joined'
    AND NOT EXISTS (SELECT 1 FROM outbox_subscription WHERE consumer_group = ?1 AND active_until > CAST(unixepoch('subsec') * 1000 AS INTEGER));

UPDATE outbox_subscription
SET state = 'forgotten', epoch = epoch + 1
WHERE state = 'reading' AND ?1 <> '' AND (consumer = ?1 OR ?2 AND consumer_group = ?1)
    AND NOT EXISTS (
        SELECT 1 FROM outbox_subscription
        WHERE state = 'reading' AND (consumer = ?1 OR ?2 AND consumer_group = ?1) AND active_until > CAST(unixepoch('subsec') * 1000 AS INTEGER)
    )

-- on mysql
SELECT consumer_group, consumer, `partition` FROM outbox_subscription
WHERE ?2 AND consumer_group = ?1 AND state = 'joined'
    AND NOT EXISTS (SELECT 1 FROM outbox_subscription WHERE consumer_group = ?1 AND active_until > utc_timestamp(6));
DELETE own FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_subscription AS own FORCE INDEX (PRIMARY) ON own.consumer_group = found.consumer_group
    AND own.consumer = found.consumer AND own.partition = found.partition;
SELECT consumer_group, consumer, `partition` FROM outbox_subscription
WHERE state = 'reading' AND ?1 <> '' AND (consumer = ?1 OR ?2 AND consumer_group = ?1)
    AND NOT EXISTS (
        SELECT 1 FROM outbox_subscription
        WHERE state = 'reading' AND (consumer = ?1 OR ?2 AND consumer_group = ?1) AND active_until > utc_timestamp(6)
    );
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_subscription AS own FORCE INDEX (PRIMARY) ON own.consumer_group = found.consumer_group
    AND own.consumer = found.consumer AND own.partition = found.partition
SET own.state = 'forgotten', own.epoch = own.epoch + 1
