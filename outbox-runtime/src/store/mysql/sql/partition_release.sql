-- ?1 owner, ?2 [partition, ...].
UPDATE inbox_partition FORCE INDEX (PRIMARY)
SET owner = NULL
WHERE owner = ?1 AND `partition` IN (?2)
