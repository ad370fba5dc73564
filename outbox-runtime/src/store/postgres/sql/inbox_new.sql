-- Arrays with one element for each message: $1 consumers, $2 idempotency keys, $3 lanes, $4 message ids. Returns for each
-- whether its reservation would succeed. Unlike EXISTS, these subqueries can't become a scan of the whole table.
SELECT ARRAY(
    SELECT (SELECT true FROM inbox_message WHERE consumer = m.consumer AND idempotency_key = m.key) IS NULL
        AND (SELECT true FROM outbox_parked_lane WHERE consumer = m.consumer AND lane = m.lane) IS NULL
        AND (SELECT true FROM inbox_cancellation WHERE message_id = m.id AND consumer = m.consumer) IS NULL
        AND (
            SELECT true FROM outbox_parked_message
            WHERE message_id = m.id AND lane || '' IS NULL AND consumer || '' IN (m.consumer, '', '@relay')
            LIMIT 1
        ) IS NULL
    FROM unnest((SELECT $1::text[]), (SELECT $2::text[]), (SELECT $3::text[]), (SELECT $4::uuid[]))
        WITH ORDINALITY AS m (consumer, key, lane, id, place)
    ORDER BY place
)
