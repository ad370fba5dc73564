-- ?1 consumer, ?2 idempotency key, ?3 message id. Returns whether the message was handled, and whether it is parked.
SELECT
    EXISTS (SELECT 1 FROM inbox_message WHERE consumer = ?1 AND idempotency_key = ?2),
    EXISTS (SELECT 1 FROM outbox_parked_message FORCE INDEX (outbox_parked_message_id) WHERE message_id = ?3
        AND consumer = ?1 AND lane IS NOT NULL)
