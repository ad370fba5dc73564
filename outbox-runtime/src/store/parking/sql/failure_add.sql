-- $1 consumer, $2 id of a message that is parked for it, $3 failure event, $4 whether it is final, $5 whether its call may
-- be repeated. The event of an earlier failure stays.

-- on postgres, sqlite
-- Without `|| ''`, a database without statistics reads all parked messages of the consumer.
INSERT INTO inbox_failure AS own (parked_id, event_type, is_final, may_repeat)
SELECT id, $3, $4, $5 FROM outbox_parked_message WHERE message_id = $2 AND consumer || '' = $1 AND lane IS NOT NULL
ON CONFLICT (parked_id) DO UPDATE SET event_type = coalesce($3, own.event_type), is_final = $4, may_repeat = $5

-- on mysql
SELECT id FROM outbox_parked_message FORCE INDEX (outbox_parked_message_id)
WHERE message_id = ?2 AND consumer = ?1 AND lane IS NOT NULL;
INSERT INTO inbox_failure (parked_id, event_type, is_final, may_repeat) VALUES (?found.id, ?3, ?4, ?5)
ON DUPLICATE KEY UPDATE event_type = coalesce(?3, event_type), is_final = ?4, may_repeat = ?5
