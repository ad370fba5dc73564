-- $1 only ids above, $2 maximum number, $3 an age or NULL. Returns the next open jobs, each with its handle if it may have
-- ended: a consumer has handled its event, or it is older than that age. The last column is whether it is that old.

-- on postgres, sqlite, mysql
SELECT
    message_id,
    CASE WHEN (SELECT 1 FROM inbox_message AS handled WHERE handled.message_id = job.message_id LIMIT 1) IS NOT NULL
        OR enqueued_at < statement_timestamp() - $3 * interval '1 second' -- only postgres
        OR enqueued_at < CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?3 -- only sqlite
        OR enqueued_at < utc_timestamp(6) - INTERVAL ?3 * 1000 MICROSECOND -- only mysql
    THEN handle END,
    enqueued_at < statement_timestamp() - $3 * interval '1 second' -- only postgres
    enqueued_at < CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?3 -- only sqlite
    enqueued_at < utc_timestamp(6) - INTERVAL ?3 * 1000 MICROSECOND -- only mysql
FROM outbox_job AS job
FORCE INDEX (outbox_job_closed) -- only mysql
WHERE closed_at IS NULL AND message_id > $1
ORDER BY closed_at, message_id LIMIT $2
