-- Like `migrations_applied.sql`, for tables of format 1.

-- on postgres, sqlite, mysql
SELECT version, version FROM outbox_migration
