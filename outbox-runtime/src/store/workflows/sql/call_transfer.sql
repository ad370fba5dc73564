-- $1 id of a locked call that has had no effect, $2 consumer, $3 message id, $4 key for the provider, $5 content.

-- on postgres, sqlite, mysql
UPDATE inbox_call SET consumer = $2, message_id = $3, call_key = $4, content = $5, last_cause = NULL, progress = NULL
WHERE id = $1
