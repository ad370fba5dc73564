-- ?1 a table of events, ?2 `message_id` or `aggregate_id`. Returns the statement that creates the optional index on that
-- column, unless the table has it.
SELECT format('CREATE INDEX %s_%s ON %s (%s);', ?1, ?2, ?1, ?2)
WHERE NOT EXISTS (
    SELECT 1 FROM pragma_index_list(?1) AS list, pragma_index_info(list.name) AS part
    WHERE NOT list.partial AND part.seqno = 0 AND part.name = ?2
)
