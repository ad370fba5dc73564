-- $1 table, $2 schema. Returns the fields of `ForeignKeyColumn`. No pragma shows which key is deferred, so one such key
-- counts for all of its table.
SELECT CAST(part.id AS TEXT), part."from", part."table",
    coalesce(part."to", (SELECT name FROM pragma_table_info(part."table", $2) WHERE pk = part.seq + 1), ''),
    EXISTS (
        SELECT 1 FROM {schema}.sqlite_master
        WHERE type = 'table' AND name = $1 COLLATE NOCASE AND sql LIKE '%DEFERRABLE%INITIALLY%DEFERRED%'
    )
FROM pragma_foreign_key_list($1, $2) AS part
ORDER BY part.id
