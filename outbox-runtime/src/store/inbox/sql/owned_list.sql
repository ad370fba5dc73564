-- $1 name of a job, $2 owner, $3 highest id, $4 maximum number, $5 outcomes. Returns the newest jobs with one of these
-- outcomes, as `OwnedRow`.

-- on postgres, sqlite, mysql
SELECT message_id, handle, outcome FROM outbox_job
FORCE INDEX (outbox_job_owner) -- only mysql
WHERE name = $1 AND owner = $2 AND message_id <= $3
    AND outcome = ANY ($5::text[]) -- only postgres
    AND outcome IN (SELECT value FROM json_each(?5)) -- only sqlite
    AND outcome IN (?5) -- only mysql
ORDER BY message_id DESC LIMIT $4
