-- Removes the event types of a recorded group that no running relay serves: ?1 its name, ?2 milliseconds since a
-- relay last had them.
DELETE FROM inbox_consumer AS wanted
WHERE wanted.consumer = '@group:' || ?1
    AND wanted.seen_at <= CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?2
    AND NOT EXISTS (
        SELECT 1 FROM outbox_lease AS lease
        WHERE lease.role = 'relay'
            AND lease.ends_at > CAST(unixepoch('subsec') * 1000 AS INTEGER)
            AND wanted.id IN (SELECT value FROM json_each(lease.handlers))
    )
