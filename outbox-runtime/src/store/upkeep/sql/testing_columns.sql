-- Returns the columns of the tables that a test can read: the schema if the name needs it, the table, the column, `sequence`
-- if one fills it or `key` if it is in the primary key, whether it has a foreign key, and whether policies hide rows.

-- on postgres
SELECT
    CASE WHEN NOT pg_table_is_visible(own.oid) THEN nspname::text END,
    relname::text,
    attname::text,
    CASE WHEN attidentity <> '' OR EXISTS (
        SELECT 1 FROM pg_attrdef WHERE adrelid = own.oid AND adnum = attnum AND pg_get_expr(adbin, adrelid) LIKE '%nextval(%'
    ) THEN 'sequence' WHEN attnum = ANY (SELECT unnest(conkey) FROM pg_constraint WHERE conrelid = own.oid AND contype = 'p')
    THEN 'key' ELSE '' END,
    EXISTS (SELECT 1 FROM pg_constraint WHERE conrelid = own.oid AND contype = 'f' AND attnum = ANY (conkey)),
    row_security_active(own.oid)
FROM pg_class AS own
JOIN pg_namespace AS schema ON schema.oid = relnamespace
JOIN pg_attribute ON attrelid = own.oid AND attnum > 0 AND NOT attisdropped
WHERE relkind IN ('r', 'p') AND NOT relispartition AND relpersistence <> 't'
    AND nspname NOT IN ('pg_catalog', 'information_schema')
    -- Tests that set their own schema may share the database.
    AND (pg_table_is_visible(own.oid) OR current_schema() = 'public')
    AND has_schema_privilege(schema.oid, 'USAGE') AND has_table_privilege(own.oid, 'SELECT')
    AND NOT EXISTS (SELECT 1 FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = own.oid AND deptype = 'e')
ORDER BY 1, 2, attnum

-- on sqlite
SELECT NULL, own.name, one.name,
    CASE WHEN one.pk = 0 THEN '' WHEN one.type LIKE 'INTEGER' AND max(one.pk) OVER (PARTITION BY own.name) = 1
    THEN 'sequence' ELSE 'key' END,
    one.name IN (SELECT "from" FROM pragma_foreign_key_list(own.name)),
    false
FROM pragma_table_list AS own, pragma_table_info(own.name) AS one
WHERE own.schema = 'main' AND own.type = 'table' AND own.name NOT GLOB 'sqlite_*'
ORDER BY own.name, one.cid

-- on mysql
SELECT NULL, CAST(table_name AS CHAR), CAST(column_name AS CHAR),
    CASE WHEN extra LIKE '%auto_increment%' THEN 'sequence' WHEN column_key = 'PRI' THEN 'key' ELSE '' END,
    (CAST(table_name AS CHAR), CAST(column_name AS CHAR)) IN (
        SELECT CAST(used.table_name AS CHAR), CAST(used.column_name AS CHAR) FROM information_schema.key_column_usage AS used
        WHERE used.table_schema = database() AND used.referenced_table_name IS NOT NULL
    ) IS TRUE,
    false
FROM information_schema.columns
WHERE table_schema = database() AND privileges LIKE '%select%' AND CAST(table_name AS CHAR) IN (
    SELECT CAST(own.table_name AS CHAR) FROM information_schema.tables AS own
    WHERE own.table_schema = database() AND own.table_type NOT IN ('VIEW', 'SEQUENCE')
)
ORDER BY 2, ordinal_position
