-- $1 saga, $2 maximum number. Returns the keys, and the milliseconds until the next timeout.

-- on postgres
SELECT key, ceil(extract(epoch FROM due_at - clock_timestamp()) * 1000)::bigint
FROM inbox_saga
WHERE saga = $1 AND due_at IS NOT NULL
ORDER BY due_at
LIMIT $2

-- on sqlite
SELECT key, due_at - CAST(unixepoch('subsec') * 1000 AS INTEGER)
FROM inbox_saga
WHERE saga = ?1 AND due_at IS NOT NULL
ORDER BY due_at
LIMIT ?2

-- on mysql
SELECT `key`, ceil(timestampdiff(MICROSECOND, utc_timestamp(6), due_at) / 1000)
FROM inbox_saga
WHERE saga = ?1 AND due_at IS NOT NULL
ORDER BY due_at
LIMIT ?2
