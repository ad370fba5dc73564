-- ?1 a table of events, ?2 `message_id` or `aggregate_id`. Returns the statement that creates the optional index on
-- that column, unless the table has it.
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
