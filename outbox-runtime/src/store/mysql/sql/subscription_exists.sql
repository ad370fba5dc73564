-- ?1 the table `outbox_start`. Returns whether it exists.
SELECT count(*) > 0 FROM information_schema.tables
WHERE table_schema = coalesce(?1.schema, database()) AND table_name = ?1.name
