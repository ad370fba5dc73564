-- Returns until when retention has removed keys, as move_keys_read.sql returns a row.

-- on postgres
SELECT '', (extract(epoch FROM greatest(removed_until, 'epoch')) * 1000000)::bigint::text
FROM inbox_retention
-- PostgreSQL needs the types of the unused arguments.
CROSS JOIN (SELECT $1::text, $2::text) AS unused

-- on sqlite
SELECT '', CAST(removed_until * 1000 AS TEXT) FROM inbox_retention

-- on mysql
SELECT '', CAST(timestampdiff(MICROSECOND, '1970-01-01', removed_until) AS CHAR) FROM inbox_retention
