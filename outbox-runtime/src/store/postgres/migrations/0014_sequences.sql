-- Lets handlers check the order of their messages with `sequence`. Other programs work without this migration.

-- `number` is the last number of the stream; NULL until its first one arrives. `aggregate` and `occurred_at` are those
-- of that message; NULL after an operator has set the number. `aggregate` is empty for a number from the payload.
-- `highest_early` is the highest number that was parked because it came early; NULL when the stream has passed it.
CREATE TABLE inbox_sequence (
    consumer      text        COLLATE "C" NOT NULL,
    stream        text        COLLATE "C" NOT NULL,
    number        bigint,
    aggregate     text,
    occurred_at   timestamptz,
    highest_early bigint,
    changed_at    timestamptz NOT NULL DEFAULT clock_timestamp(),
    PRIMARY KEY (consumer, stream)
);

DO $privileges$
DECLARE
    inbox pg_class := (SELECT class FROM pg_class AS class WHERE reltype = pg_typeof(NULL::inbox_message));
    streams regtype := pg_typeof(NULL::inbox_sequence);
    one record;
BEGIN
    -- A role that can use the keys of messages can use the numbers of streams.
    EXECUTE format('ALTER TABLE %s OWNER TO %s', streams, inbox.relowner::regrole);
    FOR one IN
        SELECT privilege_type, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END AS receiver
        FROM aclexplode(inbox.relacl)
    LOOP
        EXECUTE format('GRANT %s ON %s TO %s', one.privilege_type, streams, one.receiver);
    END LOOP;
END
$privileges$;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (14, 'sequences', 1);
