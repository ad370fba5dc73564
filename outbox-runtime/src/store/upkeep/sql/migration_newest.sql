-- Returns the newest migration, also in tables of format 1.

-- on postgres, sqlite, mysql
SELECT coalesce(max(version), 0) FROM outbox_migration
