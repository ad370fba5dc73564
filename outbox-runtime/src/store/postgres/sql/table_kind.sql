-- $1 table. Returns whether it is not a view or a foreign table, and whether this role can lock its rows.
SELECT relkind IN ('r', 'p'), relkind IN ('r', 'p') AND has_any_column_privilege(oid, 'UPDATE')
FROM pg_class
WHERE oid = to_regclass($1)
