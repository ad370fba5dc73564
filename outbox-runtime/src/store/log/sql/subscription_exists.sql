-- $1 the table `outbox_start`.

-- on postgres
-- Returns whether it exists and has had a row.
SELECT coalesce(pg_relation_size(to_regclass($1)) > 0, false)

-- on sqlite
-- Returns whether it exists.
SELECT EXISTS (SELECT 1 FROM pragma_table_info(?1, 'main'))

-- on mysql
-- Returns whether it exists.
SELECT count(*) > 0 FROM information_schema.tables
WHERE table_schema = coalesce(?1.schema, database()) AND table_name = ?1.name
