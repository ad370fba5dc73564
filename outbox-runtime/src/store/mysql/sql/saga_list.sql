-- ?1 saga, ?2 status, ?3 whether only overdue ones, ?4 minimum age in milliseconds, ?5 only keys above, ?6 maximum
-- number. NULL selects all. The keys are from ?7 and below ?8. With ?9, the names of sagas that have few overdue ones,
-- those are found by their deadline. The columns are those of saga_find.sql.
SELECT
    `key`, saga, id, status, state_version, state, progress,
    started_at, ended_at, overdue_at, version, utc_timestamp(6)
FROM inbox_saga
WHERE `key` > ?5 AND `key` >= ?7 AND `key` < ?8
    AND (?1 IS NULL OR saga = ?1) AND (?2 IS NULL OR status = ?2) AND (?9 IS NULL OR saga IN (?9))
    AND (NOT ?3 OR status = 'running' AND overdue_at <= utc_timestamp(6))
    AND (?4 IS NULL OR started_at <= utc_timestamp(6) - INTERVAL ?4 * 1000 MICROSECOND)
ORDER BY `key`
LIMIT ?6
