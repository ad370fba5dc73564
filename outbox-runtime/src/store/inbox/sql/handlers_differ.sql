-- $1 consumer, $2 event type, $3 the name of its call, or empty. Returns the process of a running instance that might not
-- respect a cancellation: it has the handler with another key or call, or does not say, or another of its consumers
-- needs the call.

-- on postgres, sqlite, mysql
SELECT lease.process
FROM outbox_lease AS lease
WHERE lease.role = 'consumer'
    AND lease.ends_at > statement_timestamp() -- only postgres
    AND lease.ends_at > CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
    AND lease.ends_at > utc_timestamp(6) -- only mysql
    AND (
        EXISTS (
            SELECT 1 FROM inbox_handler AS own
            WHERE own.instance = lease.owner AND own.event_type = $2 AND CASE
                WHEN own.consumer = $1 THEN NOT own.can_cancel OR coalesce(own.call_name, '') <> $3
                ELSE own.call_name = $3
            END
        )
        OR NOT EXISTS (SELECT 1 FROM inbox_handler AS own WHERE own.instance = lease.owner) AND EXISTS (
            SELECT 1 FROM inbox_consumer AS listed
            WHERE listed.consumer = $1 AND listed.event_type = $2
                AND listed.id = ANY (lease.handlers) -- only postgres
                AND listed.id IN (SELECT value FROM json_each(lease.handlers)) -- only sqlite
                AND json_contains(lease.handlers, concat(listed.id)) -- only mysql
        )
    )
ORDER BY lease.process
LIMIT 1
