-- $1 consumer, $2 message id, $3 how long retention keeps the job's key. Adds the cancellation, so that a second one waits.
-- Returns NULL, or whether the job had begun if another transaction has cancelled it.

-- on postgres
-- A wait for these tables, as while an index is built, must not look like a wait for a running handler.
LOCK TABLE outbox_parked_lane, inbox_message IN ROW EXCLUSIVE MODE;
INSERT INTO inbox_cancellation (consumer, message_id, keep_until)
VALUES ($1, $2, statement_timestamp() + $3 * interval '1 second')
ON CONFLICT (message_id, consumer) DO UPDATE SET has_begun = inbox_cancellation.has_begun
RETURNING has_begun

-- on sqlite
INSERT INTO inbox_cancellation (consumer, message_id, cancelled_at, keep_until)
VALUES (?1, ?2, CAST(unixepoch('subsec') * 1000 AS INTEGER), CAST(unixepoch('subsec') * 1000 AS INTEGER) + ?3)
ON CONFLICT (message_id, consumer) DO UPDATE SET has_begun = has_begun
RETURNING has_begun

-- on mysql
INSERT INTO inbox_cancellation (consumer, message_id, keep_until)
VALUES (?1, ?2, utc_timestamp(6) + INTERVAL ?3 * 1000 MICROSECOND)
ON DUPLICATE KEY UPDATE has_begun = has_begun;
SELECT has_begun FROM inbox_cancellation FORCE INDEX (PRIMARY) WHERE message_id = ?2 AND consumer = ?1 FOR UPDATE
