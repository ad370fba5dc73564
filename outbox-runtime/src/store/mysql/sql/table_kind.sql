-- ?1 table, ?2 database or NULL. Returns the kind and the text of each fact. A view has no engine. Only a user with the
-- privilege TRIGGER sees triggers. To find the dependants in other databases, MariaDB would open all tables.
SELECT 'engine', CAST(engine AS CHAR) FROM information_schema.tables
WHERE table_schema = coalesce(?2, database()) AND table_name = ?1 AND engine IS NOT NULL
UNION ALL
SELECT 'options', CAST(create_options AS CHAR) FROM information_schema.tables
WHERE table_schema = coalesce(?2, database()) AND table_name = ?1 AND create_options IS NOT NULL
UNION ALL
SELECT 'read_only_view', CAST(table_name AS CHAR) FROM information_schema.views
WHERE table_schema = coalesce(?2, database()) AND table_name = ?1 AND is_updatable = 'NO'
UNION ALL
SELECT 'dependant', CAST(table_name AS CHAR) FROM information_schema.referential_constraints
WHERE constraint_schema = coalesce(?2, database()) AND unique_constraint_schema = coalesce(?2, database())
    AND referenced_table_name = ?1 AND delete_rule IN ('CASCADE', 'SET NULL')
UNION ALL
SELECT 'trigger', CAST(coalesce(action_statement, '') AS CHAR) FROM information_schema.triggers
WHERE event_object_schema = coalesce(?2, database()) AND event_object_table = ?1
UNION ALL
SELECT 'check', CAST(replace(check_clause, ' between ', ' < ') AS CHAR)
FROM information_schema.check_constraints
/*!80000 JOIN information_schema.table_constraints USING (constraint_schema, constraint_name) */
WHERE constraint_schema = coalesce(?2, database()) AND table_name = ?1
UNION ALL
SELECT 'privilege', '' FROM (
    SELECT CAST(grantee AS CHAR) AS grantee FROM information_schema.user_privileges WHERE privilege_type = 'TRIGGER'
    UNION ALL
    SELECT CAST(grantee AS CHAR) FROM information_schema.schema_privileges
    WHERE privilege_type = 'TRIGGER' AND table_schema = coalesce(?2, database())
) AS granted
WHERE CAST(replace(grantee, char(39), '') AS BINARY) = CAST(current_user() AS BINARY)
