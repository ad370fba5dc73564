-- $1 id in `outbox_message`. Returns the id of its parked or discarded copy.

-- on postgres, sqlite, mysql
SELECT id FROM outbox_parked_message WHERE log_id = $1
