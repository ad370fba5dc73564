-- $1 minimum age, $2 the consumers whose keys stay. Moves `removed_until` past their keys, up to the first other key.
-- Returns it in Unix milliseconds, or no row.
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
