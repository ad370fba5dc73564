-- $1 event type and $2 producer of a tick, $3 and $4 the range of names to search. Returns a row if this service has
-- schedules for that event, and none with that producer: whether one of them runs.

-- on postgres, sqlite, mysql
SELECT declared_until IS NULL OR declared_until > statement_timestamp() AS is_running -- only postgres
SELECT declared_until IS NULL OR declared_until > CAST(unixepoch('subsec') * 1000 AS INTEGER) AS is_running -- only sqlite
SELECT declared_until IS NULL OR declared_until > utc_timestamp(6) AS is_running -- only mysql
FROM outbox_recurring
WHERE name >= $3 AND name < $4 AND event_type = $1
    AND NOT EXISTS (SELECT 1 FROM outbox_recurring WHERE name >= $3 AND name < $4 AND event_type = $1 AND producer = $2)
ORDER BY is_running DESC
LIMIT 1
