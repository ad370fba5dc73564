-- ?1 saga, ?2 maximum number. Returns the keys, and the milliseconds until the next timeout.
SELECT `key`, ceil(timestampdiff(MICROSECOND, utc_timestamp(6), due_at) / 1000)
FROM inbox_saga
WHERE saga = ?1 AND due_at IS NOT NULL
ORDER BY due_at
LIMIT ?2
