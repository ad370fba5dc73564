-- Stores the rate limits of external calls. Times are in microseconds. Only calls with `rate_limit` need this migration.

-- The token bucket of each call.
CREATE TABLE inbox_rate (
    name text PRIMARY KEY,
    token_at bigint NOT NULL
);

-- The turn of each parked message that has got no token.
CREATE TABLE inbox_rate_turn (
    parked_id bigint PRIMARY KEY,
    consumer text NOT NULL,
    attempts bigint NOT NULL,
    name text NOT NULL,
    spacing bigint NOT NULL,
    turn_at bigint NOT NULL,
    UNIQUE (name, spacing, turn_at)
);

DO $privileges$
DECLARE
    leases pg_class := (SELECT class FROM pg_class AS class WHERE reltype = pg_typeof(NULL::outbox_lease));
    created regtype;
    one record;
BEGIN
    -- A role that can use the leases can use these tables.
    FOREACH created IN ARRAY ARRAY[pg_typeof(NULL::inbox_rate), pg_typeof(NULL::inbox_rate_turn)] LOOP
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

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (21, 'rates', 1);
