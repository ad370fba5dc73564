-- Returns the running instances that have a handler of the consumer ?1: the process, whether its lease has the mark ?2
-- of releases that follow pauses, and whether it has the id ?3 of the pause.
SELECT lease.process, json_contains(lease.handlers, concat(?2)),
    coalesce(json_contains(lease.handlers, concat(?3)), false)
FROM outbox_lease AS lease
WHERE lease.role = 'consumer' AND lease.ends_at > utc_timestamp(6)
    AND EXISTS (SELECT 1 FROM inbox_consumer AS own WHERE own.consumer = ?1
        AND json_contains(lease.handlers, concat(own.id)))
ORDER BY lease.process, lease.owner
