-- $1 minimum age, $2 the consumers whose keys stay. Moves `removed_until` past their keys, up to the first other key.
-- Returns it in Unix milliseconds, or no row.

-- on postgres
WITH bounds (since, until) AS MATERIALIZED (
    SELECT coalesce((SELECT removed_until FROM inbox_retention), '-infinity'), statement_timestamp() - $1 * interval '1 second'
)
INSERT INTO inbox_retention AS known (removed_until)
SELECT processed_at FROM inbox_message
WHERE processed_at > (SELECT since FROM bounds) AND processed_at < coalesce((
    SELECT processed_at FROM inbox_message
    WHERE processed_at >= (SELECT since FROM bounds) AND processed_at < (SELECT until FROM bounds)
        AND consumer <> ALL ($2::text[])
    ORDER BY processed_at LIMIT 1
), (SELECT until FROM bounds))
ORDER BY processed_at DESC LIMIT 1
ON CONFLICT (only_row) DO UPDATE SET removed_until = greatest(known.removed_until, excluded.removed_until);

SELECT floor(extract(epoch FROM greatest(removed_until, 'epoch')) * 1000)::bigint FROM inbox_retention

-- on sqlite
WITH bounds (since, until) AS MATERIALIZED (
    SELECT coalesce((SELECT removed_until FROM inbox_retention), 0), CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?1
)
INSERT INTO inbox_retention (only_row, removed_until)
SELECT 1, processed_at FROM inbox_message
WHERE processed_at > (SELECT since FROM bounds) AND processed_at < coalesce((
    SELECT processed_at FROM inbox_message
    WHERE processed_at >= (SELECT since FROM bounds) AND processed_at < (SELECT until FROM bounds)
        AND consumer NOT IN (SELECT value FROM json_each(?2))
    ORDER BY processed_at LIMIT 1
), (SELECT until FROM bounds))
ORDER BY processed_at DESC LIMIT 1
ON CONFLICT (only_row) DO UPDATE SET removed_until = excluded.removed_until;

SELECT removed_until FROM inbox_retention

-- on mysql
SELECT timestampdiff(MICROSECOND, '1970-01-01', coalesce((
    SELECT processed_at FROM inbox_message
    WHERE processed_at >= coalesce((SELECT removed_until FROM inbox_retention), TIMESTAMP '1970-01-01 00:00:00')
        AND processed_at < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
        AND NOT json_contains(?2, json_quote(consumer))
    ORDER BY processed_at LIMIT 1
), utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND)) AS micros;
SELECT timestampdiff(MICROSECOND, '1970-01-01', processed_at) AS micros FROM inbox_message
WHERE processed_at < TIMESTAMP '1970-01-01 00:00:00' + INTERVAL ?found.micros MICROSECOND
ORDER BY processed_at DESC LIMIT 1;
INSERT INTO inbox_retention (only_row, removed_until)
VALUES (1, TIMESTAMP '1970-01-01 00:00:00' + INTERVAL ?found.micros MICROSECOND)
ON DUPLICATE KEY UPDATE
    removed_until = greatest(removed_until, TIMESTAMP '1970-01-01 00:00:00' + INTERVAL ?found.micros MICROSECOND);
SELECT timestampdiff(MICROSECOND, '1970-01-01', removed_until) DIV 1000 FROM inbox_retention
