-- Returns when the consumer group was registered, and the current time, in Unix microseconds.
SELECT timestampdiff(MICROSECOND, '1970-01-01', registered_at),
    timestampdiff(MICROSECOND, '1970-01-01', utc_timestamp(6))
FROM inbox_group
