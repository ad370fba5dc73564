-- $1 ids of jobs that have ended, $2 their outcome.

-- on postgres, sqlite, mysql
UPDATE outbox_job
FORCE INDEX (PRIMARY) -- only mysql
SET outcome = $2,
    closed_at = statement_timestamp() -- only postgres
    closed_at = CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
    closed_at = utc_timestamp(6) -- only mysql
WHERE message_id = ANY ($1::uuid[]) -- only postgres
WHERE message_id IN (SELECT unhex(value, '-') FROM json_each(?1)) -- only sqlite
WHERE message_id IN (?1) -- only mysql
