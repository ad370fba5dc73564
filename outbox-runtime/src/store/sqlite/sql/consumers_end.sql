-- Ends handlers that no running instance has: ?1 consumer, or NULL for all that are not paused, ?2 milliseconds since an
-- instance last had them. Returns whether there were any.
UPDATE inbox_consumer
SET ended_at = CAST(unixepoch('subsec') * 1000 AS INTEGER)
WHERE ended_at IS NULL
    AND coalesce(consumer = ?1, consumer NOT IN (SELECT consumer FROM inbox_consumer WHERE event_type LIKE '@pause:%'))
    AND seen_at <= CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?2
    AND NOT EXISTS (
        SELECT 1
        FROM outbox_lease AS lease
        JOIN json_each(lease.handlers) AS own ON own.value = inbox_consumer.id
        WHERE lease.role = 'consumer' AND lease.ends_at > CAST(unixepoch('subsec') * 1000 AS INTEGER)
    );

UPDATE inbox_group SET consumer_list = consumer_list + 1 WHERE changes() > 0;

SELECT changes() > 0
