-- $1 a table of events, $2 `message_id` or `aggregate_id`. Returns the statement that creates the optional index on that
-- column, unless the table has it. Aggregate ids of other writers can be too long for an index.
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
