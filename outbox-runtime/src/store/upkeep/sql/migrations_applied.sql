-- Returns each applied migration, and the oldest one that a program must know to work with its tables.

-- on postgres, sqlite, mysql
SELECT version, coalesce(compatible_from, version) FROM outbox_migration
