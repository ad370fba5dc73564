-- The end of the write-ahead log, the size of the runtime's tables, and the rows of the inbox.
SELECT
    (pg_current_wal_insert_lsn() - '0/0')::float8,
    sum(pg_total_relation_size(oid))::float8,
    (SELECT count(*) FROM inbox_message)
FROM pg_class
WHERE relkind = 'r' AND relname <> 'accounts' AND relnamespace = 'public'::regnamespace
