-- $1 consumer, and arrays with one element for each message: $2 idempotency keys, $3 message ids, $4 event types, $5 lanes,
-- $6 the runs that have republished them, $7 contents.
-- Each key must occur once. Inserts in the order of the arrays. Returns the server process, the parked lanes, and the
-- inserted keys, or NULL if all were inserted.
WITH parked AS MATERIALIZED (
    SELECT lane FROM outbox_parked_lane WHERE consumer = $1 AND lane = ANY ((SELECT $5::text[])::text[])
), reserved AS (
    INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type, content)
    SELECT $1, idempotency_key, message_id, event_type, content
    FROM (
        SELECT unnest($2::text[]), unnest($3::uuid[]), unnest($4::text[]), unnest($5::text[]), unnest($6::text[]),
            unnest($7::text[])
    ) AS reservation (idempotency_key, message_id, event_type, lane, run, content)
    WHERE (lane IS NULL OR lane <> ALL (ARRAY(SELECT lane FROM parked)))
        -- Unlike EXISTS, these subqueries can't become a scan of the whole table, and keep the order.
        AND (SELECT true FROM inbox_cancellation WHERE message_id = reservation.message_id AND consumer = $1) IS NULL
        AND (
            SELECT true FROM outbox_parked_message
            WHERE message_id = reservation.message_id AND lane || '' IS NULL AND consumer || '' IN ($1, '', '@relay')
                AND (run IS NULL OR strpos(headers, run) > 0)
            LIMIT 1
        ) IS NULL
    ON CONFLICT (consumer, idempotency_key) DO NOTHING
    RETURNING idempotency_key
)
SELECT
    pg_backend_pid(),
    ARRAY(SELECT lane FROM parked),
    CASE WHEN (SELECT count(*) FROM reserved) < cardinality($2) THEN ARRAY(SELECT idempotency_key FROM reserved) END
