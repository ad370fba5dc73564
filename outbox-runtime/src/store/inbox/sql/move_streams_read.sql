-- The arguments and the result are those of move_keys_read.sql.

-- on postgres
SELECT stream, json_build_array(
    stream, number, aggregate, (extract(epoch FROM occurred_at) * 1000000)::bigint
)::text
FROM inbox_sequence
WHERE consumer = $1 AND number IS NOT NULL AND stream >= $2
ORDER BY stream
LIMIT 500

-- on sqlite
SELECT stream, json_array(
    stream, number, aggregate, occurred_at * 1000
)
FROM inbox_sequence
WHERE consumer = ?1 AND number IS NOT NULL AND stream >= ?2
ORDER BY stream
LIMIT 500

-- on mysql
SELECT stream, CAST(json_array(
    stream, number, aggregate, timestampdiff(MICROSECOND, '1970-01-01', occurred_at)
) AS CHAR)
FROM inbox_sequence
WHERE consumer = ?1 AND number IS NOT NULL AND stream >= ?2
ORDER BY stream
LIMIT 500
