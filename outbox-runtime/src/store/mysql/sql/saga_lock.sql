-- ?1 key. The columns are those of saga_find.sql.
SELECT
    `key`, saga, id, status, state_version, state, progress,
    started_at, ended_at, overdue_at, version, utc_timestamp(6)
FROM inbox_saga
WHERE `key` = ?1
FOR UPDATE
