-- ?1 table, ?2 database or NULL. Returns the fields of `ForeignKeyColumn`.
SELECT CAST(constraint_name AS CHAR), CAST(column_name AS CHAR), CAST(referenced_table_name AS CHAR),
    CAST(referenced_column_name AS CHAR), false
FROM information_schema.key_column_usage
WHERE table_schema = coalesce(?2, database()) AND table_name = ?1 AND referenced_table_name IS NOT NULL
ORDER BY constraint_name
