-- Returns the milliseconds until the next event is due, or a negative number if it is overdue.

-- on postgres
-- Ignores `infinity`, which writers in other languages can store.
SELECT ceil(extract(epoch FROM min(due_at) - clock_timestamp()) * 1000)::bigint
FROM outbox_scheduled
WHERE isfinite(due_at)

-- on sqlite
SELECT min(due_at) - CAST(unixepoch('subsec') * 1000 AS INTEGER) FROM outbox_scheduled

-- on mysql
SELECT ceil(timestampdiff(MICROSECOND, utc_timestamp(6), min(due_at)) / 1000) FROM outbox_scheduled
