-- $1 the lowest position, $2 maximum number of rows to read, $3 partitions with positions; a partition can have several.
-- Returns a partition, a position, an event type, the number of these events above the position, and their last id. The
-- position is NULL for the events that are above none, and the partition for those without a shard.

-- on postgres
SELECT (seen.shard / 4)::bigint, own.position, seen.event_type, count(*), max(seen.id)
FROM (SELECT id, shard, event_type FROM outbox_message WHERE id > $1 ORDER BY id LIMIT $2) AS seen
LEFT JOIN unnest($3::bigint[], $4::bigint[]) AS own (partition, position)
    ON own.partition = seen.shard / 4 AND seen.id > own.position
GROUP BY 1, 2, 3

-- on sqlite
WITH own AS MATERIALIZED (SELECT value ->> 'partition' AS partition, value ->> 'position' AS position FROM json_each(?3))
SELECT CAST(seen.shard / 4 AS INTEGER), own.position, CAST(seen.event_type AS TEXT), count(*), max(seen.id)
FROM (SELECT id, shard, event_type FROM outbox_message WHERE id > ?1 ORDER BY id LIMIT ?2) AS seen
LEFT JOIN own ON own.partition = seen.shard / 4 AND seen.id > own.position
GROUP BY 1, 2, 3

-- on mysql
SELECT seen.shard DIV 4, own.position, seen.event_type, count(*), max(seen.id)
FROM (SELECT id, shard, event_type FROM outbox_message WHERE id > ?1 ORDER BY id LIMIT ?2) AS seen
LEFT JOIN rows_of(?3) AS own ON own.partition = seen.shard DIV 4 AND seen.id > own.position
GROUP BY 1, 2, 3
