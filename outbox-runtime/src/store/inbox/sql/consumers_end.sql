-- Returns whether there were any.

-- on postgres
-- Ends handlers that no running instance has: $1 consumer, or NULL for all that are not paused, $2 seconds since an
-- instance last had them.
WITH service AS (
    -- consumers_register.sql locks this row before the handlers, too.
    SELECT own.consumer_group FROM inbox_group AS own FOR UPDATE
),
ended AS (
    UPDATE inbox_consumer AS handler
    SET ended_at = clock_timestamp()
    WHERE EXISTS (SELECT FROM service)
        AND handler.ended_at IS NULL
        AND coalesce(handler.consumer = $1::text, NOT EXISTS (
            SELECT FROM inbox_consumer AS pause
            WHERE pause.consumer = handler.consumer AND pause.event_type LIKE '@pause:%'
        ))
        AND handler.seen_at <= clock_timestamp() - $2 * interval '1 second'
        AND NOT EXISTS (
            SELECT FROM outbox_lease AS lease
            WHERE lease.role = 'consumer'
                AND lease.ends_at > clock_timestamp()
                AND handler.id = ANY (lease.handlers)
        )
    RETURNING handler.id
),
changed AS (
    UPDATE inbox_group SET consumer_list = consumer_list + 1 WHERE EXISTS (SELECT FROM ended)
)
SELECT EXISTS (SELECT FROM ended)

-- on sqlite
-- Ends handlers that no running instance has: ?1 consumer, or NULL for all that are not paused, ?2 milliseconds since
-- an instance last had them.
UPDATE inbox_consumer
SET ended_at = CAST(unixepoch('subsec') * 1000 AS INTEGER)
WHERE ended_at IS NULL
    AND coalesce(consumer = ?1, consumer NOT IN (SELECT consumer FROM inbox_consumer WHERE event_type LIKE '@pause:%'))
    AND seen_at <= CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?2
    AND NOT EXISTS (
        SELECT 1
        FROM outbox_lease AS lease
        JOIN json_each(lease.handlers) AS own ON own.value = inbox_consumer.id
        WHERE lease.role = 'consumer' AND lease.ends_at > CAST(unixepoch('subsec') * 1000 AS INTEGER)
    );

UPDATE inbox_group SET consumer_list = consumer_list + 1 WHERE changes() > 0;

SELECT changes() > 0

-- on mysql
-- Ends handlers that no running instance has: ?1 consumer, or NULL for all that are not paused, ?2 milliseconds since
-- an instance last had them.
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
