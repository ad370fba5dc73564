-- ?1 number of partitions.
SELECT EXISTS (SELECT 1 FROM inbox_partition WHERE owner IS NULL AND `partition` < ?1)
