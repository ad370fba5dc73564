-- Stores the schedules of recurring events. Programs without them work without this migration.

-- A tick is raised in the transaction that advances `next_at`.
--   name            the declared name, or the event type, a slash and the business key
--   raises_missed   whether each missed tick is raised, or only the newest
--   last_at         the planned time of the last tick. No tick up to it is raised again
--   fingerprint     identifies the definition of a declared schedule. Only instances that have it raise its ticks
--   declared_until  the end of their lease. Another definition can replace it then
--   problem         why the schedule can't be evaluated
CREATE TABLE outbox_recurring (
    name           text        COLLATE "C" PRIMARY KEY,
    expression     text        NOT NULL,
    time_zone      text        NOT NULL,
    raises_missed  boolean     NOT NULL,
    event_type     text        NOT NULL,
    schema_version integer     NOT NULL CHECK (schema_version > 0),
    payload        text        NOT NULL CHECK (payload::json IS NOT NULL),
    headers        text        CHECK (headers IS NULL OR headers::json IS NOT NULL),
    producer       text        NOT NULL,
    next_at        timestamptz NOT NULL CHECK (next_at BETWEEN 'epoch' AND '9999-01-01 00:00+00'),
    last_at        timestamptz CHECK (last_at BETWEEN 'epoch' AND '9999-01-01 00:00+00'),
    fingerprint    text,
    declared_until timestamptz CHECK ((declared_until IS NULL) = (fingerprint IS NULL)),
    problem        text,
    id             bigint      GENERATED ALWAYS AS IDENTITY UNIQUE
);

CREATE INDEX outbox_recurring_due ON outbox_recurring (next_at) WHERE problem IS NULL;

CREATE INDEX outbox_recurring_invalid ON outbox_recurring (name) WHERE problem IS NOT NULL;

DO $privileges$
DECLARE
    scheduled pg_class := (SELECT class FROM pg_class AS class WHERE reltype = pg_typeof(NULL::outbox_scheduled));
    created regtype := pg_typeof(NULL::outbox_recurring);
    one record;
BEGIN
    -- A role that can schedule events can use the schedules.
    EXECUTE format('ALTER TABLE %s OWNER TO %s', created, scheduled.relowner::regrole);
    FOR one IN
        SELECT privilege_type, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END AS receiver
        FROM aclexplode(scheduled.relacl)
    LOOP
        EXECUTE format('GRANT %s ON %s TO %s', one.privilege_type, created, one.receiver);
    END LOOP;
END
$privileges$;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (16, 'recurring', 1);
