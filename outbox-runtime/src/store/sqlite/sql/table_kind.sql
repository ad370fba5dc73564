-- $1 table, $2 schema. Returns the fields of `StoredTable`.
SELECT type = 'table' AS has_indexes,
    true AS is_lockable,
    type = 'table' AND NOT wr AS has_row_id,
    false AS is_partitioned,
    false AS has_row_security,
    (
        SELECT json_group_array(other.name)
        FROM {schema}.sqlite_master AS other, pragma_foreign_key_list(other.name, $2) AS reference
        WHERE other.type = 'table' AND reference."table" = $1 COLLATE NOCASE
            AND reference.on_delete IN ('CASCADE', 'SET NULL', 'SET DEFAULT')
    ) AS dependants,
    (SELECT json_group_array(sql) FROM {schema}.sqlite_master WHERE type = 'trigger' AND tbl_name = $1 COLLATE NOCASE)
        AS triggers,
    true AS is_updatable,
    -- The rest of the definition from its first CHECK on. PostgreSQL writes BETWEEN with comparisons too.
    (
        SELECT json_array(replace(substr(upper(sql), instr(upper(sql), 'CHECK')), 'BETWEEN', '<'))
        FROM {schema}.sqlite_master
        WHERE type = 'table' AND name = $1 COLLATE NOCASE AND sql LIKE '%CHECK%'
    ) AS checks,
    type IN ('view', 'virtual') AS refuses_add,
    false AS has_policy
FROM pragma_table_list($1)
WHERE schema = $2
