-- $1 the first name, $2 maximum number of rows. Returns the schedules that are not declared.

-- on postgres, sqlite, mysql
SELECT name, headers FROM outbox_recurring WHERE name >= $1 AND fingerprint IS NULL ORDER BY name LIMIT $2
