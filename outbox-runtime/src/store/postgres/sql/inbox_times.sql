-- Returns when the consumer group was registered, and the current time, in Unix microseconds.
SELECT (extract(epoch FROM registered_at) * 1000000)::bigint, (extract(epoch FROM clock_timestamp()) * 1000000)::bigint
FROM inbox_group
