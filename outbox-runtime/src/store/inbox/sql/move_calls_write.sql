-- $1 consumer, $2 a JSON array with the rows of move_calls_read.sql.

-- on postgres
INSERT INTO inbox_call (
    consumer, name, idempotency_key, message_id, event_type, call_key, state, attempts, first_sent_at, answer
)
SELECT
    $1, value ->> 0, value ->> 1, (value ->> 2)::uuid, value ->> 3, (value ->> 4)::uuid, value ->> 5,
    (value ->> 6)::bigint, timestamptz 'epoch' + (value ->> 7)::bigint * interval '1 microsecond', value ->> 8
FROM json_array_elements($2::text::json)
ON CONFLICT DO NOTHING

-- on sqlite
INSERT INTO inbox_call (
    consumer, name, idempotency_key, message_id, event_type, call_key, state, attempts, first_sent_at, answer
)
SELECT
    ?1, value ->> 0, value ->> 1, unhex(value ->> 2), value ->> 3, unhex(value ->> 4), value ->> 5, value ->> 6,
    (value ->> 7) / 1000, value ->> 8
FROM json_each(?2)
WHERE true
ON CONFLICT DO NOTHING

-- on mysql
INSERT INTO inbox_call (
    consumer, name, idempotency_key, message_id, event_type, call_key, state, attempts, first_sent_at, answer
)
SELECT
    ?1, given.name, given.idempotency_key, unhex(given.message_id), given.event_type, unhex(given.call_key),
    given.state, given.attempts, TIMESTAMP '1970-01-01 00:00:00' + INTERVAL given.first_sent_at MICROSECOND,
    given.answer
FROM json_table(?2, '$[*]' COLUMNS (
    name LONGTEXT CHARACTER SET utf8mb4 PATH '$[0]', idempotency_key LONGTEXT CHARACTER SET utf8mb4 PATH '$[1]',
    message_id LONGTEXT CHARACTER SET utf8mb4 PATH '$[2]', event_type LONGTEXT CHARACTER SET utf8mb4 PATH '$[3]',
    call_key LONGTEXT CHARACTER SET utf8mb4 PATH '$[4]', state LONGTEXT CHARACTER SET utf8mb4 PATH '$[5]',
    attempts BIGINT PATH '$[6]', first_sent_at BIGINT PATH '$[7]', answer LONGTEXT CHARACTER SET utf8mb4 PATH '$[8]'
)) AS given
ON DUPLICATE KEY UPDATE consumer = inbox_call.consumer
