-- $1 minimum age, $2 number of newest keys to keep. Returns the time before which keys can be removed. With too few keys,
-- there may be none.

-- on postgres
SELECT (extract(epoch FROM least(statement_timestamp() - $1 * interval '1 second', newest)) * 1000000)::bigint
FROM (
    SELECT timestamptz 'infinity' AS newest WHERE $2::bigint = 0
    UNION ALL
    (SELECT processed_at FROM inbox_message WHERE $2 > 0 ORDER BY processed_at DESC OFFSET greatest($2 - 1, 0) LIMIT 1)
) AS kept

-- on sqlite
SELECT min(CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?1, CASE WHEN ?2 = 0 THEN 9223372036854775807 ELSE (
    SELECT processed_at FROM inbox_message ORDER BY processed_at DESC LIMIT 1 OFFSET max(?2 - 1, 0)
) END)

-- on mysql
SELECT timestampdiff(MICROSECOND, '1970-01-01', least(
    utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND,
    coalesce(
        (SELECT min(processed_at) FROM (SELECT processed_at FROM inbox_message ORDER BY processed_at DESC LIMIT ?2) AS newest),
        utc_timestamp(6)
    )
))
