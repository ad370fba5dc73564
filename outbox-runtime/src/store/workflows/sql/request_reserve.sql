-- $1 id, $2 fingerprint, $3 operation. Returns a row if it reserves the id.

-- on postgres
-- The advisory lock keeps it from waiting for a transaction that has reserved the id. Its seed differs for each outbox
-- of a database.
INSERT INTO outbox_request (id, fingerprint, operation)
SELECT $1, $2, $3
WHERE pg_try_advisory_xact_lock(uuid_hash_extended($1, pg_typeof(NULL::outbox_request)::oid::bigint))
ON CONFLICT (id) DO NOTHING
RETURNING 1

-- on sqlite
-- The transaction has the write lock, so nothing waits here.
INSERT INTO outbox_request (id, fingerprint, operation) VALUES (?1, ?2, ?3)
ON CONFLICT (id) DO NOTHING
RETURNING 1

-- on mysql
-- The first statement keeps it from waiting for a transaction that has reserved the id.
-- @required @try
SELECT count(*) FROM outbox_request WHERE id = ?1 FOR UPDATE NOWAIT;
-- @required @try
INSERT INTO outbox_request (id, fingerprint, operation) VALUES (?1, ?2, ?3);
SELECT true
