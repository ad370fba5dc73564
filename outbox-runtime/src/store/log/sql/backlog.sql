-- $1 maximum number of rows to count. Counts the rows above the position of their shard, and all rows without a
-- shard. Returns the count, whether the maximum was reached, the id and the age in milliseconds of the first row, and
-- the difference between the newest id and the lowest position. The first row is not a republished event, because that
-- has the time of the original.

-- on postgres
WITH lowest AS MATERIALIZED (
    SELECT min(every.position) AS position FROM outbox_shard AS every
),
look AS MATERIALIZED (
    SELECT
        count(*) AS rows,
        count(*) FILTER (WHERE seen.id > coalesce(own.position, 0)) AS pending,
        min(seen.id) FILTER (WHERE seen.id > coalesce(own.position, 0) AND NOT seen.is_republished) AS oldest
    FROM (
        SELECT
            message.id,
            message.shard,
            -- The operator ->> would fail on headers of other programs that contain \u0000.
            coalesce(message.headers::text LIKE '%"republishedfor"%', false) AS is_republished
        FROM outbox_message AS message
        WHERE message.id > (SELECT lowest.position FROM lowest)
        ORDER BY message.id
        LIMIT $1
    ) AS seen
    LEFT JOIN outbox_shard AS own ON own.shard = seen.shard
)
SELECT
    look.pending,
    look.rows >= $1,
    look.oldest,
    CASE
        WHEN oldest.occurred_at BETWEEN timestamptz '0001-01-01 00:00:00+00' AND timestamptz '9999-12-31 00:00:00+00'
        THEN greatest(extract(epoch FROM clock_timestamp() - oldest.occurred_at) * 1000, 0)::bigint
        ELSE 0
    END,
    greatest((SELECT max(message.id) FROM outbox_message AS message) - lowest.position, 0)
FROM look
CROSS JOIN lowest
LEFT JOIN outbox_message AS oldest ON oldest.id = look.oldest

-- on sqlite
WITH lowest AS MATERIALIZED (
    SELECT min(position) AS position FROM outbox_shard
),
look AS MATERIALIZED (
    SELECT
        count(*) AS rows,
        count(*) FILTER (WHERE seen.id > coalesce(own.position, 0)) AS pending,
        min(seen.id) FILTER (WHERE seen.id > coalesce(own.position, 0) AND NOT seen.is_republished) AS oldest
    FROM (
        SELECT
            message.id,
            message.shard,
            (message.headers ->> '$.republishedfor') IS NOT NULL AS is_republished
        FROM outbox_message AS message
        WHERE message.id > (SELECT position FROM lowest)
        ORDER BY message.id
        LIMIT ?1
    ) AS seen
    LEFT JOIN outbox_shard AS own ON own.shard = seen.shard
)
SELECT
    look.pending,
    look.rows >= ?1,
    look.oldest,
    max(CAST(unixepoch('subsec') * 1000 AS INTEGER) - CAST(oldest.occurred_at AS INTEGER), 0),
    max(coalesce((SELECT max(message.id) FROM outbox_message AS message), 0) - lowest.position, 0)
FROM look
CROSS JOIN lowest
LEFT JOIN outbox_message AS oldest ON oldest.id = look.oldest

-- on mysql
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
