-- $1 instance. Deletes its rows, and those of instances that have ended.

-- on postgres, sqlite
DELETE FROM inbox_running WHERE instance = $1 OR instance NOT IN (SELECT owner FROM outbox_lease)

-- on mysql
SELECT instance, consumer, message_id FROM inbox_running
WHERE instance = ?1 OR instance NOT IN (SELECT owner FROM outbox_lease)
ORDER BY 1, 2, 3;
-- @each
DELETE FROM inbox_running
WHERE instance = ?found.instance AND consumer = ?found.consumer AND message_id = ?found.message_id
