-- Ends handlers that no running instance has: $1 consumer, or NULL for all that are not paused, $2 seconds since an
-- instance last had them. Returns whether there were any.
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
