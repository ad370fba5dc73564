-- $1 consumer.

-- on postgres, sqlite, mysql
SELECT true FROM inbox_rate_turn WHERE consumer = $1 LIMIT 1
