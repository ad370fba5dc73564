-- $1 key, $2 saga, $3 id. Returns the new or the existing row, with the columns of saga_find.sql.

-- on postgres
INSERT INTO inbox_saga AS own (key, saga, id)
VALUES ($1, $2, $3)
ON CONFLICT (key) DO UPDATE SET version = own.version
RETURNING
    key, saga, id, status, state_version, state, progress,
    floor(extract(epoch FROM started_at) * 1000)::bigint,
    floor(extract(epoch FROM ended_at) * 1000)::bigint,
    floor(extract(epoch FROM overdue_at) * 1000)::bigint,
    version,
    floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint

-- on sqlite
INSERT INTO inbox_saga AS own (key, saga, id)
VALUES (?1, ?2, ?3)
ON CONFLICT (key) DO UPDATE SET version = own.version
RETURNING
    key, saga, id, status, state_version, state, progress,
    started_at, ended_at, overdue_at, version, CAST(unixepoch('subsec') * 1000 AS INTEGER)

-- on mysql
-- MySQL computes `idle_since` before the default of `started_at`.
INSERT INTO inbox_saga (`key`, saga, id, started_at) VALUES (?1, ?2, ?3, utc_timestamp(6))
ON DUPLICATE KEY UPDATE version = version;
SELECT
    `key`, saga, id, status, state_version, state, progress,
    started_at, ended_at, overdue_at, version, utc_timestamp(6)
FROM inbox_saga
WHERE `key` = ?1
