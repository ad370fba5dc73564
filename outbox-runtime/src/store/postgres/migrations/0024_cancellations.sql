-- Lets a service read the state of its jobs and cancel them, and an operator stop a running one. Nothing else needs it.

-- The cancelled jobs. Each also has its key in `inbox_message`, which is what keeps it from running.
--   has_begun   whether its call may have had effects. NULL only within the transaction that cancels it
--   keep_until  until when retention keeps its key
CREATE TABLE IF NOT EXISTS inbox_cancellation (
    consumer     text        COLLATE "C" NOT NULL,
    message_id   uuid        NOT NULL,
    has_begun    boolean,
    cancelled_at timestamptz NOT NULL DEFAULT clock_timestamp(),
    keep_until   timestamptz NOT NULL,
    PRIMARY KEY (message_id, consumer)
);

CREATE INDEX IF NOT EXISTS inbox_cancellation_until ON inbox_cancellation (keep_until);

-- What the handlers of each instance allow. An instance of an earlier release has no rows.
--   may_repeat  its call has `on_unknown = repeat`
--   can_cancel  its key is the message id, and it has no `sequence`
CREATE TABLE IF NOT EXISTS inbox_handler (
    instance   uuid        NOT NULL,
    place      bigint      NOT NULL,
    consumer   text        COLLATE "C" NOT NULL,
    event_type text        COLLATE "C" NOT NULL,
    call_name  text        COLLATE "C",
    may_repeat boolean     NOT NULL,
    can_cancel boolean     NOT NULL,
    stored_at  timestamptz NOT NULL DEFAULT clock_timestamp(),
    PRIMARY KEY (instance, place)
);

DO $privileges$
DECLARE
    leases pg_class := (SELECT class FROM pg_class AS class WHERE reltype = pg_typeof(NULL::outbox_lease));
    created regtype;
    one record;
BEGIN
    -- A role that can use the leases can use these tables.
    FOREACH created IN ARRAY ARRAY[pg_typeof(NULL::inbox_cancellation), pg_typeof(NULL::inbox_handler)] LOOP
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

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (24, 'cancellations', 1);
