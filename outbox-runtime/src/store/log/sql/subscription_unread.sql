-- $1 group, $2 a partition or NULL for all, $3 event types, $4 maximum number of rows to check. Returns the group's
-- lowest position, the number of its unread events, and the number of checked rows.

-- on postgres, sqlite
WITH own AS MATERIALIZED (
    SELECT partition, position FROM outbox_subscription
    WHERE consumer_group = $1 AND consumer = '' AND state = 'reading' AND partition = coalesce($2, partition)
)
SELECT
    (SELECT min(position) FROM own),
    count(*) FILTER (WHERE seen.event_type = ANY ($3) AND (seen.shard IS NULL OR seen.id > own.position)), -- only postgres
    count(*) FILTER (WHERE seen.event_type IN (SELECT value FROM json_each(?3)) -- only sqlite
        AND (seen.shard IS NULL OR seen.id > own.position)), -- only sqlite
    count(*)
FROM (
    SELECT id, shard, event_type FROM outbox_message WHERE id > (SELECT min(position) FROM own) ORDER BY id LIMIT $4
) AS seen
LEFT JOIN own ON own.partition = seen.shard / 4

-- on mysql
SELECT min(position) AS position FROM outbox_subscription
    WHERE consumer_group = ?1 AND consumer = '' AND state = 'reading' AND `partition` = coalesce(?2, `partition`);
WITH own AS (
    SELECT `partition`, position FROM outbox_subscription
    WHERE consumer_group = ?1 AND consumer = '' AND state = 'reading' AND `partition` = coalesce(?2, `partition`)
)
SELECT
    (SELECT min(position) FROM own),
    count(CASE WHEN seen.event_type IN (?3)
        AND (seen.shard IS NULL OR seen.id > own.position) THEN 1 END),
    count(*)
FROM (
    SELECT id, shard, event_type FROM outbox_message WHERE id > ?found.position ORDER BY id LIMIT ?4
) AS seen
LEFT JOIN own ON own.partition = seen.shard DIV 4
