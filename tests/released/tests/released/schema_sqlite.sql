SELECT printf('%s column %s %s %d %d', object.name, field.name, field.type, field."notnull", field.pk)
FROM sqlite_schema AS object, pragma_table_info(object.name) AS field
UNION ALL
SELECT printf('%s %s %s', tbl_name, type, sql) FROM sqlite_schema WHERE type IN ('index', 'trigger')
