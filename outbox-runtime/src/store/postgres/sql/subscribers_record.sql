-- Records a group of another service: $1 its name, $2 its event types.
INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version, ended_at)
SELECT '@group:' || $1, wanted.value, 0, 0, clock_timestamp()
FROM unnest($2::text[]) AS wanted (value)
ORDER BY wanted.value
ON CONFLICT (consumer, event_type, oldest_version, newest_version)
    DO UPDATE SET seen_at = clock_timestamp()
