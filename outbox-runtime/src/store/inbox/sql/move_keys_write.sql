-- $1 consumer, $2 a JSON array with the rows of move_keys_read.sql.
-- A key gets the current time. With its old one, retention could remove it before the new service has read its event.

-- on postgres
INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type, content)
SELECT
    $1, value ->> 0, (value ->> 1)::uuid, value ->> 2, value ->> 3
FROM json_array_elements($2::text::json)
ON CONFLICT DO NOTHING

-- on sqlite
INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type, content)
SELECT
    ?1, value ->> 0, unhex(value ->> 1), value ->> 2, value ->> 3
FROM json_each(?2)
WHERE true
ON CONFLICT DO NOTHING

-- on mysql
INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type, content)
SELECT
    ?1, given.idempotency_key, unhex(given.message_id), given.event_type, given.content
FROM json_table(?2, '$[*]' COLUMNS (
    idempotency_key LONGTEXT CHARACTER SET utf8mb4 PATH '$[0]', message_id LONGTEXT CHARACTER SET utf8mb4 PATH '$[1]',
    event_type LONGTEXT CHARACTER SET utf8mb4 PATH '$[2]', content LONGTEXT CHARACTER SET utf8mb4 PATH '$[3]'
)) AS given
ON DUPLICATE KEY UPDATE consumer = inbox_message.consumer
