-- ?1 minimum age, ?2 the consumers whose keys stay. Moves `removed_until` past their keys, up to the first other key.
-- Returns it in Unix milliseconds, or no row.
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
