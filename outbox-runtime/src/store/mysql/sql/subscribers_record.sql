-- Records a group of another service: ?1 its name, ?2 its event types.
INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version, ended_at)
SELECT concat('@group:', ?1), wanted.value, 0, 0, utc_timestamp(6)
FROM rows_of(?2) AS wanted
ORDER BY wanted.value
ON DUPLICATE KEY UPDATE seen_at = utc_timestamp(6)
