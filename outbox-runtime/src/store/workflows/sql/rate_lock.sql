-- $1 name of a call. Returns the time of its bucket, and the time at which it was locked, in Unix microseconds.

-- on postgres
INSERT INTO inbox_rate AS own (name, token_at) VALUES ($1, 0)
ON CONFLICT (name) DO UPDATE SET token_at = own.token_at
RETURNING token_at, (extract(epoch FROM clock_timestamp()) * 1000000)::bigint

-- on sqlite
INSERT INTO inbox_rate AS own (name, token_at) VALUES (?1, 0)
ON CONFLICT (name) DO UPDATE SET token_at = own.token_at
RETURNING token_at, CAST(unixepoch('subsec') * 1000 AS INTEGER) * 1000

-- on mysql
INSERT INTO inbox_rate (name, token_at) VALUES (?1, 0) ON DUPLICATE KEY UPDATE token_at = token_at;
SELECT token_at, timestampdiff(MICROSECOND, TIMESTAMP '1970-01-01 00:00:00', utc_timestamp(6))
FROM inbox_rate WHERE name = ?1
