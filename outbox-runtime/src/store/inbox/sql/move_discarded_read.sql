-- The arguments and the result are those of move_keys_read.sql.
-- A discarded message has left no key, so the new service would handle it. One that was parked without a key has never
-- reached a handler, and the new service must get it.

-- on postgres
SELECT id::text AS place, json_build_array(
    idempotency_key, replace(message_id::text, '-', ''), event_type
)::text
FROM outbox_parked_message
WHERE consumer = $1 AND discarded_at IS NOT NULL AND idempotency_key IS NOT NULL AND id >= ('0' || $2::text)::bigint
ORDER BY id
LIMIT 500

-- on sqlite
SELECT CAST(id AS TEXT) AS place, json_array(
    idempotency_key, hex(message_id), event_type
)
FROM outbox_parked_message
WHERE consumer = ?1 AND discarded_at IS NOT NULL AND idempotency_key IS NOT NULL AND id >= CAST(?2 AS INTEGER)
ORDER BY id
LIMIT 500

-- on mysql
SELECT CAST(id AS CHAR) AS place, CAST(json_array(
    idempotency_key, hex(message_id), event_type
) AS CHAR)
FROM outbox_parked_message
WHERE consumer = ?1 AND discarded_at IS NOT NULL AND idempotency_key IS NOT NULL AND id >= CAST(concat('0', ?2) AS SIGNED)
ORDER BY id
LIMIT 500
