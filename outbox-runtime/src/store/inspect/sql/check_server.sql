-- Returns the findings: whether one is critical, its code, the problem and the remedy.

-- on postgres
-- $1 names of tables, views and indexes, $2 schema or NULL. It reads only catalogs, so it needs no privileges and no
-- migration.
WITH own AS MATERIALIZED (
    SELECT own.oid, own.oid::regclass::text AS name, own.relname, own.relkind, own.relnamespace, own.relrowsecurity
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
    -- Neon stores the log on other servers, and its local files are only a cache.
    AND NOT (setting.name = 'fsync' AND concat(current_setting('neon.tenant_id', true), current_setting('neon.timeline_id', true)) <> '')
UNION ALL
SELECT
    false, 'connections',
    format('%s of the %s connections of the %s are in use, so another instance may get none', used, most, scope),
    format('lower `max_connections` of the pools, add a pooler, or raise %s', setting)
FROM (
    -- Each role sees these columns of all sessions.
    SELECT count(*), count(*) FILTER (WHERE datname = current_database()), count(*) FILTER (WHERE usename = session_user)
    FROM pg_stat_activity
    WHERE datid IS NOT NULL AND usesysid IS NOT NULL
) AS open (on_server, in_database, of_role),
LATERAL (
    VALUES
        (
            'server', '`max_connections` of the server', on_server,
            current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
                - coalesce(current_setting('reserved_connections', true)::int, 0)
        ),
        (
            'database', 'the CONNECTION LIMIT of the database', in_database,
            (SELECT datconnlimit FROM pg_database WHERE datname = current_database())
        ),
        ('role', 'the CONNECTION LIMIT of the role', of_role, (SELECT rolconnlimit FROM pg_roles WHERE rolname = session_user))
) AS limits (scope, setting, used, most)
WHERE most >= 0 AND used >= most * 0.8
UNION ALL
-- A service can choose its schema in a hook of its pool, so its URL alone does not show it.
SELECT
    false, 'other_schema',
    format('the schema %I has outbox tables', nspname),
    format('if they are those of this service, add `outbox_schema=%s` to the URL, and do not migrate without it', nspname)
FROM pg_class JOIN pg_namespace AS schema ON schema.oid = relnamespace
WHERE relname = ANY ($1::text[]) AND relname LIKE '%outbox_message' AND $2 IS NULL AND NOT EXISTS (SELECT FROM own)
UNION ALL
-- These are the roles with which Supabase, Neon and PostgREST serve tables over HTTP.
SELECT
    false, 'exposed_tables',
    format(
        '%s can read or change %s table(s), and so the payloads of events',
        string_agg(DISTINCT role.name, ', '), count(DISTINCT own.oid)
    ),
    format('REVOKE ALL ON %s FROM %s;', string_agg(DISTINCT own.name, ', '), string_agg(DISTINCT role.name, ', '))
FROM own, (
    SELECT oid, rolname::text FROM pg_roles WHERE rolname IN ('anon', 'anonymous', 'authenticated', 'web_anon')
    UNION ALL
    SELECT 0, 'public'
) AS role (oid, name)
WHERE has_schema_privilege(role.name, own.relnamespace, 'USAGE')
    AND has_table_privilege(role.name, own.oid, 'SELECT, INSERT, UPDATE, DELETE')
    AND (NOT own.relrowsecurity OR EXISTS (
        SELECT FROM pg_policy WHERE polrelid = own.oid AND polpermissive AND polroles && ARRAY[0::oid, role.oid]
    ))
HAVING count(*) > 0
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

-- on sqlite
-- Other settings, such as `synchronous`, belong to the connections of the service.
SELECT
    false, 'journal_mode',
    'the journal mode is ' || journal_mode || ', so readers and the writer block each other',
    'PRAGMA journal_mode = WAL;'
FROM pragma_journal_mode
WHERE journal_mode <> 'wal'

-- on mysql
-- `settings.rs` has those that stop an app.
SELECT
    false, 'innodb_flush_log_at_trx_commit',
    'a crash of the server can lose commits whose events are already published',
    'set innodb_flush_log_at_trx_commit = 1'
FROM DUAL WHERE @@innodb_flush_log_at_trx_commit NOT IN (1, 3)
UNION ALL
SELECT false, 'sync_binlog', 'a crash of the host can lose commits in the binary log', 'set sync_binlog = 1'
FROM DUAL WHERE @@log_bin AND @@sync_binlog <> 1
UNION ALL
SELECT true, 'innodb_read_only', 'innodb_read_only is on, as on a reader of Aurora, so each commit fails',
    'connect to the primary'
FROM DUAL WHERE @@innodb_read_only
