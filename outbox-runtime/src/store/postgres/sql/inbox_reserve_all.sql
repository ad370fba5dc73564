-- $1 consumer, and arrays with one element for each message: $2 idempotency keys, $3 message ids, $4 event types, $5 lanes,
-- $6 the runs that have republished them, $7 contents.
-- Each key must occur once. Inserts in the order of the arrays. Returns the server process, the parked lanes, and the
-- inserted keys, or NULL if all were inserted.
WITH parked AS MATERIALIZED (
    SELECT lane FROM outbox_parked_lane WHERE consumer = $1 AND lane = ANY ((SELECT $5::text[])::text[])
), given_up AS MATERIALIZED (
    SELECT message_id, NULL AS headers, true AS is_cancelled FROM inbox_cancellation
    WHERE message_id = ANY ((SELECT $3::uuid[])::uuid[]) AND consumer = $1
    UNION ALL
    SELECT message_id, headers, false FROM outbox_parked_message
    WHERE message_id = ANY ((SELECT $3::uuid[])::uuid[]) AND lane IS NULL AND consumer || '' IN ($1, '', '@relay')
), reserved AS (
    INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type, content)
    SELECT $1, idempotency_key, message_id, event_type, content
    FROM (
        SELECT unnest($2::text[]), unnest($3::uuid[]), unnest($4::text[]), unnest($5::text[]), unnest($6::text[]),
            unnest($7::text[])
    ) AS reservation (idempotency_key, message_id, event_type, lane, run, content)
    WHERE (lane IS NULL OR lane <> ALL (ARRAY(SELECT lane FROM parked)))
        AND NOT EXISTS (
            SELECT FROM given_up
            WHERE message_id = reservation.message_id AND (is_cancelled OR run IS NULL OR strpos(headers, run) > 0)
            -- A join could change the order.
            OFFSET 0
        )
    ON CONFLICT (consumer, idempotency_key) DO NOTHING
    RETURNING idempotency_key
)
SELECT
    pg_backend_pid(),
    ARRAY(SELECT lane FROM parked),
    CASE WHEN (SELECT count(*) FROM reserved) < cardinality($2) THEN ARRAY(SELECT idempotency_key FROM reserved) END
