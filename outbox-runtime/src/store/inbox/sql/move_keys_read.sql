-- $1 consumer, $2 the place of the first row, or empty. Returns a page: the place and the JSON of each row.

-- on postgres
SELECT idempotency_key, json_build_array(
    idempotency_key, replace(message_id::text, '-', ''), event_type
)::text
FROM inbox_message
WHERE consumer = $1 AND idempotency_key >= $2
ORDER BY idempotency_key
LIMIT 500

-- on sqlite
SELECT idempotency_key, json_array(
    idempotency_key, hex(message_id), event_type
)
FROM inbox_message
WHERE consumer = ?1 AND idempotency_key >= ?2
ORDER BY idempotency_key
LIMIT 500

-- on mysql
SELECT idempotency_key, CAST(json_array(
    idempotency_key, hex(message_id), event_type
) AS CHAR)
FROM inbox_message
WHERE consumer = ?1 AND idempotency_key >= ?2
ORDER BY idempotency_key
LIMIT 500
