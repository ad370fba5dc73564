-- Records a group of another service: $1 its name, $2 its event types.

-- on postgres
INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version, ended_at)
SELECT '@group:' || $1, wanted.value, 0, 0, clock_timestamp()
FROM unnest($2::text[]) AS wanted (value)
ORDER BY wanted.value
ON CONFLICT (consumer, event_type, oldest_version, newest_version)
    DO UPDATE SET seen_at = clock_timestamp()

-- on sqlite
INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version, ended_at)
SELECT '@group:' || ?1, wanted.value, 0, 0, CAST(unixepoch('subsec') * 1000 AS INTEGER)
FROM json_each(?2) AS wanted
ORDER BY wanted.value
ON CONFLICT (consumer, event_type, oldest_version, newest_version)
    DO UPDATE SET seen_at = CAST(unixepoch('subsec') * 1000 AS INTEGER)

-- on mysql
INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version, ended_at)
SELECT concat('@group:', ?1), wanted.value, 0, 0, utc_timestamp(6)
FROM rows_of(?2) AS wanted
ORDER BY wanted.value
ON DUPLICATE KEY UPDATE seen_at = utc_timestamp(6)
