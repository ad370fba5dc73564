-- Lets `begin_once` answer a repeated request. Other programs work without this migration.

-- `id` is a hash of the operation, the caller and the idempotency key, and `fingerprint` one of these and the body.
-- `answer` is JSON. It is empty until the commit's statement.
CREATE TABLE outbox_request (
    id          uuid        PRIMARY KEY,
    fingerprint uuid        NOT NULL,
    operation   text        NOT NULL,
    answer      text        NOT NULL DEFAULT '',
    claimed_at  timestamptz NOT NULL DEFAULT clock_timestamp()
);

CREATE INDEX outbox_request_claimed_at ON outbox_request (claimed_at);

DO $privileges$
DECLARE
    inbox pg_class := (SELECT class FROM pg_class AS class WHERE reltype = pg_typeof(NULL::inbox_message));
    requests regtype := pg_typeof(NULL::outbox_request);
    one record;
BEGIN
    -- A role that can use the keys of messages can use those of requests.
    EXECUTE format('ALTER TABLE %s OWNER TO %s', requests, inbox.relowner::regrole);
    FOR one IN
        SELECT privilege_type, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END AS receiver
        FROM aclexplode(inbox.relacl)
    LOOP
        EXECUTE format('GRANT %s ON %s TO %s', one.privilege_type, requests, one.receiver);
    END LOOP;
END
$privileges$;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (13, 'requests', 1);
