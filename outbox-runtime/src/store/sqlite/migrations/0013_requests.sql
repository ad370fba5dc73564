-- Lets `begin_once` answer a repeated request. Other programs work without this migration.

-- `id` is a hash of the operation, the caller and the idempotency key, and `fingerprint` one of these and the body.
-- `answer` is JSON. It is empty until the commit's statement.
CREATE TABLE outbox_request (
    id          BLOB    NOT NULL PRIMARY KEY,
    fingerprint BLOB    NOT NULL,
    operation   TEXT    NOT NULL,
    answer      TEXT    NOT NULL DEFAULT '',
    claimed_at  INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);

CREATE INDEX outbox_request_claimed_at ON outbox_request (claimed_at);

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (13, 'requests', 1);
