-- ?1 owner.
SELECT `partition` FROM inbox_partition WHERE owner = ?1 ORDER BY `partition`
