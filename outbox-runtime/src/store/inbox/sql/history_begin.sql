-- $1 a consumer, $2 the event type that marks it as reading the history. It must not have handlers yet.

-- on postgres
INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version, ended_at)
SELECT $1, $2, 0, 0, clock_timestamp()
WHERE NOT EXISTS (SELECT FROM inbox_consumer WHERE consumer = $1)
ON CONFLICT DO NOTHING

-- on sqlite
INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version, ended_at)
SELECT ?1, ?2, 0, 0, CAST(unixepoch('subsec') * 1000 AS INTEGER)
WHERE NOT EXISTS (SELECT 1 FROM inbox_consumer WHERE consumer = ?1)
ON CONFLICT DO NOTHING

-- on mysql
-- @try
INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version, ended_at)
SELECT ?1, ?2, 0, 0, utc_timestamp(6)
FROM DUAL WHERE NOT EXISTS (SELECT 1 FROM inbox_consumer WHERE consumer = ?1)
