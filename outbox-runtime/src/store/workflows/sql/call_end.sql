-- $1 id of a locked call. Deletes it, unless a parked message needs it.

-- on postgres, sqlite
DELETE FROM inbox_call
WHERE id = $1 AND NOT EXISTS (SELECT 1 FROM outbox_parked_message WHERE call_id = $1 AND lane IS NOT NULL)

-- on mysql
SELECT id FROM inbox_call
WHERE id = ?1 AND NOT EXISTS (SELECT 1 FROM outbox_parked_message WHERE call_id = ?1 AND lane IS NOT NULL);
DELETE FROM inbox_call WHERE id = ?found.id
