-- Returns when the consumer group was registered, and the current time, in Unix microseconds.

-- on postgres
SELECT (extract(epoch FROM registered_at) * 1000000)::bigint, (extract(epoch FROM clock_timestamp()) * 1000000)::bigint
FROM inbox_group

-- on sqlite
SELECT registered_at * 1000, CAST(unixepoch('subsec') * 1000000 AS INTEGER)
FROM inbox_group

-- on mysql
SELECT timestampdiff(MICROSECOND, '1970-01-01', registered_at),
    timestampdiff(MICROSECOND, '1970-01-01', utc_timestamp(6))
FROM inbox_group
