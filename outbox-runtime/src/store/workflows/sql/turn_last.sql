-- $1 name of a call, $2 microseconds between its requests.

-- on postgres, sqlite, mysql
SELECT max(turn_at) FROM inbox_rate_turn WHERE name = $1 AND spacing = $2
