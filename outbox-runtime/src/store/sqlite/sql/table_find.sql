-- $1 table, $2 schema or NULL. Returns its schema and its name as they are defined.
SELECT schema, name
FROM pragma_table_list($1)
WHERE schema = coalesce($2, schema) COLLATE NOCASE
ORDER BY schema <> 'temp', schema <> 'main'
LIMIT 1
