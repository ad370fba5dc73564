-- The key store of outbox-personal-data on PostgreSQL.

-- One row.
CREATE TABLE personal_store (
    id              bigint PRIMARY KEY CHECK (id = 1),
    -- The last applied migration, and the oldest one that a program must know.
    migration       bigint NOT NULL DEFAULT 1,
    compatible_from bigint NOT NULL DEFAULT 1,
    -- The current master key, which wraps the keys that are created.
    master_id       text COLLATE "C" NOT NULL
);

-- One row for each subject. Rows are never deleted: only a row can say that its subject is erased.
CREATE TABLE personal_key (
    key_id      text COLLATE "C" PRIMARY KEY,
    subject     text COLLATE "C" NOT NULL UNIQUE,
    -- The subject's key, encrypted with this master key. Both are NULL after the erasure.
    master_id   text COLLATE "C",
    wrapped_key bytea,
    created_at  timestamptz NOT NULL DEFAULT clock_timestamp(),
    erased_at   timestamptz,
    erased_by   text,
    reason      text,
    CHECK ((wrapped_key IS NULL) = (erased_at IS NOT NULL)),
    CHECK ((wrapped_key IS NULL) = (master_id IS NULL))
);

CREATE INDEX personal_key_master ON personal_key (master_id, key_id);

-- Otherwise, ANALYZE copies some wrapped keys to `pg_statistic`, where an erasure does not remove them.
ALTER TABLE personal_key ALTER COLUMN wrapped_key SET STATISTICS 0;
