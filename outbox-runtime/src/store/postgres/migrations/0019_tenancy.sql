-- Stores the header that names the tenant, for operators. It has at most one row. Programs work without this migration.

CREATE TABLE outbox_tenancy (
    only_row       boolean PRIMARY KEY CHECK (only_row),
    header         text    NOT NULL,
    default_tenant text
);

DO $privileges$
DECLARE
    leases pg_class := (SELECT class FROM pg_class AS class WHERE reltype = pg_typeof(NULL::outbox_lease));
    created regtype := pg_typeof(NULL::outbox_tenancy);
    one record;
BEGIN
    -- A role that can use the leases can use this table.
    EXECUTE format('ALTER TABLE %s OWNER TO %s', created, leases.relowner::regrole);
    FOR one IN
        SELECT privilege_type, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END AS receiver
        FROM aclexplode(leases.relacl)
    LOOP
        EXECUTE format('GRANT %s ON %s TO %s', one.privilege_type, created, one.receiver);
    END LOOP;
END
$privileges$;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (19, 'tenancy', 1);
