-- $1 only ids above, $2 only ids up to, $3 only events since, $4 only events before, or NULL. Returns up to 1,000
-- events. The last columns: the current time, when a scheduled event is due, the consumer of a republished one,
-- whether a parked one was discarded, and two that only event_rows.sql fills.

-- on postgres
-- Times are Unix milliseconds.
SELECT
    id, shard, message_id, event_type, aggregate_type, aggregate_id, correlation_id, causation_id,
    floor(extract(epoch FROM least(greatest(occurred_at, 'epoch'), '9999-01-01')) * 1000)::bigint,
    floor(extract(epoch FROM statement_timestamp()) * 1000)::bigint,
    NULL::bigint,
    -- The operator ->> fails on the escapes of NUL and of a lone surrogate.
    CASE WHEN headers::text LIKE '%"republishedfor"%' THEN
        regexp_replace(headers::text, '\\u(0000|d[89a-f]..)', '\\u003f', 'gi')::json ->> 'republishedfor'
    END,
    (SELECT parked.lane IS NULL FROM outbox_parked_message AS parked WHERE parked.log_id = event.id),
    NULL, false
FROM outbox_message AS event
WHERE id > $1 AND id <= $2 AND occurred_at >= $3 AND ($4::timestamptz IS NULL OR occurred_at < $4)
ORDER BY id
LIMIT 1000

-- on sqlite
-- Times are Unix milliseconds.
SELECT
    id, shard, CAST(message_id AS BLOB), CAST(event_type AS TEXT),
    CAST(aggregate_type AS TEXT), CAST(aggregate_id AS TEXT), CAST(correlation_id AS TEXT), CAST(causation_id AS TEXT),
    max(CAST(occurred_at AS INTEGER), 0),
    CAST(unixepoch('subsec') * 1000 AS INTEGER),
    NULL,
    CAST(headers ->> '$.republishedfor' AS TEXT),
    (SELECT parked.lane IS NULL FROM outbox_parked_message AS parked WHERE parked.log_id = event.id),
    NULL, false
FROM outbox_message AS event
WHERE id > ?1 AND id <= ?2 AND occurred_at >= ?3 AND (?4 IS NULL OR occurred_at < ?4)
ORDER BY id
LIMIT 1000

-- on mysql
SELECT
    id, shard, message_id, event_type,
    aggregate_type, aggregate_id, correlation_id, causation_id,
    occurred_at,
    utc_timestamp(6),
    NULL,
    json_value(headers, '$.republishedfor'),
    (SELECT parked.lane IS NULL FROM outbox_parked_message AS parked WHERE parked.log_id = event.id),
    NULL, false
FROM outbox_message AS event
WHERE id > ?1 AND id <= ?2 AND occurred_at >= ?3 AND (?4 IS NULL OR occurred_at < ?4)
ORDER BY id
LIMIT 1000
