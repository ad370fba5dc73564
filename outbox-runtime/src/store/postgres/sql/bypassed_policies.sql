-- Returns up to 10 tables with row-level security that this role can read without their policies.
SELECT relname::text
FROM pg_class
WHERE relrowsecurity AND has_table_privilege(oid, 'SELECT') AND NOT row_security_active(oid)
ORDER BY 1
LIMIT 10
