-- $1 id of a locked call. Its messages no longer get its answer.

-- on postgres, sqlite, mysql
UPDATE outbox_parked_message SET call_id = NULL WHERE call_id = $1
