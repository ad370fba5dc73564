-- ?1 id, ?2 fingerprint, ?3 operation. Returns a row if it claims the id. The first statement keeps it from waiting for
-- a transaction that has claimed the id.
-- @required @try
SELECT count(*) FROM outbox_request WHERE id = ?1 FOR UPDATE NOWAIT;
-- @required @try
INSERT INTO outbox_request (id, fingerprint, operation) VALUES (?1, ?2, ?3);
SELECT true
