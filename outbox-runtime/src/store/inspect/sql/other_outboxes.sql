-- $1 the own schema or NULL, $2 the own prefix. Returns the other outboxes: the schema ($1 if it is the own one), the
-- prefix, and whether a usual mistake explains the difference. These are a missing schema, a missing prefix, both, and a
-- schema for tables that have none.

-- on postgres
-- It reads only catalogs, so it needs no privileges. A search path without `public` is a choice, not a missing schema.
SELECT
    CASE WHEN is_own_schema THEN $1::text ELSE schema END,
    prefix,
    CASE
        WHEN is_own_schema THEN $2::text = ''
        WHEN $1 IS NULL THEN current_schema() = 'public' AND $2 IN ('', prefix)
        ELSE is_visible AND prefix = $2
    END IS TRUE AS is_near
FROM (
    SELECT
        nspname::text AS schema,
        left(relname, -16) AS prefix,
        pg_table_is_visible(pg_class.oid) AS is_visible,
        coalesce(nspname = $1::text, pg_table_is_visible(pg_class.oid)) AS is_own_schema
    FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
    WHERE relkind = 'r' AND right(relname, 16) = 'outbox_migration'
) AS other
WHERE NOT (is_own_schema AND prefix = $2)
ORDER BY is_near DESC, schema, prefix
LIMIT 50

-- on sqlite
SELECT ?1, substr(name, 1, length(name) - 16), ?2 = ''
FROM sqlite_schema
WHERE type = 'table' AND substr(name, -16) = 'outbox_migration' AND lower(name) <> lower(?2 || 'outbox_migration')
ORDER BY name
LIMIT 50

-- on mysql
-- A schema is a database. The server's other databases are left out, because they can be copies of the same service.
SELECT
    CASE WHEN is_own_schema THEN ?1 ELSE database() END,
    prefix,
    CASE WHEN is_own_schema THEN ?2 = '' ELSE prefix = ?2 END
FROM (
    SELECT 1 AS is_own_schema, left(table_name, char_length(table_name) - 16) AS prefix FROM information_schema.tables
    WHERE table_schema = coalesce(?1, database()) AND right(table_name, 16) = 'outbox_migration'
    UNION ALL
    SELECT 0, left(table_name, char_length(table_name) - 16) FROM information_schema.tables
    WHERE table_schema = database() AND ?1 <> database() AND right(table_name, 16) = 'outbox_migration'
) AS other
WHERE NOT (is_own_schema AND prefix = ?2)
ORDER BY 3 DESC, 1, 2
LIMIT 50
