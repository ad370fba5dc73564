-- $1 name of a call, $2 microseconds between its requests, $3 the first turn behind a gap, $4 the length of the gap.

-- on postgres, sqlite, mysql
UPDATE inbox_rate_turn SET spacing = $4 WHERE name = $1 AND spacing = $2 AND turn_at >= $3
