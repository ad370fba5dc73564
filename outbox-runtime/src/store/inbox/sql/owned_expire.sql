-- $1 an age, $2 maximum number. Returns the ids of jobs that were closed before that time.

-- on postgres, sqlite, mysql
SELECT message_id FROM outbox_job
WHERE closed_at < statement_timestamp() - $1 * interval '1 second' -- only postgres
WHERE closed_at < CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?1 -- only sqlite
WHERE closed_at < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND -- only mysql
ORDER BY closed_at LIMIT $2
