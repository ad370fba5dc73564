-- Like owned_list.sql, for the jobs that have not ended. $5 stored name of their consumer.

-- on postgres, sqlite, mysql
SELECT message_id, handle, outcome FROM outbox_job AS job
FORCE INDEX (outbox_job_open) -- only mysql
WHERE name = $1 AND owner = $2 AND closed_at IS NULL AND message_id <= $3
    AND (
        SELECT 1 FROM inbox_message AS handled
        FORCE INDEX (inbox_message_id) -- only mysql
        WHERE handled.message_id = job.message_id AND handled.consumer || '' = $5 -- only postgres, sqlite
        WHERE handled.message_id = job.message_id AND handled.consumer = $5 -- only mysql
        LIMIT 1
    ) IS NULL
ORDER BY closed_at DESC, message_id DESC LIMIT $4
