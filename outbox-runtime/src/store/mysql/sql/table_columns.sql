-- ?1 table, ?2 database or NULL. Returns the fields of `StoredColumn`, and the expression of a generated column.
SELECT column_name,
    column_type,
    is_nullable = 'YES',
    column_default IS NOT NULL OR extra LIKE '%auto_increment%' OR coalesce(generation_expression, '') <> '',
    coalesce(generation_expression, '') <> '' AS is_computed,
    false AS is_identity,
    CAST(column_name AS CHAR) IN (
        SELECT CAST(used.column_name AS CHAR) FROM information_schema.key_column_usage AS used
        WHERE used.table_schema = coalesce(?2, database()) AND used.table_name = ?1
            AND used.referenced_table_name IS NOT NULL
    ) IS TRUE AS has_foreign_key,
    data_type IN ('datetime', 'timestamp', 'date') AS takes_time,
    CASE
        WHEN data_type IN ('decimal', 'float', 'double') THEN CAST(data_type AS CHAR)
        WHEN data_type IN ('tinyint', 'smallint', 'mediumint', 'int', 'bigint') THEN 'integer'
        WHEN data_type IN ('datetime', 'timestamp', 'time') THEN 'time'
    END AS conversion,
    CAST(coalesce(numeric_scale, datetime_precision) AS SIGNED) AS digits,
    0 AS arrays,
    NULL AS labels,
    extra LIKE '%auto_increment%' AS replaces_zero,
    collation_name IS NOT NULL AS has_collation,
    coalesce(generation_expression, '')
FROM information_schema.columns
WHERE table_schema = coalesce(?2, database()) AND table_name = ?1
ORDER BY ordinal_position
