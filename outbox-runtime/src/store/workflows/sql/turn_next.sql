-- $1 name of a call, $2 microseconds between its requests. Returns the first turn in the future, and the current time.

-- on postgres
SELECT turn_at, (extract(epoch FROM statement_timestamp()) * 1000000)::bigint
FROM inbox_rate_turn
WHERE name = $1 AND spacing = $2 AND turn_at > (extract(epoch FROM statement_timestamp()) * 1000000)::bigint
ORDER BY turn_at LIMIT 1

-- on sqlite
SELECT turn_at, CAST(unixepoch('subsec') * 1000 AS INTEGER) * 1000
FROM inbox_rate_turn
WHERE name = ?1 AND spacing = ?2 AND turn_at > CAST(unixepoch('subsec') * 1000 AS INTEGER) * 1000
ORDER BY turn_at LIMIT 1

-- on mysql
SELECT turn_at, timestampdiff(MICROSECOND, TIMESTAMP '1970-01-01 00:00:00', utc_timestamp(6))
FROM inbox_rate_turn
WHERE name = ?1 AND spacing = ?2 AND turn_at > timestampdiff(MICROSECOND, TIMESTAMP '1970-01-01 00:00:00', utc_timestamp(6))
ORDER BY turn_at LIMIT 1
