-- $1 number of partitions.

-- on postgres
SELECT EXISTS (
    SELECT FROM inbox_partition AS free WHERE free.owner IS NULL AND free.partition < $1
)

-- on sqlite
SELECT EXISTS (SELECT 1 FROM inbox_partition WHERE owner IS NULL AND partition < ?1)

-- on mysql
SELECT EXISTS (SELECT 1 FROM inbox_partition WHERE owner IS NULL AND `partition` < ?1)
