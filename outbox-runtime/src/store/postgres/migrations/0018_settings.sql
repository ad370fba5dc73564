-- Stores what a service has decided, so that no process can undo it. Programs work without this migration.

-- The retentions that apps have declared. The longest one of each subject applies.
--   subject       outbox, journal, inbox, requests or dead_letters
--   consumer      empty, unless the inbox keys of this consumer have a longer lifetime
--   age           in milliseconds. The highest possible number keeps the rows for ever
--   declared_at   when an instance last declared it. It is up to an hour too old
CREATE TABLE outbox_retention (
    subject     text        COLLATE "C" NOT NULL,
    consumer    text        COLLATE "C" NOT NULL,
    age         bigint      NOT NULL,
    at_least    bigint      NOT NULL,
    archives    boolean     NOT NULL,
    declared_at timestamptz NOT NULL,
    PRIMARY KEY (subject, consumer, age, at_least, archives)
);

-- How the relays deliver the events, at most one row: database, in_process, adapter, debezium or custom.
CREATE TABLE outbox_broker (
    only_row boolean PRIMARY KEY DEFAULT true CHECK (only_row),
    kind     text    NOT NULL
);

-- The outboxes of other services that were added to this inbox later, each with its highest id at that time.
CREATE TABLE inbox_source (
    service text   COLLATE "C" PRIMARY KEY,
    last_id bigint NOT NULL
);

DO $privileges$
DECLARE
    leases pg_class := (SELECT class FROM pg_class AS class WHERE reltype = pg_typeof(NULL::outbox_lease));
    created regtype;
    one record;
BEGIN
    -- A role that can use the leases can use the settings.
    FOREACH created IN ARRAY ARRAY[
        pg_typeof(NULL::outbox_retention), pg_typeof(NULL::outbox_broker), pg_typeof(NULL::inbox_source)
    ] LOOP
        EXECUTE format('ALTER TABLE %s OWNER TO %s', created, leases.relowner::regrole);
        FOR one IN
            SELECT privilege_type, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END AS receiver
            FROM aclexplode(leases.relacl)
        LOOP
            EXECUTE format('GRANT %s ON %s TO %s', one.privilege_type, created, one.receiver);
        END LOOP;
    END LOOP;
END
$privileges$;

-- The search for the lowest id passes all removed events until the next vacuum, by default a fifth of the table.
-- The lock blocks no commit. It can wait for a manual vacuum or an index build, and the setting is not worth that.
DO $vacuum$
DECLARE
    events pg_class := (SELECT class FROM pg_class AS class WHERE reltype = pg_typeof(NULL::outbox_message));
    change text := format('ALTER TABLE %s SET (autovacuum_vacuum_scale_factor = 0.02)', events.oid::regclass);
    former_timeout text := current_setting('lock_timeout');
BEGIN
    IF events.relkind = 'r'
        AND current_setting('autovacuum_vacuum_scale_factor')::float8 > 0.02
        AND NOT EXISTS (SELECT FROM unnest(events.reloptions) AS own (setting) WHERE setting LIKE 'autovacuum%')
    THEN
        PERFORM set_config('lock_timeout', '5s', true);
        EXECUTE change;
        PERFORM set_config('lock_timeout', former_timeout, true);
    END IF;
EXCEPTION WHEN lock_not_available OR insufficient_privilege THEN
    RAISE WARNING '%; run this later: %', SQLERRM, change;
END
$vacuum$;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (18, 'settings', 1);
