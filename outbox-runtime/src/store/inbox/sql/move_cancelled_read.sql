-- The arguments and the result are those of move_keys_read.sql.
-- A cancelled job can be due long after the usual lifetime of its key.

-- on postgres
SELECT message_id::text AS place, json_build_array(
    replace(message_id::text, '-', ''), has_begun::integer, (extract(epoch FROM keep_until) * 1000000)::bigint
)::text
FROM inbox_cancellation
WHERE consumer = $1 AND message_id >= coalesce(nullif($2::text, ''), repeat('0', 32))::uuid
ORDER BY message_id
LIMIT 500

-- on sqlite
SELECT hex(message_id) AS place, json_array(hex(message_id), has_begun, keep_until * 1000)
FROM inbox_cancellation
WHERE consumer = ?1 AND message_id >= unhex(?2)
ORDER BY message_id
LIMIT 500

-- on mysql
SELECT hex(message_id) AS place, CAST(json_array(
    hex(message_id), has_begun + 0, timestampdiff(MICROSECOND, '1970-01-01', keep_until)
) AS CHAR)
FROM inbox_cancellation
WHERE consumer = ?1 AND message_id >= unhex(?2)
ORDER BY message_id
LIMIT 500
