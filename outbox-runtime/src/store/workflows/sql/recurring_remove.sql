-- $1 name.

-- on postgres, sqlite, mysql
DELETE FROM outbox_recurring WHERE name = $1
