-- $1 name of the tenant's setting. If it is empty, returns up to 10 tables that this transaction has used under
-- row-level security. Each has a query for whether a row is visible that has a value in all columns of its policies.
SELECT class.oid::regclass::text, format(
    'SELECT EXISTS (SELECT FROM %s WHERE %s %s)',
    class.oid::regclass,
    string_agg(DISTINCT format('%I::text <> %L', used.attname, ''), ' AND '),
    -- A locking read applies the policies for updates too.
    CASE WHEN bool_or(held.mode = 'RowExclusiveLock') AND has_table_privilege(class.oid, 'UPDATE') THEN
        'FOR KEY SHARE SKIP LOCKED'
    END
)
FROM pg_class AS class
JOIN pg_locks AS held ON held.relation = class.oid AND held.pid = pg_backend_pid()
JOIN pg_policy AS policy ON policy.polrelid = class.oid
JOIN pg_depend AS link ON link.classid = 'pg_policy'::regclass AND link.objid = policy.oid AND link.refobjid = class.oid
JOIN pg_attribute AS used ON used.attrelid = class.oid AND used.attnum = link.refobjsubid
WHERE coalesce(current_setting($1::text, true), '') = ''
GROUP BY class.oid, class.relkind
-- The count keeps the server from asking for the size of other tables, which waits for their locks.
HAVING CASE WHEN count(*) > 0 AND row_security_active(class.oid) THEN
    class.relkind = 'p' OR pg_relation_size(class.oid) > 0
END
ORDER BY 1
LIMIT 10
