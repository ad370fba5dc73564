-- ?1 consumer, ?2 idempotency key, ?3 token. The first statement keeps it from waiting for another attempt.
-- @required
SELECT 1 FROM inbox_message WHERE consumer = ?1 AND idempotency_key = ?2 AND token = ?3;
DELETE FROM inbox_message WHERE consumer = ?1 AND idempotency_key = ?2 AND token = ?3
