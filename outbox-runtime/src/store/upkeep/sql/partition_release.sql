-- on postgres
-- $1 owner, $2 partitions.
UPDATE inbox_partition AS own
SET owner = NULL
WHERE own.owner = $1 AND own.partition = ANY ($2::integer[])

-- on sqlite
-- ?1 owner, ?2 [partition, ...].
UPDATE inbox_partition
SET owner = NULL
WHERE owner = ?1 AND partition IN (SELECT value FROM json_each(?2))

-- on mysql
-- ?1 owner, ?2 [partition, ...].
UPDATE inbox_partition FORCE INDEX (PRIMARY)
SET owner = NULL
WHERE owner = ?1 AND `partition` IN (?2)
