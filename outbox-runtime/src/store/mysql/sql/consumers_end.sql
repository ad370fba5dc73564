-- Ends handlers that no running instance has: ?1 consumer, or NULL for all that are not paused, ?2 milliseconds since
-- an instance last had them. Returns whether there were any.
SELECT only_row FROM inbox_group FOR UPDATE;
SELECT id FROM inbox_consumer AS own
WHERE ended_at IS NULL
    AND coalesce(consumer = ?1, consumer NOT IN (SELECT consumer FROM inbox_consumer WHERE event_type LIKE '@pause:%'))
    AND seen_at <= utc_timestamp(6) - INTERVAL ?2 * 1000 MICROSECOND
    AND NOT EXISTS (SELECT 1 FROM outbox_lease AS lease WHERE lease.role = 'consumer'
        AND lease.ends_at > utc_timestamp(6) AND json_contains(lease.handlers, concat(own.id)));
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN inbox_consumer AS own FORCE INDEX (PRIMARY) ON own.id = found.id
SET own.ended_at = utc_timestamp(6);
UPDATE inbox_group SET consumer_list = consumer_list + 1 WHERE ?count > 0;
SELECT ?count > 0
