-- $1 consumer, $2 idempotency key, $3 message id, $4 the run that has republished it. Returns whether the message was
-- handled, and whether it is parked, cancelled or discarded.

-- not on postgres

-- on sqlite
-- Without `|| ''`, a database without statistics reads all parked messages of the consumer.
SELECT
    EXISTS (SELECT 1 FROM inbox_message WHERE consumer = ?1 AND idempotency_key = ?2),
    EXISTS (SELECT 1 FROM outbox_parked_message WHERE message_id = ?3 AND consumer || '' = ?1 AND lane IS NOT NULL)
        OR EXISTS (SELECT 1 FROM inbox_cancellation WHERE message_id = ?3 AND consumer = ?1)
        OR EXISTS (
            SELECT 1 FROM outbox_parked_message
            WHERE message_id = ?3 AND lane IS NULL AND consumer || '' IN (?1, '', '@relay')
                AND (?4 IS NULL OR instr(headers, ?4) > 0)
        )

-- on mysql
-- The row that nobody sees is a lock, so that a message is parked once. A unique index would also lock its neighbours.
INSERT INTO inbox_attempt (consumer, message_id) VALUES (concat('@park:', ?1), ?3)
ON DUPLICATE KEY UPDATE runs_alone = runs_alone;
DELETE FROM inbox_attempt WHERE consumer = concat('@park:', ?1) AND message_id = ?3;
SELECT
    EXISTS (SELECT 1 FROM inbox_message WHERE consumer = ?1 AND idempotency_key = ?2),
    EXISTS (SELECT 1 FROM outbox_parked_message FORCE INDEX (outbox_parked_message_id) WHERE message_id = ?3
        AND consumer = ?1 AND lane IS NOT NULL)
        OR EXISTS (SELECT 1 FROM inbox_cancellation WHERE message_id = ?3 AND consumer = ?1)
        OR EXISTS (
            SELECT 1 FROM outbox_parked_message FORCE INDEX (outbox_parked_message_id)
            WHERE message_id = ?3 AND lane IS NULL AND consumer IN (?1, '', '@relay')
                AND (?4 IS NULL OR instr(headers, ?4) > 0)
        )
