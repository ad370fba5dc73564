-- Returns each consumer and event type that has a handler, when it was first registered, the consumer group, and until
-- when retention has removed keys.
SELECT
    consumer,
    event_type,
    min(registered_at),
    (SELECT consumer_group FROM inbox_group),
    (SELECT removed_until FROM inbox_retention)
FROM inbox_consumer
GROUP BY consumer, event_type
HAVING count(ended_at) < count(*)
