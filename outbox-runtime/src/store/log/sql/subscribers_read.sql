-- Returns the handlers of the own inbox and the event types of recorded groups: id, group, event type, whether it is of
-- the own inbox, and the milliseconds since an instance last had it.

-- on postgres, sqlite, mysql
SELECT
    id,
    CASE WHEN ended_at IS NULL THEN (SELECT consumer_group FROM inbox_group) ELSE substr(consumer, 8) END,
    event_type,
    ended_at IS NULL,
    greatest(extract(epoch FROM clock_timestamp() - seen_at) * 1000, 0)::bigint -- only postgres
    max(CAST(unixepoch('subsec') * 1000 AS INTEGER) - seen_at, 0) -- only sqlite
    greatest(timestampdiff(MICROSECOND, seen_at, utc_timestamp(6)) DIV 1000, 0) -- only mysql
FROM inbox_consumer
WHERE CASE WHEN ended_at IS NULL THEN EXISTS (SELECT 1 FROM inbox_group) ELSE consumer LIKE '@group:%' END
ORDER BY id
