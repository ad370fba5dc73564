-- Removes the event types of a recorded group that no running relay serves: $1 its name, $2 seconds since a
-- relay last had them.
DELETE FROM inbox_consumer AS wanted
WHERE wanted.consumer = '@group:' || $1
    AND wanted.seen_at <= clock_timestamp() - $2 * interval '1 second'
    AND NOT EXISTS (
        SELECT 1 FROM outbox_lease AS lease
        WHERE lease.role = 'relay'
            AND lease.ends_at > clock_timestamp()
            AND wanted.id = ANY (lease.handlers)
    )
