-- $1 consumer, $2 message id. Returns its id among the parked messages.

-- on postgres, sqlite, mysql
SELECT id FROM outbox_parked_message WHERE message_id = $2 AND consumer = $1 AND lane IS NOT NULL
