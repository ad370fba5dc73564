-- $1 consumer, $2 id of a message that is the first of its locked lane. Discards it. The next message is then due.

-- on postgres, sqlite
-- Without `|| ''`, a database without statistics reads all parked messages of the consumer.
UPDATE outbox_parked_lane
SET waits_for = 'retry', attempts = 0, failing_since = NULL,
    next_attempt_at = clock_timestamp() -- only postgres
    next_attempt_at = CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
WHERE consumer = $1 AND lane IN (SELECT lane FROM outbox_parked_message WHERE message_id = $2 AND consumer || '' = $1);
UPDATE outbox_parked_message
SET lane = NULL, discarded_at = clock_timestamp() -- only postgres
SET lane = NULL, discarded_at = CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
WHERE message_id = $2 AND consumer || '' = $1 AND lane IS NOT NULL

-- on mysql
SELECT id, lane FROM outbox_parked_message FORCE INDEX (outbox_parked_message_id)
WHERE message_id = ?2 AND consumer = ?1 AND lane IS NOT NULL;
UPDATE outbox_parked_lane FORCE INDEX (PRIMARY)
SET waits_for = 'retry', next_attempt_at = utc_timestamp(6), attempts = 0, failing_since = NULL
WHERE consumer = ?1 AND lane = ?found.lane;
UPDATE outbox_parked_message SET lane = NULL, discarded_at = utc_timestamp(6) WHERE id = ?found.id
