-- ?1 table, ?2 database or NULL. Returns each part of an index: the index, whether it is unique, and the column or the
-- expression. The primary key is first.
SELECT index_name, non_unique = 0, coalesce(column_name, ''), /*!80000 expression */ /*M! NULL */
FROM information_schema.statistics
WHERE table_schema = coalesce(?2, database()) AND table_name = ?1
ORDER BY index_name <> 'PRIMARY', index_name, seq_in_index
