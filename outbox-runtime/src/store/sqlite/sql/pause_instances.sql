-- Returns the running instances that have a handler of the consumer ?1: the process, whether its lease has the mark ?2
-- of releases that follow pauses, and whether it has the id ?3 of the pause.
SELECT
    lease.process,
    EXISTS (SELECT 1 FROM json_each(lease.handlers) AS own WHERE own.value = ?2),
    EXISTS (SELECT 1 FROM json_each(lease.handlers) AS own WHERE own.value = ?3)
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
