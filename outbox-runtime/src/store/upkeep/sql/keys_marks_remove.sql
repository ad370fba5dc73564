-- $1 rule, $2 time.

-- on postgres, sqlite, mysql
DELETE FROM inbox_retention_mark WHERE rule = $1 AND key_time = $2
