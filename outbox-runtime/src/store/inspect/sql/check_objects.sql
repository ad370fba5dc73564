-- on postgres
-- $1 names of tables, views and indexes, $2 schema or NULL. Returns those that exist, largest first. A table has its
-- estimated rows, and its bytes with indexes.
SELECT
    own.relname::text,
    CASE WHEN own.relkind = 'r' AND own.reltuples >= 0 THEN own.reltuples::bigint END,
    CASE WHEN own.relkind = 'r' THEN pg_total_relation_size(own.oid) END
FROM pg_class AS own
JOIN pg_namespace AS schema ON schema.oid = own.relnamespace
WHERE own.relname = ANY ($1::text[]) AND coalesce(schema.nspname = $2::text, pg_table_is_visible(own.oid))
ORDER BY 3 DESC, 1

-- on sqlite
-- ?1 names of tables, views and indexes as JSON. Returns those that exist, without sizes: SQLite would read all pages.
SELECT name, NULL, NULL FROM sqlite_schema WHERE name IN (SELECT value FROM json_each(?1))

-- on mysql
-- ?1 names of tables, views and indexes, ?2 database or NULL. Returns those that exist, largest first. A table has its
-- estimated rows, and its bytes with indexes.
SELECT table_name, table_rows, data_length + index_length FROM information_schema.tables
WHERE table_schema = coalesce(?2, database()) AND table_name IN (?1)
UNION
SELECT index_name, NULL, NULL FROM information_schema.statistics
WHERE table_schema = coalesce(?2, database()) AND index_name IN (?1)
ORDER BY 3 DESC, 1
