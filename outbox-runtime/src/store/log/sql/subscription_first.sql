-- Stores the id of the first event, unless retention can have removed it.

-- on postgres, sqlite, mysql
UPDATE outbox_start SET first_id = (SELECT min(id) FROM outbox_message)
WHERE first_id IS NULL AND (SELECT min(position) FROM outbox_shard) = 0
