-- ?1 maximum number of rows to count. Counts the rows above the position of their shard, and all rows without a
-- shard. Returns the count, whether the maximum was reached, the id and the age in milliseconds of the first row, and
-- the difference between the newest id and the lowest position. The first row is not a republished event, because that
-- has the time of the original.
WITH lowest AS (
    SELECT min(position) AS position FROM outbox_shard
),
look AS (
    SELECT
        count(*) AS checked,
        count(CASE WHEN seen.id > coalesce(own.position, 0) THEN 1 END) AS pending,
        min(CASE WHEN seen.id > coalesce(own.position, 0) AND NOT seen.is_republished THEN seen.id END) AS oldest
    FROM (
        SELECT
            message.id,
            message.shard,
            (json_value(message.headers, '$.republishedfor')) IS NOT NULL AS is_republished
        FROM outbox_message AS message
        WHERE message.id > (SELECT min(position) FROM outbox_shard)
        ORDER BY message.id
        LIMIT ?1
    ) AS seen
    LEFT JOIN outbox_shard AS own ON own.shard = seen.shard
)
SELECT
    look.pending,
    look.checked >= ?1,
    look.oldest,
    greatest(timestampdiff(MICROSECOND, oldest.occurred_at, utc_timestamp(6)) DIV 1000, 0),
    greatest(coalesce((SELECT max(message.id) FROM outbox_message AS message), 0) - lowest.position, 0)
FROM look
CROSS JOIN lowest
LEFT JOIN outbox_message AS oldest ON oldest.id = look.oldest
