-- ?1 maximum of each count. Returns the name of each saga with running instances, their number, and the overdue ones.
SELECT saga FROM inbox_saga WHERE status = 'running' GROUP BY status, saga ORDER BY saga;
-- @each
SELECT
    ?found.saga,
    (SELECT count(*) FROM (SELECT 1 FROM inbox_saga WHERE status = 'running'
        AND saga = ?found.saga LIMIT ?1) AS running),
    (SELECT count(*) FROM (SELECT 1 FROM inbox_saga WHERE status = 'running' AND saga = ?found.saga
        AND overdue_at <= utc_timestamp(6) LIMIT ?1) AS overdue)
