-- $1 consumer. Returns its rows of `inbox_place` as `Place`, with milliseconds.

-- on postgres, sqlite, mysql
SELECT
    place.call_id, place.queue_key, place.is_full, place.spacing,
    CASE WHEN made.state IN ('running', 'answered') THEN (
        SELECT (
            SELECT CASE WHEN lane.next_attempt_at <= clock_timestamp() THEN lane.lane END -- only postgres
            SELECT CASE WHEN lane.next_attempt_at <= CAST(unixepoch('subsec') * 1000 AS INTEGER) THEN lane.lane END -- only sqlite
            SELECT CASE WHEN lane.next_attempt_at <= utc_timestamp(6) THEN lane.lane END -- only mysql
            FROM outbox_parked_lane AS lane
            -- With an order, PostgreSQL takes the primary key, also if it has planned this for an empty table.
            WHERE lane.consumer = parked.consumer AND lane.lane >= parked.lane ORDER BY lane.lane LIMIT 1 -- only postgres
            WHERE lane.consumer = parked.consumer AND lane.lane = parked.lane -- only sqlite, mysql
        )
        FROM outbox_parked_message AS parked WHERE parked.call_id = made.id LIMIT 1
    ) END,
    coalesce(ceil(extract(epoch FROM made.lease_until - clock_timestamp()) * 1000)::bigint, 0), -- only postgres
    (extract(epoch FROM clock_timestamp() - made.changed_at) * 1000)::bigint -- only postgres
    coalesce(made.lease_until - CAST(unixepoch('subsec') * 1000 AS INTEGER), 0), -- only sqlite
    CAST(unixepoch('subsec') * 1000 AS INTEGER) - made.changed_at -- only sqlite
    coalesce(ceil(timestampdiff(MICROSECOND, utc_timestamp(6), made.lease_until) / 1000), 0), -- only mysql
    timestampdiff(MICROSECOND, made.changed_at, utc_timestamp(6)) DIV 1000 -- only mysql
FROM inbox_place AS place
LEFT JOIN LATERAL (SELECT * FROM inbox_call WHERE id = place.call_id LIMIT 1) AS made ON true -- only postgres
LEFT JOIN inbox_call AS made ON made.id = place.call_id -- only sqlite
LEFT JOIN inbox_call AS made FORCE INDEX (PRIMARY) ON made.id = place.call_id -- only mysql
WHERE place.consumer = $1
