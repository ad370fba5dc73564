-- Returns each consumer and event type that has a handler, when it was first registered, the consumer group, and until
-- when retention has removed keys.

-- on postgres
-- Times are Unix milliseconds.
SELECT
    consumer,
    event_type,
    floor(extract(epoch FROM min(registered_at)) * 1000)::bigint,
    (SELECT consumer_group FROM inbox_group),
    (SELECT floor(extract(epoch FROM removed_until) * 1000)::bigint FROM inbox_retention)
FROM inbox_consumer
GROUP BY consumer, event_type
HAVING count(ended_at) < count(*)

-- on sqlite, mysql
-- On SQLite, times are Unix milliseconds.
SELECT
    consumer,
    event_type,
    min(registered_at),
    (SELECT consumer_group FROM inbox_group),
    (SELECT removed_until FROM inbox_retention)
FROM inbox_consumer
GROUP BY consumer, event_type
HAVING count(ended_at) < count(*)
