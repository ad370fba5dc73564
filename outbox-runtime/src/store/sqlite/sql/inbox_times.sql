-- Returns when the consumer group was registered, and the current time, in Unix microseconds.
SELECT registered_at * 1000, CAST(unixepoch('subsec') * 1000000 AS INTEGER)
FROM inbox_group
