-- $1 saga, $2 maximum number. Returns the keys, and the milliseconds until the next timeout.

-- on postgres, sqlite, mysql
SELECT key, ceil(extract(epoch FROM due_at - clock_timestamp()) * 1000)::bigint -- only postgres
SELECT key, due_at - CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
SELECT `key`, ceil(timestampdiff(MICROSECOND, utc_timestamp(6), due_at) / 1000) -- only mysql
FROM inbox_saga
WHERE saga = $1 AND due_at IS NOT NULL
ORDER BY due_at
LIMIT $2
