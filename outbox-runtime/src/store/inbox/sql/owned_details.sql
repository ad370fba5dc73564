-- $1 ids of jobs. Returns an `OwnedDetails` for each that exists.

-- on postgres, sqlite, mysql
SELECT job.message_id, job.enqueued_at, job.schema_version, job.payload, made.answer, made.progress
FROM outbox_job AS job
LEFT JOIN LATERAL ( -- only postgres
    SELECT answer, progress FROM inbox_call WHERE message_id = job.message_id AND name = job.name LIMIT 1 -- only postgres
) AS made ON true -- only postgres
LEFT JOIN inbox_call AS made ON made.message_id = job.message_id AND made.name = job.name -- only sqlite, mysql
WHERE job.message_id = ANY ($1::uuid[]) -- only postgres
WHERE job.message_id IN (SELECT unhex(value, '-') FROM json_each(?1)) -- only sqlite
WHERE job.message_id IN (?1) -- only mysql
