-- ?1 tables, ?2 database or NULL. Returns each one that services change: its database, its name, whether the user may
-- read, insert and update, and the quoted user. Unlike the tables of grants, this one includes roles.
SELECT table_schema, table_name, privileges LIKE 'select,insert,update%',
    concat(quote(regexp_replace(current_user(), '@[^@]*$', '')), '@', quote(substring_index(current_user(), '@', -1)))
FROM information_schema.columns
WHERE table_schema = coalesce(?2, database()) AND table_name IN (?1) AND ordinal_position = 1
    AND table_name NOT LIKE '%parked' AND table_name NOT LIKE '%migration'
ORDER BY table_name
