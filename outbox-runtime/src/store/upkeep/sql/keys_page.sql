-- $1 first time, $2 last time, $3 maximum number of keys. Returns the time of the last of these keys, and their number.

-- not on postgres

-- on sqlite, mysql
SELECT max(processed_at), count(*) -- only sqlite
SELECT timestampdiff(MICROSECOND, '1970-01-01', max(processed_at)), count(*) -- only mysql
FROM (
    SELECT processed_at FROM inbox_message
    WHERE processed_at BETWEEN ?1 AND ?2 -- only sqlite
    WHERE processed_at >= TIMESTAMP '1970-01-01 00:00:00' + INTERVAL ?1 MICROSECOND -- only mysql
        AND processed_at <= TIMESTAMP '1970-01-01 00:00:00' + INTERVAL ?2 MICROSECOND -- only mysql
    ORDER BY processed_at
    LIMIT ?3
) AS page
