-- $1 table. Returns the fields of `StoredTable`. A trigger has the text of its function, and of the functions that this
-- one names.
SELECT relkind IN ('r', 'p') AS has_indexes,
    relkind IN ('r', 'p') AND has_any_column_privilege(c.oid, 'UPDATE') AS is_lockable,
    relkind IN ('r', 'p') AND has_table_privilege(c.oid, 'SELECT') AS has_row_id,
    relkind = 'p' AS is_partitioned,
    relrowsecurity AS has_row_security,
    (
        SELECT json_agg(dependant.relname)::text
        FROM pg_constraint
        JOIN pg_class AS dependant ON dependant.oid = conrelid
        WHERE confrelid = c.oid AND conparentid = 0 AND confdeltype IN ('c', 'n', 'd')
    ) AS dependants,
    (
        SELECT json_agg(concat_ws(' ', pg_get_triggerdef(t.oid), own.prosrc, (
            SELECT string_agg(called.prosrc, ' ')
            FROM regexp_matches(own.prosrc, '(\w+)"?\s*\(', 'g') AS word
            JOIN pg_proc AS called ON called.proname IN (word[1]::name, lower(word[1])::name)
        )))::text
        FROM pg_trigger AS t
        JOIN pg_proc AS own ON own.oid = tgfoid
        -- A partition can have triggers of its own.
        WHERE tgrelid = ANY (c.oid || ARRAY(SELECT inhrelid FROM pg_inherits WHERE inhparent = c.oid))
            AND (tgrelid = c.oid OR tgparentid = 0) AND NOT tgisinternal AND tgenabled <> 'D'
    ) AS triggers,
    has_any_column_privilege(c.oid, 'UPDATE')
        AND (NOT relrowsecurity OR EXISTS (SELECT 1 FROM pg_policy WHERE polrelid = c.oid AND polcmd IN ('w', '*')))
        AS is_updatable,
    (SELECT json_agg(pg_get_constraintdef(oid))::text FROM pg_constraint WHERE conrelid = c.oid AND contype = 'c') AS checks,
    -- ON CONFLICT needs a view that PostgreSQL itself inserts into (8), without INSTEAD OF INSERT (68) or a rule.
    relkind IN ('f', 'm') OR relkind = 'v' AND (
        pg_relation_is_updatable(c.oid, false) & 8 = 0
        OR EXISTS (SELECT 1 FROM pg_trigger WHERE tgrelid = c.oid AND tgtype & 68 = 68)
        OR EXISTS (SELECT 1 FROM pg_rewrite WHERE ev_class = c.oid AND ev_type IN ('2', '3'))
    ) AS refuses_add,
    EXISTS (
        -- A view reads its tables as its owner, unless it has `security_invoker`. Without a reader, the role reads them.
        WITH RECURSIVE source (id, reader) AS (
            SELECT c.oid, NULL::oid
            UNION
            SELECT refobjid, CASE WHEN (
                SELECT option_value::boolean FROM pg_options_to_table(view.reloptions) WHERE option_name = 'security_invoker'
            ) IS NOT true THEN view.relowner END
            FROM source
            JOIN pg_class AS view ON view.oid = id AND view.relkind = 'v'
            JOIN pg_rewrite ON ev_class = id
            JOIN pg_depend ON (classid, objid, refclassid) = ('pg_rewrite'::regclass, pg_rewrite.oid, 'pg_class'::regclass)
        )
        SELECT FROM source
        JOIN pg_class AS base ON base.oid = id AND base.relrowsecurity
        JOIN pg_policy ON polrelid = id
        LEFT JOIN pg_roles ON pg_roles.oid = reader
        WHERE reader IS NULL OR NOT (rolsuper OR rolbypassrls)
            AND (base.relforcerowsecurity OR NOT pg_has_role(reader, base.relowner, 'USAGE'))
    ) AS has_policy
FROM pg_class AS c
WHERE c.oid = to_regclass($1)
