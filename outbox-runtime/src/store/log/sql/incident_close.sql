-- $1 kind.

-- on postgres, sqlite, mysql
DELETE FROM outbox_incident WHERE kind = $1
