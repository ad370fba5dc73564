-- Lets operators see running jobs and failure events. Only handlers with `final_failure` need this migration. It adds no
-- column and no foreign key, because their locks would wait for a handler that runs for minutes.

-- The handlers and external calls that have been running for some seconds. A row counts while its instance has a lease.
--   is_on_time   it is the message's first attempt, and runs within a timeout that the user has set
--   occurred_at  the time of its event, if the message is not parked and so holds back its reader
CREATE TABLE inbox_running (
    instance    uuid        NOT NULL,
    consumer    text        COLLATE "C" NOT NULL,
    message_id  uuid        NOT NULL,
    event_type  text        NOT NULL,
    call_name   text,
    is_on_time  boolean     NOT NULL,
    occurred_at timestamptz,
    started_at  timestamptz NOT NULL,
    PRIMARY KEY (instance, consumer, message_id)
);

-- What is known about a parked message that has failed for good.
--   event_type  the failure event that was raised
--   is_final    the message was finished with that event
--   may_repeat  the result of its external call is unknown, and needs no settlement
CREATE TABLE inbox_failure (
    parked_id  bigint  PRIMARY KEY,
    event_type text,
    is_final   boolean NOT NULL,
    may_repeat boolean NOT NULL
);

DO $privileges$
DECLARE
    leases pg_class := (SELECT class FROM pg_class AS class WHERE reltype = pg_typeof(NULL::outbox_lease));
    created regtype;
    one record;
BEGIN
    -- A role that can use the leases can use these tables.
    FOREACH created IN ARRAY ARRAY[pg_typeof(NULL::inbox_running), pg_typeof(NULL::inbox_failure)] LOOP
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

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (22, 'jobs', 1);
