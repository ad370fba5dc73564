-- The key store of outbox-personal-data on MySQL and MariaDB.
--
-- Each statement commits on its own, and can be repeated. Times are in UTC. The collation keeps subjects apart that
-- differ in case or accents; each server has its own name for it.

-- One row for each subject. Rows are never deleted: only a row can say that its subject is erased.
CREATE TABLE IF NOT EXISTS personal_key (
    key_id      VARCHAR(32) NOT NULL UNIQUE,
    -- The primary key, because a duplicate in another index locks a gap, and concurrent creators could deadlock.
    subject     VARCHAR(255) PRIMARY KEY,
    -- The subject's key, encrypted with this master key. Both are NULL after the erasure.
    master_id   VARCHAR(64),
    wrapped_key VARBINARY(255),
    created_at  DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    erased_at   DATETIME(6),
    erased_by   TEXT,
    reason      TEXT,
    CHECK ((wrapped_key IS NULL) = (erased_at IS NOT NULL)),
    CHECK ((wrapped_key IS NULL) = (master_id IS NULL)),
    INDEX personal_key_master (master_id, key_id)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

-- One row, which is also the lock of the store. It comes last, because it marks the migration as complete.
CREATE TABLE IF NOT EXISTS personal_store (
    id              BIGINT PRIMARY KEY CHECK (id = 1),
    -- The last applied migration, and the oldest one that a program must know.
    migration       BIGINT NOT NULL DEFAULT 1,
    compatible_from BIGINT NOT NULL DEFAULT 1,
    -- The current master key, which wraps the keys that are created.
    master_id       VARCHAR(64) NOT NULL
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;
