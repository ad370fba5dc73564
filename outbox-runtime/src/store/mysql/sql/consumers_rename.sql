-- Records the name of a renamed consumer: ?1 its name in the tables, ?2 the event type that stands for its new name.
UPDATE inbox_group SET consumer_list = consumer_list + 1;
INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version, ended_at)
VALUES (?1, ?2, 0, 0, utc_timestamp(6))
ON DUPLICATE KEY UPDATE seen_at = utc_timestamp(6)
