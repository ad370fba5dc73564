-- $1 rule. Returns its marks.

-- on postgres, sqlite, mysql
SELECT key_time FROM inbox_retention_mark WHERE rule = $1
