-- $1 the table of migrations without a schema. If the current schema is `public`, returns others that have such a table.

-- on postgres, sqlite, mysql
SELECT nspname::text FROM pg_class JOIN pg_namespace AS own ON own.oid = relnamespace -- only postgres
WHERE relname = $1 AND current_schema() = 'public' ORDER BY 1 LIMIT 20 -- only postgres
SELECT ?1 LIMIT 0 -- only sqlite, mysql
