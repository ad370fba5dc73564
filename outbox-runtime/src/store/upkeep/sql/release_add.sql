-- $1 crate, $2 hash, $3 names. Two instances can add the same row, which has no effect.

-- on postgres, sqlite, mysql
INSERT INTO outbox_release (crate_name, hash, declared, started_at)
VALUES ($1, $2, $3, clock_timestamp()) -- only postgres
VALUES (?1, ?2, ?3, CAST(unixepoch('subsec') * 1000 AS INTEGER)) -- only sqlite
VALUES (?1, ?2, ?3, utc_timestamp(6)) -- only mysql
