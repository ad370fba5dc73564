-- $1 names of tables, views and indexes, $2 schema or NULL. Returns the findings: whether one is critical, its code,
-- the problem and the remedy. It reads only catalogs, so it needs no privileges and no migration.
WITH own AS MATERIALIZED (
    SELECT own.oid, own.oid::regclass::text AS name, own.relname, own.relkind
    FROM pg_class AS own
    JOIN pg_namespace AS schema ON schema.oid = own.relnamespace
    WHERE own.relname = ANY ($1::text[])
        AND own.relkind IN ('r', 'p', 'v')
        AND coalesce(schema.nspname = $2::text, pg_table_is_visible(own.oid))
)
SELECT
    true, 'read_privileges',
    format('the role %I may not use the schema %I', current_user, nspname),
    format('GRANT USAGE ON SCHEMA %I TO %I;', nspname, current_user)
FROM pg_namespace
WHERE nspname = $2 AND NOT has_schema_privilege(oid, 'USAGE')
UNION ALL
SELECT
    true, 'read_privileges',
    format('the role %I may not read %s table(s)', current_user, count(*)),
    format('GRANT SELECT ON %s TO %I;', string_agg(name, ', ' ORDER BY name), current_user)
FROM own
WHERE NOT has_table_privilege(oid, 'SELECT')
HAVING count(*) > 0
UNION ALL
SELECT
    false, 'write_privileges',
    format('the role %I may not change %s table(s), which services and repairs need', current_user, count(*)),
    format('GRANT INSERT, UPDATE, DELETE ON %s TO %I;', string_agg(name, ', ' ORDER BY name), current_user)
FROM own
WHERE relkind <> 'v' AND relname NOT LIKE '%outbox_migration' AND NOT (
    has_table_privilege(oid, 'INSERT') AND has_table_privilege(oid, 'UPDATE') AND has_table_privilege(oid, 'DELETE')
)
HAVING count(*) > 0
UNION ALL
SELECT
    false, 'sequence_privileges',
    format('the role %I may not read the sequence of %s, so it notices reused ids later or not at all', current_user, name),
    format('GRANT SELECT ON SEQUENCE %s TO %I;', link.objid::regclass, current_user)
FROM own
JOIN pg_depend AS link ON link.refobjid = own.oid AND link.classid = 'pg_class'::regclass
JOIN pg_sequence AS sequence ON sequence.seqrelid = link.objid
WHERE own.relname LIKE '%outbox_message' AND NOT has_sequence_privilege(sequence.seqrelid, 'SELECT, USAGE')
UNION ALL
SELECT
    false, 'time_index',
    format('%s has no index on `occurred_at`, so `outbox reconcile` reads all events', name),
    format(
        'CREATE INDEX CONCURRENTLY %I ON %s USING brin (occurred_at) WITH (autosummarize = on);',
        relname || '_occurred', name
    )
FROM own
WHERE relname LIKE '%outbox_message' AND relkind = 'r' AND pg_relation_size(oid) > 8 * 1024 * 1024 AND NOT EXISTS (
    SELECT FROM pg_index JOIN pg_attribute ON attrelid = indrelid AND attnum = indkey[0]
    WHERE indrelid = own.oid AND indisvalid AND attname = 'occurred_at'
)
UNION ALL
(
    SELECT
        false, 'prepared_transaction',
        format(
            'the transaction %L of %s has been prepared for %s; it can hold back the relay''s positions and vacuum',
            gid, owner, date_trunc('second', clock_timestamp() - prepared)
        ),
        format('if its coordinator is gone, end it: COMMIT PREPARED %L; or ROLLBACK PREPARED %L;', gid, gid)
    FROM pg_prepared_xacts
    WHERE database = current_database() AND prepared < clock_timestamp() - interval '1 second'
    ORDER BY prepared
    LIMIT 5
)
UNION ALL
SELECT
    false, setting.name,
    format('`%s` is off, so %s', setting.name, setting.risk),
    format('set `%s = on` for the server, and remove other values of the database and the role', setting.name)
FROM (
    VALUES
        ('fsync', 'a power cut can corrupt the database'),
        ('synchronous_commit', 'a crash can lose commits whose messages are already published or acknowledged'),
        ('autovacuum', 'the tables grow and get slow')
) AS setting (name, risk)
WHERE current_setting(setting.name) = 'off'
UNION ALL
SELECT
    false, 'read_only',
    CASE WHEN pg_is_in_recovery() THEN 'the server is a standby' ELSE 'transactions are read-only' END,
    'for services and repairs, use the primary server with `default_transaction_read_only = off`'
WHERE current_setting('transaction_read_only') = 'on'
UNION ALL
(
    SELECT
        false, 'long_transaction',
        format(
            'process %s of %s has been in a transaction for %s; it can hold back the relay''s positions and vacuum',
            pid, usename, date_trunc('second', clock_timestamp() - xact_start)
        ),
        coalesce(
            'it waits for a lock; check process ' || (pg_blocking_pids(pid))[1]::text,
            format('if it hangs, end it: SELECT pg_terminate_backend(%s);', pid)
        )
    FROM pg_stat_activity
    WHERE datname = current_database()
        AND backend_type = 'client backend'
        AND xact_start < clock_timestamp() - interval '1 minute'
    ORDER BY xact_start
    LIMIT 5
)
UNION ALL
SELECT
    false, 'inactive_slot',
    format('the replication slot %s has no reader, so the write-ahead log fills the disk', slot_name),
    format('start its reader; if it is no longer needed: SELECT pg_drop_replication_slot(%L);', slot_name)
FROM pg_replication_slots
WHERE NOT active AND restart_lsn IS NOT NULL AND (database IS NULL OR database = current_database())
