-- $1 group, $2 consumer, $3 partition, $4 the epoch of the group, $5 that of the consumer, $6 its position. Ends the
-- consumer's history. The group continues where that ends. It must change both rows, or be rolled back.

-- on postgres
UPDATE outbox_subscription
SET position = least(position, $6), epoch = epoch + 1, state = CASE consumer WHEN '' THEN state ELSE 'joined' END
WHERE consumer_group = $1 AND partition = $3 AND (consumer = '' AND epoch = $4 OR consumer = $2 AND epoch = $5)

-- on sqlite
UPDATE outbox_subscription
SET position = min(position, ?6), epoch = epoch + 1, state = CASE consumer WHEN '' THEN state ELSE 'joined' END
WHERE consumer_group = ?1 AND partition = ?3 AND (consumer = '' AND epoch = ?4 OR consumer = ?2 AND epoch = ?5)

-- on mysql
UPDATE outbox_subscription
SET position = least(position, ?6), epoch = epoch + 1, state = CASE consumer WHEN '' THEN state ELSE 'joined' END
WHERE consumer_group = ?1 AND `partition` = ?3 AND (consumer = '' AND epoch = ?4 OR consumer = ?2 AND epoch = ?5)
