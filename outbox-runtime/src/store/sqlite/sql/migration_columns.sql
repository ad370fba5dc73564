-- ?1 the table of migrations. Returns the names of its columns.
SELECT name FROM pragma_table_info(?1, 'main')
