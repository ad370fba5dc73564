-- $1 maximum number of dead letters to read, in the order in which they were parked. Returns the milliseconds since the
-- earliest of their last failures, or NULL if there is no dead letter.

-- on postgres, sqlite, mysql
SELECT (extract(epoch FROM clock_timestamp() - min(( -- only postgres
SELECT CAST(unixepoch('subsec') * 1000 AS INTEGER) - min(( -- only sqlite
SELECT timestampdiff(MICROSECOND, min(( -- only mysql
    SELECT attempt.failed_at
    FROM outbox_parked_attempt AS attempt
    WHERE attempt.parked_id = dead.failed_id
    ORDER BY attempt.id DESC
    LIMIT 1
))) * 1000)::bigint -- only postgres
)) -- only sqlite
)), utc_timestamp(6)) DIV 1000 -- only mysql
FROM (
    SELECT lane.failed_id
    FROM outbox_parked_lane AS lane
    WHERE lane.failed_id IS NOT NULL AND lane.waits_for IN ('operator', 'other_release')
    ORDER BY lane.failed_id
    LIMIT $1
) AS dead
