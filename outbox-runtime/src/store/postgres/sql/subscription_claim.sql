-- $1 group, $2 consumer or empty, $3 inbox or NULL, $4 seconds for which it is active, $5 locked partitions, $6 their
-- positions.
UPDATE outbox_subscription AS own
SET state = 'reading',
    epoch = own.epoch + 1,
    inbox = coalesce($3, own.inbox),
    active_until = clock_timestamp() + $4 * interval '1 second',
    position = given.position,
    anchor_id = CASE WHEN own.state = 'reading' THEN own.anchor_id END
FROM unnest($5::bigint[], $6::bigint[]) AS given (partition, position)
WHERE own.consumer_group = $1 AND own.consumer = $2 AND own.partition = given.partition
