-- $1 the newest migration that the program knows. Returns the newest applied migration, the oldest one that a program
-- must know to work with the unknown ones, whether the tables were converted from format 1, and whether migration 23 is
-- applied.

-- on postgres, sqlite
SELECT
    coalesce(max(version), 0),
    coalesce(max(coalesce(compatible_from, version)) FILTER (WHERE version > $1), 0),
    count(*) FILTER (WHERE version = 7) > 0,
    count(*) FILTER (WHERE version = 23) > 0
FROM outbox_migration

-- on mysql
SELECT
    coalesce(max(version), 0),
    coalesce(max(CASE WHEN version > ?1 THEN coalesce(compatible_from, version) END), 0),
    count(CASE WHEN version = 7 THEN 1 END) > 0,
    count(CASE WHEN version = 23 THEN 1 END) > 0
FROM outbox_migration
