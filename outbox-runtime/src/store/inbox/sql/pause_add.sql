-- Pauses a consumer: $1 its name in the tables, $2 the event type that stands for the pause.

-- on postgres
INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version, ended_at)
VALUES ($1, $2, 0, 0, clock_timestamp())

-- on sqlite
INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version, ended_at)
VALUES (?1, ?2, 0, 0, CAST(unixepoch('subsec') * 1000 AS INTEGER))

-- on mysql
INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version, ended_at)
VALUES (?1, ?2, 0, 0, utc_timestamp(6))
