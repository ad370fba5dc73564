-- ?1 the table of migrations. Returns the names of its columns.
SELECT column_name FROM information_schema.columns
WHERE table_schema = coalesce(?1.schema, database()) AND table_name = ?1.name
