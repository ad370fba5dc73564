-- $1 table, $2 schema. Without a schema (NULL), all attached databases are searched, like SQLite does for a statement.
-- Returns the name and type of each column, whether it accepts NULL, whether it is generated, and whether it is part of
-- a foreign key.
SELECT name, type, NOT "notnull", hidden IN (2, 3), name IN (SELECT "from" FROM pragma_foreign_key_list($1, $2))
FROM pragma_table_xinfo($1, $2)
