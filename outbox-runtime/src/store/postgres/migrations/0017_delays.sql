-- Lets operators see how long messages wait for their consumers. Programs work without this migration.

-- A row for each minute in which an instance has seen a consumer's messages wait. Rows are deleted after a day.
--   minute      minutes since 1970
--   at_broker   the delay at the broker and in the instance at `sampled_at`, in milliseconds
--   longest     the longest delay of the minute, also of parked messages
CREATE TABLE inbox_delay (
    minute     bigint      NOT NULL,
    consumer   text        COLLATE "C" NOT NULL,
    instance   uuid        NOT NULL,
    sampled_at timestamptz NOT NULL,
    at_broker  bigint      NOT NULL,
    longest    bigint      NOT NULL,
    PRIMARY KEY (minute, consumer, instance)
);

DO $privileges$
DECLARE
    leases pg_class := (SELECT class FROM pg_class AS class WHERE reltype = pg_typeof(NULL::outbox_lease));
    created regtype := pg_typeof(NULL::inbox_delay);
    one record;
BEGIN
    -- A role that can use the leases can use the delays.
    EXECUTE format('ALTER TABLE %s OWNER TO %s', created, leases.relowner::regrole);
    FOR one IN
        SELECT privilege_type, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END AS receiver
        FROM aclexplode(leases.relacl)
    LOOP
        EXECUTE format('GRANT %s ON %s TO %s', one.privilege_type, created, one.receiver);
    END LOOP;
END
$privileges$;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (17, 'delays', 1);
