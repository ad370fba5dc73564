-- $1 first time, $2 the time before which to stop, $3 maximum number of keys. Returns the time of the last of these keys,
-- and their number.

-- on postgres, sqlite, mysql
SELECT (extract(epoch FROM max(processed_at)) * 1000000)::bigint, count(*) -- only postgres
SELECT max(processed_at), count(*) -- only sqlite
SELECT timestampdiff(MICROSECOND, '1970-01-01', max(processed_at)), count(*) -- only mysql
FROM (
    SELECT processed_at FROM inbox_message
    WHERE processed_at >= (SELECT timestamptz 'epoch' + $1::bigint * interval '1 microsecond') -- only postgres
        AND processed_at < (SELECT timestamptz 'epoch' + $2::bigint * interval '1 microsecond') -- only postgres
    WHERE processed_at >= ?1 AND processed_at < ?2 -- only sqlite
    WHERE processed_at >= TIMESTAMP '1970-01-01 00:00:00' + INTERVAL ?1 MICROSECOND -- only mysql
        AND processed_at < TIMESTAMP '1970-01-01 00:00:00' + INTERVAL ?2 MICROSECOND -- only mysql
    ORDER BY processed_at
    -- With a known limit, PostgreSQL could read and sort the whole range.
    LIMIT (SELECT $3::bigint) -- only postgres
    LIMIT ?3 -- only sqlite, mysql
) AS page
