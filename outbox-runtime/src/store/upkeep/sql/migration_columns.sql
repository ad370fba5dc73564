-- $1 the table of migrations. Returns the names of its columns.

-- on postgres
SELECT attname::text FROM pg_attribute WHERE attrelid = to_regclass($1) AND attnum > 0 AND NOT attisdropped

-- on sqlite
SELECT name FROM pragma_table_info(?1, 'main')

-- on mysql
SELECT column_name FROM information_schema.columns
WHERE table_schema = coalesce(?1.schema, database()) AND table_name = ?1.name
