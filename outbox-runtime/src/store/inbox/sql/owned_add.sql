-- $1 message id, $2 name of the job, $3 owner, $4 handle, $5 version and $6 payload of the event.

-- on postgres, sqlite, mysql
INSERT INTO outbox_job (message_id, name, owner, handle, schema_version, payload) VALUES ($1, $2, $3, $4, $5, $6)
