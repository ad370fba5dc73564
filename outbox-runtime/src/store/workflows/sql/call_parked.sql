-- $1 consumer, $2 message id. Returns its id among the parked messages.

-- on postgres, sqlite, mysql
-- Without `|| ''`, a database without statistics reads all parked messages of the consumer.
SELECT id FROM outbox_parked_message
WHERE message_id = $2 AND consumer || '' = $1 AND lane IS NOT NULL -- only postgres, sqlite
FORCE INDEX (outbox_parked_message_id) WHERE message_id = $2 AND consumer = $1 AND lane IS NOT NULL -- only mysql
