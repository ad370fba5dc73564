-- $1 table, $2 schema. Returns the fields of `StoredIndex`. An INTEGER PRIMARY KEY has no index.
SELECT list.name, list."unique", list.partial, false,
    (SELECT json_group_array(coalesce(name, '')) FROM pragma_index_info(list.name, $2)),
    (SELECT substr(sql, instr(sql, '(')) FROM {schema}.sqlite_master WHERE type = 'index' AND name = list.name),
    (
        SELECT substr(sql, instr(upper(sql), 'WHERE')) FROM {schema}.sqlite_master
        WHERE type = 'index' AND name = list.name AND list.partial
    )
FROM pragma_index_list($1, $2) AS list
UNION ALL
SELECT '', true, false, false, json_group_array(name), NULL, NULL
FROM pragma_table_info($1, $2) WHERE pk > 0 HAVING count(*) = 1
