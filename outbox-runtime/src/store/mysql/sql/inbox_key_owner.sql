-- ?1 consumer, ?2 idempotency keys. Returns the messages that were handled under them.
SELECT idempotency_key, message_id, event_type FROM inbox_message
WHERE consumer = ?1 AND idempotency_key IN (?2)
