-- $1 table, $2 schema. Returns the fields of `StoredColumn`. An INTEGER PRIMARY KEY gets the row id.
SELECT name,
    type AS declared_type,
    NOT "notnull" AS is_nullable,
    dflt_value IS NOT NULL OR hidden > 0 OR (pk = 1 AND type LIKE 'INTEGER' AND max(pk) OVER () = 1) AS has_default,
    hidden IN (2, 3) AS is_computed,
    false AS is_identity,
    name IN (SELECT "from" FROM pragma_foreign_key_list($1, $2)) AS has_foreign_key,
    NOT (type LIKE '%INT%' OR type LIKE '%BOOL%' OR type LIKE '%REAL%') AS takes_time,
    -- https://sqlite.org/datatype3.html#determination_of_column_affinity
    CASE
        WHEN type LIKE '%INT%' THEN 'number'
        WHEN type LIKE '%CHAR%' OR type LIKE '%CLOB%' OR type LIKE '%TEXT%' THEN 'text'
        WHEN type LIKE '%BLOB%' OR type = '' THEN NULL
        WHEN type LIKE '%REAL%' OR type LIKE '%FLOA%' OR type LIKE '%DOUB%' THEN 'real'
        WHEN type LIKE 'ANY' AND (SELECT strict FROM pragma_table_list($1) WHERE schema = $2) THEN NULL
        ELSE 'number'
    END AS conversion,
    NULL AS digits,
    0 AS arrays,
    NULL AS labels
FROM pragma_table_xinfo($1, $2)
