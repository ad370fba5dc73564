-- on postgres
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

-- on sqlite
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

-- on mysql
-- Removes the event types of a recorded group that no running relay serves: ?1 its name, ?2 milliseconds since a
-- relay last had them.
SELECT id FROM inbox_consumer AS wanted
WHERE wanted.consumer = concat('@group:', ?1) AND NOT EXISTS (
    SELECT 1 FROM outbox_lease AS lease WHERE lease.role = 'relay' AND lease.ends_at > utc_timestamp(6)
        AND json_contains(lease.handlers, concat(wanted.id))
);
DELETE own FROM rows_of(?found) AS found
STRAIGHT_JOIN inbox_consumer AS own FORCE INDEX (PRIMARY) ON own.id = found.id
WHERE own.seen_at <= utc_timestamp(6) - INTERVAL ?2 * 1000 MICROSECOND
