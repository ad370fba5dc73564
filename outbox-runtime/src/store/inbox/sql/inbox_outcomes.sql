-- $1 messages: the stored name of a consumer, a message id, and a key that makes the message a duplicate, or NULL.
-- Returns for each, in order, the content of its key, which is empty if that has none, whether it was handled itself, and
-- whether it is dead, behind a dead letter or discarded.

-- on postgres
-- Unlike EXISTS, these subqueries can't become a scan of the whole table.
SELECT
    (SELECT coalesce(content, '') FROM inbox_message WHERE consumer = given.consumer AND idempotency_key = given.key),
    (SELECT true FROM inbox_message WHERE message_id = given.id AND consumer || '' = given.consumer LIMIT 1) IS NOT NULL,
    (
        SELECT true FROM outbox_parked_message AS parked
        WHERE parked.message_id = given.id AND parked.consumer || '' IN (given.consumer, '@relay', '')
            AND (parked.discarded_at IS NOT NULL OR (
                SELECT waits_for FROM outbox_parked_lane WHERE consumer = parked.consumer AND lane = parked.lane
            ) IN ('operator', 'other_release'))
        LIMIT 1
    ) IS NOT NULL
FROM unnest((SELECT $1::text[]), (SELECT $2::uuid[]), (SELECT $3::text[]))
    WITH ORDINALITY AS given (consumer, id, key, place)
ORDER BY given.place

-- on sqlite
SELECT
    (SELECT coalesce(content, '') FROM inbox_message WHERE consumer = given.consumer AND idempotency_key = given.key),
    EXISTS (SELECT 1 FROM inbox_message WHERE message_id = given.id AND consumer || '' = given.consumer),
    EXISTS (
        SELECT 1 FROM outbox_parked_message AS parked
        WHERE parked.message_id = given.id AND parked.consumer || '' IN (given.consumer, '@relay', '')
            AND (parked.discarded_at IS NOT NULL OR (
                SELECT waits_for FROM outbox_parked_lane WHERE consumer = parked.consumer AND lane = parked.lane
            ) IN ('operator', 'other_release'))
    )
FROM (
    SELECT list.key AS place, value ->> 'consumer' AS consumer, unhex(value ->> 'id', '-') AS id, value ->> 'key' AS key
    FROM json_each(?1) AS list
) AS given
ORDER BY given.place

-- on mysql
SELECT
    (SELECT coalesce(content, '') FROM inbox_message WHERE consumer = given.consumer AND idempotency_key = given.key),
    (
        SELECT 1 FROM inbox_message FORCE INDEX (inbox_message_id)
        WHERE message_id = unhex(given.id) AND consumer = given.consumer LIMIT 1
    ) IS NOT NULL,
    (
        SELECT 1 FROM outbox_parked_message AS parked FORCE INDEX (outbox_parked_message_id)
        LEFT JOIN outbox_parked_lane AS lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane
        WHERE parked.message_id = unhex(given.id) AND parked.consumer IN (given.consumer, '@relay', '')
            AND (parked.discarded_at IS NOT NULL OR lane.waits_for IN ('operator', 'other_release'))
        LIMIT 1
    ) IS NOT NULL
FROM rows_of(?1) AS given
ORDER BY given.place
