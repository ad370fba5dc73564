-- $1 consumer, $2 lane, $3 queue key, $4 rank. Lets the lane take turns with this key, also if it has waited for this
-- program.

-- on postgres, sqlite, mysql
UPDATE outbox_parked_lane
FORCE INDEX (PRIMARY) -- only mysql
SET queue_key = $3, queue_rank = $4, waits_for = 'retry', failed_release = NULL,
    next_attempt_at = coalesce(next_attempt_at, clock_timestamp()) -- only postgres
    next_attempt_at = coalesce(next_attempt_at, CAST(unixepoch('subsec') * 1000 AS INTEGER)) -- only sqlite
    next_attempt_at = coalesce(next_attempt_at, utc_timestamp(6)) -- only mysql
WHERE consumer = $1 AND lane = $2 AND waits_for <> 'operator'
