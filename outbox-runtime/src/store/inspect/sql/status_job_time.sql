-- $1 the name of a call or NULL, $2 the milliseconds for which its oldest request has been running. Returns the average
-- milliseconds of its last 50 calls that were answered at the first attempt.
--
-- The result is NULL if these say nothing about the waiting jobs: a request has failed since the last answer, or $2 is
-- more than twice the longest of them.
--
-- No index has the calls of one name in the order of time. The newest calls can all have another name, and the highest
-- keys are the newest only if they are message ids. So both are read.

-- on postgres, sqlite, mysql
WITH known AS (
    SELECT * FROM (
        SELECT id, name, state, attempts, first_sent_at, changed_at, last_cause IS NOT NULL AS has_failed FROM inbox_call
        FORCE INDEX (inbox_call_finished) -- only mysql
        WHERE state NOT IN ('running', 'unknown') -- only postgres, sqlite
        ORDER BY changed_at DESC LIMIT 10000
    ) AS by_time
    WHERE name = $1
    UNION
    SELECT * FROM (
        SELECT id, name, state, attempts, first_sent_at, changed_at, last_cause IS NOT NULL AS has_failed FROM inbox_call
        WHERE state IN ('running', 'unknown') -- only postgres, sqlite
        FORCE INDEX (inbox_call_unsettled) WHERE state = 'unknown' -- only mysql
        ORDER BY id DESC LIMIT 10000
    ) AS unsettled
    WHERE name = $1
    UNION
    SELECT * FROM (
        SELECT id, name, state, attempts, first_sent_at, changed_at, last_cause IS NOT NULL AS has_failed FROM inbox_call
        WHERE name = $1 ORDER BY event_type DESC, idempotency_key DESC LIMIT 2000
    ) AS by_key
),
answered AS (
    SELECT
        changed_at,
        (extract(epoch FROM changed_at - first_sent_at) * 1000)::bigint AS millis -- only postgres
        changed_at - first_sent_at AS millis -- only sqlite
        timestampdiff(MICROSECOND, first_sent_at, changed_at) DIV 1000 AS millis -- only mysql
    FROM known WHERE state = 'answered' AND attempts = 1 ORDER BY changed_at DESC LIMIT 50
),
failed AS (SELECT max(changed_at) AS last_at FROM known WHERE state IN ('not_sent', 'unknown') AND has_failed)
SELECT CASE WHEN max(millis) * 2 >= $2 AND coalesce(max(changed_at) > max(failed.last_at), true) THEN
    CAST(avg(millis) AS bigint) -- only postgres, sqlite
    CAST(avg(millis) AS SIGNED) -- only mysql
END
FROM answered CROSS JOIN failed
WHERE $1 IS NOT NULL
