-- Returns events by id, without republished ones, and whether each is refused: an operator has discarded it, or the
-- inbox may have removed its key. $1 only ids above, $2 only ids up to, $3 maximum number, $4 consumer, or NULL if it
-- belongs to another service. Optional conditions, or NULL: $5 event types, $6 aggregate type, $7 aggregate id, $8 only
-- events since, $9 only events before, $10 aggregate ids.

-- on postgres
SELECT
    event.id,
    EXISTS (
        SELECT FROM outbox_parked_message AS parked
        WHERE parked.message_id = event.message_id
            AND parked.discarded_at IS NOT NULL
            AND parked.consumer IN ('@relay', $4::text)
    )
    OR EXISTS (
        SELECT FROM inbox_retention AS known WHERE $4::text IS NOT NULL AND event.occurred_at <= known.removed_until
    ) AS is_refused,
    event.message_id, event.aggregate_type, event.aggregate_id
FROM outbox_message AS event
WHERE event.id > $1
    AND event.id <= $2
    -- The operator ->> fails on the escapes of NUL and of a lone surrogate.
    AND CASE WHEN event.headers::text LIKE '%"republishedfor"%' THEN
        regexp_replace(event.headers::text, '\\u(0000|d[89a-f]..)', '\\u003f', 'gi')::json ->> 'republishedfor'
    END IS NULL
    AND ($5::text[] IS NULL OR event.event_type = ANY ($5))
    AND ($6::text IS NULL OR event.aggregate_type = $6)
    AND ($7::text IS NULL OR event.aggregate_id = $7)
    AND ($8::timestamptz IS NULL OR event.occurred_at >= $8)
    AND ($9::timestamptz IS NULL OR event.occurred_at < $9)
    AND ($10::text[] IS NULL OR event.aggregate_id IN (SELECT unnest($10::text[])))
ORDER BY event.id
LIMIT $3

-- on sqlite, mysql
SELECT
    event.id,
    EXISTS (
        SELECT 1 FROM outbox_parked_message AS parked
        WHERE parked.message_id = event.message_id
            AND parked.discarded_at IS NOT NULL
            AND parked.consumer IN ('@relay', ?4)
    )
    OR EXISTS (
        SELECT 1 FROM inbox_retention AS known WHERE ?4 IS NOT NULL AND event.occurred_at <= known.removed_until
    ) AS is_refused,
    event.message_id, event.aggregate_type, event.aggregate_id
FROM outbox_message AS event
WHERE event.id > ?1
    AND event.id <= ?2
    AND (event.headers ->> '$.republishedfor') IS NULL -- only sqlite
    AND (?5 IS NULL OR event.event_type IN (SELECT value FROM json_each(?5))) -- only sqlite
    AND (json_value(event.headers, '$.republishedfor')) IS NULL -- only mysql
    AND (?5 IS NULL OR event.event_type IN (?5)) -- only mysql
    AND (?6 IS NULL OR event.aggregate_type = ?6)
    AND (?7 IS NULL OR event.aggregate_id = ?7)
    AND (?8 IS NULL OR event.occurred_at >= ?8)
    AND (?9 IS NULL OR event.occurred_at < ?9)
    AND (?10 IS NULL OR event.aggregate_id IN (SELECT value FROM json_each(?10))) -- only sqlite
    AND (?10 IS NULL OR event.aggregate_id IN (?10)) -- only mysql
ORDER BY event.id
LIMIT ?3
