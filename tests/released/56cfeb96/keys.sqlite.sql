-- The key store of sqlite.sql, which needs its own file: two keys, and one erased subject.
-- Restore: sqlite3 copy.db.keys < this file
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE personal_store (
    id              INTEGER PRIMARY KEY CHECK (id = 1),
    -- The last applied migration, and the oldest one that a program must know.
    migration       INTEGER NOT NULL DEFAULT 1,
    compatible_from INTEGER NOT NULL DEFAULT 1,
    -- The current master key, which wraps the keys that are created.
    master_id       TEXT NOT NULL
) STRICT;
INSERT INTO personal_store VALUES(1,1,1,'0ee404906a25b196');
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
INSERT INTO personal_key VALUES('c708fd15de27c25855f83bae5c9bcc28','ada','0ee404906a25b196',X'4db630858ec0d3549d2e0eff025d794f7dc6ace6a8cf9d517327b290e90d68d81e462d97ce55c6c2d6a7b54e56a28113b6015442686ecb37081f519234dac8f76d4f98c0ae0fe553',1798788806200,NULL,NULL,NULL);
INSERT INTO personal_key VALUES('0ea9e0894ea1df116aa43295d056e69b','bob',NULL,NULL,1798788806349,1798788813846,'eve','he asked for it');
INSERT INTO personal_key VALUES('8d83f59aeeb24d79fdfa637fae1eef91','cyd','0ee404906a25b196',X'9f1f681b3ef26c23bfc8fb9e92a73406e9d732cdc893df36aceb611eef447975f1fa37632531d1d0d628d0d305999c435288da2bfa702767c5ba6cc2ca97376f58963f0159a4cb55',1798788813939,NULL,NULL,NULL);
CREATE INDEX personal_key_master ON personal_key (master_id, key_id);
COMMIT;
