-- $1 maximum of each count. Returns the name of each saga with running instances, their number, and the overdue ones.

-- on postgres, sqlite
WITH RECURSIVE known (name) AS (
    SELECT min(saga) FROM inbox_saga WHERE status = 'running'
    UNION ALL
    SELECT (SELECT min(saga) FROM inbox_saga WHERE status = 'running' AND saga > known.name)
    FROM known
    WHERE known.name IS NOT NULL
)
SELECT
    known.name,
    (
        SELECT count(*)
        FROM (
            SELECT 1 FROM inbox_saga WHERE status = 'running' AND saga = known.name ORDER BY overdue_at LIMIT $1
        ) AS running
    ),
    (
        SELECT count(*)
        FROM (
            SELECT 1 FROM inbox_saga
            WHERE status = 'running' AND saga = known.name AND overdue_at <= statement_timestamp() -- only postgres
            WHERE status = 'running' AND saga = known.name AND overdue_at <= CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
            ORDER BY overdue_at
            LIMIT $1
        ) AS overdue
    )
FROM known
WHERE known.name IS NOT NULL

-- on mysql
SELECT saga FROM inbox_saga WHERE status = 'running' GROUP BY status, saga ORDER BY saga;
-- @each
SELECT
    ?found.saga,
    (SELECT count(*) FROM (SELECT 1 FROM inbox_saga WHERE status = 'running'
        AND saga = ?found.saga LIMIT ?1) AS running),
    (SELECT count(*) FROM (SELECT 1 FROM inbox_saga WHERE status = 'running' AND saga = ?found.saga
        AND overdue_at <= utc_timestamp(6) LIMIT ?1) AS overdue)
