-- Returns the running instances that have a handler of the consumer $1: the process, whether its lease has the mark $2
-- of releases that follow pauses, and whether it has the id $3 of the pause.
SELECT lease.process, $2::bigint = ANY (lease.handlers), coalesce($3::bigint = ANY (lease.handlers), false)
FROM outbox_lease AS lease
WHERE lease.role = 'consumer'
    AND lease.ends_at > clock_timestamp()
    AND lease.handlers && ARRAY(SELECT handler.id FROM inbox_consumer AS handler WHERE handler.consumer = $1)
ORDER BY lease.process, lease.owner
