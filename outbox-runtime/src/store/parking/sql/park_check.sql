-- $1 consumer, $2 idempotency key, $3 message id. Returns whether the message was handled, and whether it is parked.

-- not on postgres

-- on sqlite
SELECT
    EXISTS (SELECT 1 FROM inbox_message WHERE consumer = ?1 AND idempotency_key = ?2),
    EXISTS (SELECT 1 FROM outbox_parked_message WHERE message_id = ?3 AND consumer = ?1 AND lane IS NOT NULL)

-- on mysql
-- The row that nobody sees is a lock, so that a message is parked once. A unique index would also lock its neighbours.
INSERT INTO inbox_attempt (consumer, message_id) VALUES (concat('@park:', ?1), ?3)
ON DUPLICATE KEY UPDATE runs_alone = runs_alone;
DELETE FROM inbox_attempt WHERE consumer = concat('@park:', ?1) AND message_id = ?3;
SELECT
    EXISTS (SELECT 1 FROM inbox_message WHERE consumer = ?1 AND idempotency_key = ?2),
    EXISTS (SELECT 1 FROM outbox_parked_message FORCE INDEX (outbox_parked_message_id) WHERE message_id = ?3
        AND consumer = ?1 AND lane IS NOT NULL)
