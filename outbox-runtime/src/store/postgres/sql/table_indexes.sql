-- $1 table. Returns the fields of `StoredIndex`. A violation names the index of the partition, so these are included, as
-- partial ones.
SELECT relname::text, indisunique, indpred IS NOT NULL OR indrelid <> to_regclass($1), NOT indimmediate,
    to_json(ARRAY(
        SELECT coalesce(attname::text, '')
        FROM unnest(indkey) WITH ORDINALITY AS part (number, n)
        LEFT JOIN pg_attribute ON attrelid = indrelid AND attnum = number
        WHERE n <= indnkeyatts
        ORDER BY n
    ))::text,
    pg_get_expr(indexprs, indrelid), pg_get_expr(indpred, indrelid)
FROM pg_index
JOIN pg_class ON pg_class.oid = indexrelid
WHERE indisvalid AND (indrelid = to_regclass($1) OR indrelid IN (SELECT relid FROM pg_partition_tree(to_regclass($1))))
