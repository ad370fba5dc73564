-- ?1 names of tables, views and indexes, ?2 database or NULL. Returns those that exist, largest first. A table has its
-- estimated rows, and its bytes with indexes.
SELECT table_name, table_rows, data_length + index_length FROM information_schema.tables
WHERE table_schema = coalesce(?2, database()) AND table_name IN (?1)
UNION
SELECT index_name, NULL, NULL FROM information_schema.statistics
WHERE table_schema = coalesce(?2, database()) AND index_name IN (?1)
ORDER BY 3 DESC, 1
