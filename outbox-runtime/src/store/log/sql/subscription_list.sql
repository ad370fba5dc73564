-- Returns each reader: its group and consumer, whether an instance reads for it, the number of ids above its lowest
-- position, and the age in milliseconds of the first event there. That is not a republished one, which has the time of
-- the original.

-- on postgres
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

-- on sqlite
SELECT
    reader.consumer_group,
    reader.consumer,
    reader.is_active,
    max(coalesce((SELECT max(id) FROM outbox_message), 0) - reader.position, 0),
    (
        SELECT max(CAST(unixepoch('subsec') * 1000 AS INTEGER) - CAST(occurred_at AS INTEGER), 0)
        FROM outbox_message
        WHERE id > reader.position AND id <= reader.position + 100000
            AND NOT coalesce(headers LIKE '%"republishedfor"%', false)
        ORDER BY id
        LIMIT 1
    )
FROM (
    SELECT consumer_group, consumer, min(position) AS position,
        coalesce(max(active_until) > CAST(unixepoch('subsec') * 1000 AS INTEGER), false) AS is_active
    FROM outbox_subscription
    WHERE state = 'reading'
    GROUP BY consumer_group, consumer
) AS reader
ORDER BY 1, 2

-- on mysql
SELECT consumer_group, consumer, min(position) AS position,
    coalesce(max(active_until) > utc_timestamp(6), false) AS is_active
FROM outbox_subscription WHERE state = 'reading'
GROUP BY consumer_group, consumer ORDER BY 1, 2;
-- @each
SELECT
    ?found.consumer_group, ?found.consumer, ?found.is_active > 0,
    greatest(coalesce((SELECT max(id) FROM outbox_message), 0) - ?found.position, 0),
    (
        SELECT greatest(timestampdiff(MICROSECOND, occurred_at, utc_timestamp(6)) DIV 1000, 0) FROM outbox_message
        WHERE id > ?found.position AND id <= ?found.position + 100000
            AND NOT coalesce(headers LIKE '%"republishedfor"%', false)
        ORDER BY id LIMIT 1
    )
