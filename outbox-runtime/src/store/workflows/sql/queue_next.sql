-- $1 consumer. Returns the milliseconds until its next lane becomes due, if one is not due yet.

-- on postgres, sqlite, mysql
SELECT ceil(extract(epoch FROM next_attempt_at - statement_timestamp()) * 1000)::bigint -- only postgres
SELECT next_attempt_at - CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
SELECT timestampdiff(MICROSECOND, utc_timestamp(6), next_attempt_at) DIV 1000 + 1 -- only mysql
FROM outbox_parked_lane
FORCE INDEX (outbox_parked_lane_due) -- only mysql
WHERE consumer = $1 AND waits_for = 'retry'
    AND next_attempt_at > statement_timestamp() -- only postgres
    AND next_attempt_at > CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
    AND next_attempt_at > utc_timestamp(6) -- only mysql
ORDER BY next_attempt_at LIMIT 1
