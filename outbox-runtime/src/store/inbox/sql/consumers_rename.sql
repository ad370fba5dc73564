-- Records the name of a renamed consumer: $1 its name in the tables, $2 the event type that stands for its new name.

-- on postgres
WITH service AS (
    UPDATE inbox_group SET consumer_list = consumer_list + 1 RETURNING consumer_group
)
INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version, ended_at)
SELECT $1, $2, 0, 0, clock_timestamp() FROM service
ON CONFLICT (consumer, event_type, oldest_version, newest_version) DO UPDATE SET seen_at = clock_timestamp()

-- on sqlite
UPDATE inbox_group SET consumer_list = consumer_list + 1;

INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version, ended_at)
VALUES (?1, ?2, 0, 0, CAST(unixepoch('subsec') * 1000 AS INTEGER))
ON CONFLICT (consumer, event_type, oldest_version, newest_version)
    DO UPDATE SET seen_at = CAST(unixepoch('subsec') * 1000 AS INTEGER)

-- on mysql
UPDATE inbox_group SET consumer_list = consumer_list + 1;
INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version, ended_at)
VALUES (?1, ?2, 0, 0, utc_timestamp(6))
ON DUPLICATE KEY UPDATE seen_at = utc_timestamp(6)
