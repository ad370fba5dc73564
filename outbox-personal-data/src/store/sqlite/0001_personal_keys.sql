-- The key store of outbox-personal-data on SQLite. Times are milliseconds since 1970.

-- One row.
CREATE TABLE personal_store (
    id              INTEGER PRIMARY KEY CHECK (id = 1),
    -- The last applied migration, and the oldest one that a program must know.
    migration       INTEGER NOT NULL DEFAULT 1,
    compatible_from INTEGER NOT NULL DEFAULT 1,
    -- The current master key, which wraps the keys that are created.
    master_id       TEXT NOT NULL
) STRICT;

-- One row for each subject. Rows are never deleted: only a row can say that its subject is erased.
CREATE TABLE personal_key (
    key_id      TEXT PRIMARY KEY,
    subject     TEXT NOT NULL UNIQUE,
    -- The subject's key, encrypted with this master key. Both are NULL after the erasure.
    master_id   TEXT,
    wrapped_key BLOB,
    created_at  INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    erased_at   INTEGER,
    erased_by   TEXT,
    reason      TEXT,
    CHECK ((wrapped_key IS NULL) = (erased_at IS NOT NULL)),
    CHECK ((wrapped_key IS NULL) = (master_id IS NULL))
) STRICT;

CREATE INDEX personal_key_master ON personal_key (master_id, key_id);
