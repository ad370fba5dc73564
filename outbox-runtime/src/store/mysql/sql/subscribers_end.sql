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
