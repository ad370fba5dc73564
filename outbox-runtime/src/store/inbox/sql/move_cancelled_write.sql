-- $1 consumer, $2 a JSON array with the rows of move_cancelled_read.sql.

-- on postgres
INSERT INTO inbox_cancellation (consumer, message_id, has_begun, keep_until)
SELECT
    $1, (value ->> 0)::uuid, (value ->> 1)::boolean, timestamptz 'epoch' + (value ->> 2)::bigint * interval '1 microsecond'
FROM json_array_elements($2::text::json)
ON CONFLICT DO NOTHING

-- on sqlite
INSERT INTO inbox_cancellation (consumer, message_id, has_begun, keep_until, cancelled_at)
SELECT ?1, unhex(value ->> 0), value ->> 1, (value ->> 2) / 1000, CAST(unixepoch('subsec') * 1000 AS INTEGER)
FROM json_each(?2)
WHERE true
ON CONFLICT DO NOTHING

-- on mysql
INSERT INTO inbox_cancellation (consumer, message_id, has_begun, keep_until)
SELECT ?1, unhex(given.id), given.begun, TIMESTAMP '1970-01-01 00:00:00' + INTERVAL given.micros MICROSECOND
FROM json_table(?2, '$[*]' COLUMNS (id CHAR(32) PATH '$[0]', begun BIGINT PATH '$[1]', micros BIGINT PATH '$[2]')) AS given
ON DUPLICATE KEY UPDATE consumer = inbox_cancellation.consumer
