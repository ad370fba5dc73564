-- $1 consumer, $2 the place of the first row, or empty. Returns a page: the place and the JSON of each row.
-- The outbox of another service can lack the column `content`. The inner query then reads that of the page, which is NULL.

-- on postgres
SELECT idempotency_key, json_build_array(
    idempotency_key, replace(message_id::text, '-', ''), event_type,
    (SELECT content FROM inbox_message WHERE consumer = page.consumer AND idempotency_key = page.idempotency_key)
)::text
FROM (
    SELECT consumer, idempotency_key, message_id, event_type, NULL AS content FROM inbox_message
    WHERE consumer = $1 AND idempotency_key >= $2
    ORDER BY idempotency_key
    LIMIT 500
) AS page
ORDER BY idempotency_key

-- on sqlite
SELECT idempotency_key, json_array(
    idempotency_key, hex(message_id), event_type,
    (SELECT content FROM inbox_message WHERE consumer = page.consumer AND idempotency_key = page.idempotency_key)
)
FROM (
    SELECT consumer, idempotency_key, message_id, event_type, NULL AS content FROM inbox_message
    WHERE consumer = ?1 AND idempotency_key >= ?2
    ORDER BY idempotency_key
    LIMIT 500
) AS page
ORDER BY idempotency_key

-- on mysql
SELECT idempotency_key, CAST(json_array(
    idempotency_key, hex(message_id), event_type,
    (SELECT content FROM inbox_message WHERE consumer = page.consumer AND idempotency_key = page.idempotency_key)
) AS CHAR)
FROM (
    SELECT consumer, idempotency_key, message_id, event_type, NULL AS content FROM inbox_message
    WHERE consumer = ?1 AND idempotency_key >= ?2
    ORDER BY idempotency_key
    LIMIT 500
) AS page
ORDER BY idempotency_key
