-- Returns the list of consumers: the consumer group, the list's number, the oldest number that a running instance uses,
-- and a row for each handler with the milliseconds since an instance last had it. The last columns are whether any
-- instance has a lease for consumers, expired or not, and when the row was added. An empty list has one row. Returns no
-- row if no group is registered.
SELECT
    service.consumer_group,
    service.consumer_list,
    (
        SELECT min(lease.consumer_list)
        FROM outbox_lease AS lease
        WHERE lease.role = 'consumer' AND lease.ends_at > utc_timestamp(6)
    ),
    handler.id,
    handler.consumer,
    handler.event_type,
    handler.oldest_version,
    handler.newest_version,
    handler.ended_at IS NOT NULL,
    EXISTS (
        SELECT 1
        FROM outbox_lease AS lease
        WHERE json_contains(lease.handlers, concat(handler.id)) AND lease.role = 'consumer'
            AND lease.ends_at > utc_timestamp(6)
    ),
    coalesce(greatest(timestampdiff(MICROSECOND, handler.seen_at, utc_timestamp(6)) DIV 1000, 0), 0),
    EXISTS (SELECT 1 FROM outbox_lease AS lease WHERE lease.role = 'consumer'),
    handler.registered_at
FROM inbox_group AS service
LEFT JOIN inbox_consumer AS handler ON true
ORDER BY handler.id
