-- ?1 key, ?2 saga, ?3 id. Returns the new or the existing row, with the columns of saga_find.sql.
-- MySQL computes `idle_since` before the default of `started_at`.
INSERT INTO inbox_saga (`key`, saga, id, started_at) VALUES (?1, ?2, ?3, utc_timestamp(6))
ON DUPLICATE KEY UPDATE version = version;
SELECT
    `key`, saga, id, status, state_version, state, progress,
    started_at, ended_at, overdue_at, version, utc_timestamp(6)
FROM inbox_saga
WHERE `key` = ?1
