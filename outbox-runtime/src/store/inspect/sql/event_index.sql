-- $1 a table of events, $2 `message_id` or `aggregate_id`. Returns the statement that creates the optional index on
-- that column, unless the table has it.

-- on postgres
-- Aggregate ids of other writers can be too long for an index.
SELECT format('CREATE INDEX CONCURRENTLY ON %s %s;', $1::text::regclass, CASE $2::text
    WHEN 'message_id' THEN '(message_id)'
    ELSE '(left(aggregate_id, 255) COLLATE "C", id) WHERE aggregate_id IS NOT NULL'
END)
WHERE NOT EXISTS (
    SELECT FROM pg_index
    WHERE indrelid = $1::regclass AND indisvalid AND pg_get_indexdef(indexrelid) ~ CASE $2
        WHEN 'message_id' THEN ' USING (btree|hash) \(message_id[,)]'
        ELSE ' USING btree \("left"\(aggregate_id, 255\) COLLATE "C", id\)'
    END AND coalesce(pg_get_expr(indpred, indrelid) = format('(%s IS NOT NULL)', $2), true)
)

-- on sqlite
SELECT format('CREATE INDEX %s_%s ON %s (%s);', ?1, ?2, ?1, ?2)
WHERE NOT EXISTS (
    SELECT 1 FROM pragma_index_list(?1) AS list, pragma_index_info(list.name) AS part
    WHERE NOT list.partial AND part.seqno = 0 AND part.name = ?2
)

-- on mysql
SELECT concat(
    'CREATE INDEX ', ?1.name, '_', ?2, ' ON ', concat_ws('.', ?1.schema, ?1.name),
    ' (', ?2, if(?2 = 'aggregate_id', '(200)', ''), ');'
)
FROM DUAL
WHERE NOT EXISTS (
    SELECT 1 FROM information_schema.statistics
    WHERE table_schema = coalesce(?1.schema, database()) AND table_name = ?1.name AND seq_in_index = 1
        AND column_name = ?2
)
