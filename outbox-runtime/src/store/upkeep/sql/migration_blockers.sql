-- $1 the quoted names of the outbox tables. Returns the processes whose transactions use one, the oldest first.

-- on postgres
-- Without the role `pg_read_all_stats`, the start of another role's transaction is NULL.
SELECT format('process %s', pid) || coalesce(' (' || nullif(application_name, '') || ')', '')
FROM pg_stat_activity
WHERE datname = current_database()
    AND coalesce(xact_start < statement_timestamp() - interval '500 milliseconds', true)
    AND pid IN (
        SELECT pid FROM pg_locks
        WHERE granted AND relation IN (SELECT to_regclass(name) FROM unnest($1::text[]) AS name)
    )
ORDER BY xact_start
LIMIT 5

-- on sqlite, mysql
-- MySQL shows other transactions only with the privilege PROCESS.
SELECT '' WHERE false
