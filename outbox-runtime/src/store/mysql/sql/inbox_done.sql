-- ?1 consumer, ?2 idempotency key. Returns whether the message was handled, and that later statements of this
-- transaction miss no commit: it has the level READ COMMITTED.
SELECT EXISTS (SELECT 1 FROM inbox_message WHERE consumer = ?1 AND idempotency_key = ?2), true
