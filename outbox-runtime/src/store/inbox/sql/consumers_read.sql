-- Returns the list of consumers: the consumer group, the list's number, the oldest number that a running instance uses,
-- and a row for each handler with the milliseconds since an instance last had it. The last columns are whether any
-- instance has a lease for consumers, expired or not, and when the row was added. An empty list has one row. Returns no
-- row if no group is registered.

-- on postgres
SELECT
    service.consumer_group,
    service.consumer_list,
    (
        SELECT min(lease.consumer_list)
        FROM outbox_lease AS lease
        WHERE lease.role = 'consumer' AND lease.ends_at > clock_timestamp()
    ),
    handler.id,
    handler.consumer,
    handler.event_type,
    handler.oldest_version,
    handler.newest_version,
    handler.ended_at IS NOT NULL,
    handler.id = ANY (ARRAY(
        SELECT unnest(lease.handlers)
        FROM outbox_lease AS lease
        WHERE lease.role = 'consumer' AND lease.ends_at > clock_timestamp()
    )),
    coalesce(greatest(extract(epoch FROM clock_timestamp() - handler.seen_at) * 1000, 0), 0)::bigint,
    EXISTS (SELECT FROM outbox_lease AS lease WHERE lease.role = 'consumer'),
    handler.registered_at
-- The limit tells the planner that there is one row. Otherwise, it expects a large result and compiles the statement.
FROM (SELECT consumer_group, consumer_list FROM inbox_group LIMIT 1) AS service
LEFT JOIN inbox_consumer AS handler ON true
ORDER BY handler.id

-- on sqlite, mysql
SELECT
    service.consumer_group,
    service.consumer_list,
    (
        SELECT min(lease.consumer_list)
        FROM outbox_lease AS lease
        WHERE lease.role = 'consumer' AND lease.ends_at > CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
        WHERE lease.role = 'consumer' AND lease.ends_at > utc_timestamp(6) -- only mysql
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
        JOIN json_each(lease.handlers) AS own ON own.value = handler.id -- only sqlite
        WHERE lease.role = 'consumer' AND lease.ends_at > CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
        WHERE json_contains(lease.handlers, concat(handler.id)) AND lease.role = 'consumer' -- only mysql
            AND lease.ends_at > utc_timestamp(6) -- only mysql
    ),
    coalesce(max(CAST(unixepoch('subsec') * 1000 AS INTEGER) - handler.seen_at, 0), 0), -- only sqlite
    coalesce(greatest(timestampdiff(MICROSECOND, handler.seen_at, utc_timestamp(6)) DIV 1000, 0), 0), -- only mysql
    EXISTS (SELECT 1 FROM outbox_lease AS lease WHERE lease.role = 'consumer'),
    handler.registered_at
FROM inbox_group AS service
LEFT JOIN inbox_consumer AS handler ON true
ORDER BY handler.id
