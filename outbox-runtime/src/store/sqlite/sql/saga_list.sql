-- ?1 saga, ?2 status, ?3 whether only overdue ones, ?4 minimum age in milliseconds, ?5 only keys above, ?6 maximum
-- number. NULL selects all. The keys are from ?7 and below ?8. With ?9, the names of sagas that have few overdue ones,
-- those are found by their deadline. The columns are those of saga_find.sql.
WITH wanted (status) AS (VALUES ('not_started'), ('running'), ('completed'), ('compensated'))
SELECT
    key, saga, id, status, state_version, state, progress,
    started_at, ended_at, overdue_at, version, CAST(unixepoch('subsec') * 1000 AS INTEGER)
FROM inbox_saga
WHERE key IN (
    SELECT found.key
    FROM wanted
    JOIN inbox_saga AS found ON found.key IN (
        SELECT own.key
        FROM inbox_saga AS own
        WHERE own.status = wanted.status
            AND (?1 IS NULL OR saga = ?1)
            AND (?4 IS NULL OR started_at <= CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?4)
            AND key >= max(?5, ?7) AND key <> ?5 AND key < ?8
            AND (NOT ?3 OR overdue_at <= CAST(unixepoch('subsec') * 1000 AS INTEGER))
        ORDER BY own.key
        LIMIT ?6
    )
    WHERE (?2 IS NULL OR wanted.status = ?2) AND (NOT ?3 OR wanted.status = 'running') AND ?9 IS NULL
    UNION ALL
    SELECT key FROM inbox_saga INDEXED BY inbox_saga_running
    WHERE status = 'running' AND saga IN (SELECT value FROM json_each(?9))
        AND overdue_at <= CAST(unixepoch('subsec') * 1000 AS INTEGER)
        AND key > ?5 AND (?2 IS NULL OR ?2 = 'running')
        AND (?4 IS NULL OR started_at <= CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?4)
)
ORDER BY key
LIMIT ?6
