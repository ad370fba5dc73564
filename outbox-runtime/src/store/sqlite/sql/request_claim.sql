-- ?1 id, ?2 fingerprint, ?3 operation. Returns a row if it claims the id. The transaction has the write lock, so nothing
-- waits here.
INSERT INTO outbox_request (id, fingerprint, operation) VALUES (?1, ?2, ?3)
ON CONFLICT (id) DO NOTHING
RETURNING 1
