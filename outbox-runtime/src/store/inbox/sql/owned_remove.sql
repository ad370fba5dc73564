-- $1 ids of jobs.

-- on postgres, sqlite, mysql
DELETE FROM outbox_job -- only postgres, sqlite
DELETE job FROM outbox_job AS job FORCE INDEX (PRIMARY) -- only mysql
WHERE message_id = ANY ($1::uuid[]) -- only postgres
WHERE message_id IN (SELECT unhex(value, '-') FROM json_each(?1)) -- only sqlite
WHERE message_id IN (?1) -- only mysql
