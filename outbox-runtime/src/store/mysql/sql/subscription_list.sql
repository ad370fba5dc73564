-- Returns each reader: its group and consumer, whether an instance reads for it, the number of ids above its lowest
-- position, and the age in milliseconds of the first event there. That is not a republished one, which has the time of
-- the original.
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
