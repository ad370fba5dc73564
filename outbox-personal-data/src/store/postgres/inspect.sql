-- Whether the tables exist, the database is in memory, and handlers lock it.
-- `to_regclass` could answer from a cache that is older than the lock of the migration.
SELECT EXISTS (SELECT FROM pg_class WHERE relname = 'personal_store' AND pg_table_is_visible(oid)), false, false
