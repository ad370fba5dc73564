-- $1 table, $2 schema. Without a schema (NULL), all attached databases are searched, like SQLite does for a statement.
-- Returns the name and type of each column, whether it accepts NULL, and whether it is generated.
SELECT name, type, NOT "notnull", hidden IN (2, 3) FROM pragma_table_xinfo($1, $2)
