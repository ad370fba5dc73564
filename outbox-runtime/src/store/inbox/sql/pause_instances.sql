-- Returns the running instances that have a handler of the consumer $1: the process, and whether its lease has the id
-- $2 of the pause.

-- on postgres
SELECT lease.process, coalesce($2::bigint = ANY (lease.handlers), false)
FROM outbox_lease AS lease
WHERE lease.role = 'consumer'
    AND lease.ends_at > clock_timestamp()
    AND lease.handlers && ARRAY(SELECT handler.id FROM inbox_consumer AS handler WHERE handler.consumer = $1)
ORDER BY lease.process, lease.owner

-- on sqlite
SELECT lease.process, EXISTS (SELECT 1 FROM json_each(lease.handlers) AS own WHERE own.value = ?2)
FROM outbox_lease AS lease
WHERE lease.role = 'consumer'
    AND lease.ends_at > CAST(unixepoch('subsec') * 1000 AS INTEGER)
    AND EXISTS (
        SELECT 1
        FROM json_each(lease.handlers) AS own
        JOIN inbox_consumer AS handler ON handler.id = own.value
        WHERE handler.consumer = ?1
    )
ORDER BY lease.process, lease.owner

-- on mysql
SELECT lease.process, coalesce(json_contains(lease.handlers, concat(?2)), false)
FROM outbox_lease AS lease
WHERE lease.role = 'consumer' AND lease.ends_at > utc_timestamp(6)
    AND EXISTS (SELECT 1 FROM inbox_consumer AS own WHERE own.consumer = ?1
        AND json_contains(lease.handlers, concat(own.id)))
ORDER BY lease.process, lease.owner
