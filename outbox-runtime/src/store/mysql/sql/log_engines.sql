-- ?1 names of tables, ?2 database or NULL. Returns those that don't use InnoDB.
SELECT table_name, engine FROM information_schema.tables
WHERE table_schema = coalesce(?2, database()) AND table_name IN (?1) AND engine <> 'InnoDB'
