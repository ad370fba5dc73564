-- ?1 key. The columns are those of saga_find.sql. The write transaction is the lock.
SELECT
    key, saga, id, status, state_version, state, progress,
    started_at, ended_at, overdue_at, version, CAST(unixepoch('subsec') * 1000 AS INTEGER)
FROM inbox_saga
WHERE key = ?1
