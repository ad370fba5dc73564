-- $1 event types, $2 the lowest position, $3 maximum number of rows to check, $4 partitions with their positions. Returns
-- the number of these events above the positions, and the number of checked rows.

-- on postgres
SELECT count(*) FILTER (WHERE seen.event_type = ANY ($1) AND (seen.shard IS NULL OR seen.id > own.position)), count(*)
FROM (SELECT id, shard, event_type FROM outbox_message WHERE id > $2 ORDER BY id LIMIT $3) AS seen
LEFT JOIN unnest($4::bigint[], $5::bigint[]) AS own (partition, position) ON own.partition = seen.shard / 4

-- on sqlite
WITH own AS MATERIALIZED (SELECT value ->> 'partition' AS partition, value ->> 'position' AS position FROM json_each(?4))
SELECT count(*) FILTER (WHERE seen.event_type IN (SELECT value FROM json_each(?1)) AND (seen.shard IS NULL OR seen.id > own.position)), count(*)
FROM (SELECT id, shard, event_type FROM outbox_message WHERE id > ?2 ORDER BY id LIMIT ?3) AS seen
LEFT JOIN own ON own.partition = seen.shard / 4

-- on mysql
SELECT count(CASE WHEN seen.event_type IN (?1) AND (seen.shard IS NULL OR seen.id > own.position) THEN 1 END), count(*)
FROM (SELECT id, shard, event_type FROM outbox_message WHERE id > ?2 ORDER BY id LIMIT ?3) AS seen
LEFT JOIN rows_of(?4) AS own ON own.partition = seen.shard DIV 4
