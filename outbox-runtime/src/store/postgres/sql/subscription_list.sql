-- Returns each reader: its group and consumer, whether an instance reads for it, the number of ids above its lowest
-- position, and the age in milliseconds of the first event there. That is not a republished one, which has the time of
-- the original.
SELECT
    reader.consumer_group,
    reader.consumer,
    reader.is_active,
    greatest((SELECT max(id) FROM outbox_message) - reader.position, 0),
    (
        SELECT CASE
            WHEN isfinite(occurred_at) THEN greatest(extract(epoch FROM clock_timestamp() - occurred_at) * 1000, 0)::bigint
        END
        FROM (SELECT * FROM outbox_message WHERE id > reader.position ORDER BY id LIMIT 1000) AS unread
        WHERE NOT coalesce(headers::text LIKE '%"republishedfor"%', false)
        ORDER BY id
        LIMIT 1
    )
FROM (
    SELECT consumer_group, consumer, min(position) AS position,
        coalesce(max(active_until) > clock_timestamp(), false) AS is_active
    FROM outbox_subscription
    WHERE state = 'reading'
    GROUP BY consumer_group, consumer
) AS reader
ORDER BY 1, 2
