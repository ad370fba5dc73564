-- Returns the newest migration, also in tables of format 1.
SELECT coalesce(max(version), 0) FROM outbox_migration
