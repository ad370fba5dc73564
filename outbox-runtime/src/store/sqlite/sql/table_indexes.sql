-- $1 table, $2 schema or NULL. Returns the name of each index, whether it is unique, whether it is partial, and its
-- columns, with an empty name for an expression. An INTEGER PRIMARY KEY has no index.
SELECT list.name, list."unique", list.partial,
    (SELECT json_group_array(coalesce(name, '')) FROM pragma_index_info(list.name, $2))
FROM pragma_index_list($1, $2) AS list
UNION ALL
SELECT '', true, false, json_group_array(name) FROM pragma_table_info($1, $2) WHERE pk > 0 HAVING count(*) = 1
