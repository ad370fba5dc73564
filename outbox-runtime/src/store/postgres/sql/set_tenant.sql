-- $1 name of the tenant's setting, $2 its value or NULL for its default, $3 `row_security` or NULL to keep it, $4 whether
-- the policies must apply. Sets both until the end of the transaction, and returns the fields of `EarlierSettings`.
SELECT earlier.*,
    CASE WHEN $4 THEN (
        SELECT polrelid::regclass::text
        FROM pg_policy
        WHERE NOT row_security_active(polrelid)
            AND (has_any_column_privilege(polrelid, 'SELECT, INSERT, UPDATE') OR has_table_privilege(polrelid, 'DELETE'))
        LIMIT 1
    ) END,
    set_config($1, $2, true),
    set_config('row_security', coalesce($3, earlier.row_security)::text, true)
FROM (
    -- OFFSET keeps this a subquery, which runs first.
    SELECT current_setting($1, true), current_setting('row_security')::boolean AS row_security, current_schema()::text,
        current_user::text
    OFFSET 0
) AS earlier
