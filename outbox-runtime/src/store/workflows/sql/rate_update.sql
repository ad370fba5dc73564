-- $1 name of a call, $2 time of its bucket.

-- on postgres, sqlite, mysql
UPDATE inbox_rate SET token_at = $2 WHERE name = $1
