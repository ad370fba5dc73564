-- $1 key. Returns the saga and the current time.

-- on postgres
-- Times are Unix milliseconds.
SELECT
    key, saga, id, status, state_version, state, progress,
    floor(extract(epoch FROM started_at) * 1000)::bigint,
    floor(extract(epoch FROM ended_at) * 1000)::bigint,
    floor(extract(epoch FROM overdue_at) * 1000)::bigint,
    version,
    floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint
FROM inbox_saga
WHERE key = $1

-- on sqlite
-- Times are Unix milliseconds.
SELECT
    key, saga, id, status, state_version, state, progress,
    started_at, ended_at, overdue_at, version, CAST(unixepoch('subsec') * 1000 AS INTEGER)
FROM inbox_saga
WHERE key = ?1

-- on mysql
SELECT
    `key`, saga, id, status, state_version, state, progress,
    started_at, ended_at, overdue_at, version, utc_timestamp(6)
FROM inbox_saga
WHERE `key` = ?1
