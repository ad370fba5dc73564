-- $1 saga, $2 status, $3 whether only overdue ones, $4 minimum age in milliseconds, $5 only keys above, $6 maximum
-- number. NULL selects all. The keys are from $7 and below $8. With $9, the names of sagas that have few overdue ones,
-- those are found by their deadline. The columns are those of saga_find.sql.

-- on postgres
WITH wanted (status) AS (VALUES ('not_started'), ('running'), ('completed'), ('compensated'))
SELECT
    key, saga, id, status, state_version, state, progress,
    floor(extract(epoch FROM started_at) * 1000)::bigint,
    floor(extract(epoch FROM ended_at) * 1000)::bigint,
    floor(extract(epoch FROM overdue_at) * 1000)::bigint,
    version,
    floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint
FROM inbox_saga
WHERE key = ANY (ARRAY(
    SELECT found.key
    FROM wanted
    CROSS JOIN LATERAL (
        SELECT own.key
        FROM inbox_saga AS own
        WHERE own.status = wanted.status
            AND ($1::text IS NULL OR saga = $1)
            AND ($4::bigint IS NULL OR started_at <= statement_timestamp() - $4 * interval '1 millisecond')
            AND key > $5 AND key >= $7 AND key < $8
            AND (NOT $3 OR overdue_at <= statement_timestamp())
        ORDER BY own.key
        LIMIT $6
    ) AS found
    WHERE ($2::text IS NULL OR wanted.status = $2) AND (NOT $3 OR wanted.status = 'running') AND $9::text[] IS NULL
    UNION ALL
    (
        SELECT key
        FROM (
            SELECT key, started_at FROM inbox_saga
            WHERE status = 'running' AND saga = ANY ($9) AND overdue_at <= statement_timestamp()
            -- Keeps the planner from reading in the order of the keys.
            OFFSET 0
        ) AS overdue
        WHERE key > $5 AND ($2 IS NULL OR $2 = 'running')
            AND ($4 IS NULL OR started_at <= statement_timestamp() - $4 * interval '1 millisecond')
        ORDER BY key
        LIMIT $6
    )
))
ORDER BY key
LIMIT $6

-- on sqlite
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

-- on mysql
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
