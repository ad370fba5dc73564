-- $1 consumer, $2 queue key, $3 maximum number. Returns the first due lanes of the key, and whether each is untried.

-- on postgres, sqlite, mysql
SELECT lane, attempts = 0 FROM outbox_parked_lane
FORCE INDEX (queue_order) -- only mysql
WHERE consumer = $1 AND queue_key = $2 AND queue_key <> ''
    AND next_attempt_at <= statement_timestamp() -- only postgres
    AND next_attempt_at <= CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
    AND next_attempt_at <= utc_timestamp(6) -- only mysql
ORDER BY queue_rank, next_attempt_at LIMIT $3
