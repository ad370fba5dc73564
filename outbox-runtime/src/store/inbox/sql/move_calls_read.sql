-- The arguments and the result are those of move_keys_read.sql.
-- A call can have its answer although its handler has not committed, or another consumer still needs it.

-- on postgres
SELECT id::text AS place, json_build_array(
    name, idempotency_key, replace(message_id::text, '-', ''), event_type, replace(call_key::text, '-', ''), state,
    attempts, (extract(epoch FROM first_sent_at) * 1000000)::bigint, answer
)::text
FROM inbox_call
WHERE consumer = $1 AND state IN ('answered', 'settled') AND id >= ('0' || $2::text)::bigint
ORDER BY id
LIMIT 500

-- on sqlite
SELECT CAST(id AS TEXT) AS place, json_array(
    name, idempotency_key, hex(message_id), event_type, hex(call_key), state, attempts, first_sent_at * 1000, answer
)
FROM inbox_call
WHERE consumer = ?1 AND state IN ('answered', 'settled') AND id >= CAST(?2 AS INTEGER)
ORDER BY id
LIMIT 500

-- on mysql
SELECT CAST(id AS CHAR) AS place, CAST(json_array(
    name, idempotency_key, hex(message_id), event_type, hex(call_key), state, attempts,
    timestampdiff(MICROSECOND, '1970-01-01', first_sent_at), answer
) AS CHAR)
FROM inbox_call
WHERE consumer = ?1 AND state IN ('answered', 'settled') AND id >= CAST(concat('0', ?2) AS SIGNED)
ORDER BY id
LIMIT 500
