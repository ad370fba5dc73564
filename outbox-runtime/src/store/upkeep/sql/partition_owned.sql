-- $1 owner.

-- not on postgres

-- on sqlite
SELECT partition FROM inbox_partition WHERE owner = ?1 ORDER BY partition

-- on mysql
SELECT `partition` FROM inbox_partition WHERE owner = ?1 ORDER BY `partition`
