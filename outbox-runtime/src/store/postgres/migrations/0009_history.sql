-- Lets the runtime notice that the database has lost commits, or that ids of the outbox are used again.

-- For `outbox reconcile`. A BRIN index costs a commit almost nothing, but commits wait while it is built. So a large or
-- busy table does not get it here; `outbox check` names the statement that builds it concurrently.
DO $index$
DECLARE
    own_timeout text := current_setting('lock_timeout');
BEGIN
    IF (SELECT relkind = 'r' AND pg_relation_size(oid) < 256 * 1024 * 1024
        FROM pg_class WHERE reltype = pg_typeof(NULL::outbox_message)) THEN
        PERFORM set_config('lock_timeout', '2s', true);
        CREATE INDEX outbox_message_occurred ON outbox_message USING brin (occurred_at) WITH (autosummarize = on);
        PERFORM set_config('lock_timeout', own_timeout, true);
    END IF;
EXCEPTION WHEN lock_not_available THEN
    NULL;
END
$index$;

-- What a relay saw when it stored the position. It shows whether ids up to the position were given to new events.
--   anchor_position    the position then. If `position` differs, another program has set it, and the anchor is outdated
--   anchor_id          the highest row that the relay had read, with `anchor_message_id`; 0 if there was none
--   lowest_id          no row had a lower id
--   anchored_at        when the position was stored
ALTER TABLE outbox_shard
    ADD anchor_position   bigint,
    ADD anchor_id         bigint      NOT NULL DEFAULT 0,
    ADD anchor_message_id uuid,
    ADD lowest_id         bigint      NOT NULL DEFAULT 0,
    ADD anchored_at       timestamptz,
    -- Counts the transactions that have changed the shard's parked events, so that its owner notices a lost one.
    ADD parkings          bigint      NOT NULL DEFAULT 0;

UPDATE outbox_shard AS own
SET anchor_position = own.position,
    anchor_id = coalesce((SELECT max(id) FROM outbox_message WHERE id <= own.position), 0),
    anchor_message_id = (SELECT message_id FROM outbox_message WHERE id <= own.position ORDER BY id DESC LIMIT 1),
    lowest_id = least((SELECT min(id) FROM outbox_message), own.position + 1),
    anchored_at = clock_timestamp();

-- Incidents that need an operator, one row for each kind. An incident is open while `detected_at` is set. `position` is
-- the lowest position at that time. `last_seen` identifies the replication slot or the database when it was last checked.
CREATE TABLE outbox_incident (
    kind        text        COLLATE "C" PRIMARY KEY,
    detected_at timestamptz,
    detail      text        NOT NULL DEFAULT '',
    position    bigint      NOT NULL DEFAULT 0,
    last_seen   text        NOT NULL DEFAULT ''
);

-- A statement that calls it fails on a standby, which lacks the newest commits and lists no writers.
CREATE FUNCTION outbox_require_primary() RETURNS boolean LANGUAGE plpgsql STABLE AS $function$
BEGIN
    IF pg_is_in_recovery() THEN
        RAISE read_only_sql_transaction USING MESSAGE = 'the server is a standby';
    END IF;
    RETURN true;
END
$function$;

-- Whether row-level security can hide rows of a table from the current role.
CREATE FUNCTION outbox_hides_rows(checked regclass) RETURNS boolean LANGUAGE plpgsql STABLE AS $function$
BEGIN
    IF NOT row_security_active(checked) THEN
        RETURN false;
    END IF;
    RETURN (
        SELECT NOT (
            coalesce(bool_or(is_true) FILTER (WHERE polpermissive), false)
            AND coalesce(bool_and(is_true) FILTER (WHERE NOT polpermissive), true)
        )
        FROM (
            SELECT polpermissive, coalesce(pg_get_expr(polqual, polrelid) = 'true', NOT polpermissive) AS is_true
            FROM pg_policy
            WHERE polrelid = checked AND polcmd IN ('r', '*') AND EXISTS (
                SELECT FROM unnest(polroles) AS role WHERE CASE role WHEN 0 THEN true ELSE pg_has_role(role, 'USAGE') END
            )
        ) AS applied
    );
END
$function$;

-- A statement that calls it fails unless it sees the outbox that the relay has read: all its rows, with `top_id` as the
-- highest one up to `up_to`, and a sequence that hands out higher ids one by one. Checks nothing if `up_to` is NULL.
CREATE FUNCTION outbox_require_log(log regclass, up_to bigint, top_id bigint, top_message_id uuid) RETURNS boolean
LANGUAGE plpgsql STABLE AS $function$
DECLARE
    ids regclass;
    top record;
    last_id bigint;
BEGIN
    IF up_to IS NULL OR NOT outbox_require_primary() THEN
        RETURN true;
    END IF;
    ids := pg_get_serial_sequence(log::text, 'id');
    SELECT id, message_id INTO top FROM outbox_message WHERE id <= up_to ORDER BY id DESC LIMIT 1;
    SELECT id INTO last_id FROM outbox_message ORDER BY id DESC LIMIT 1;
    IF coalesce(top.id, 0) <> top_id
        OR top.message_id <> top_message_id
        OR outbox_hides_rows(log)
        OR (CASE WHEN has_sequence_privilege(ids, 'SELECT, USAGE') THEN pg_sequence_last_value(ids) END)
            < greatest(up_to, last_id)
        OR EXISTS (SELECT FROM pg_sequence WHERE seqrelid = ids AND (seqcache <> 1 OR seqincrement < 0))
    THEN
        RAISE SQLSTATE 'OB001' USING MESSAGE = 'the outbox has changed since the relay read it';
    END IF;
    RETURN true;
END
$function$;

GRANT EXECUTE ON FUNCTION outbox_require_primary(), outbox_hides_rows(regclass),
    outbox_require_log(regclass, bigint, bigint, uuid) TO PUBLIC;

DO $privileges$
DECLARE
    shards pg_class := (SELECT class FROM pg_class AS class WHERE reltype = pg_typeof(NULL::outbox_shard));
    incidents regtype := pg_typeof(NULL::outbox_incident);
    notes regclass := pg_typeof(NULL::outbox_operator_note)::text;
    ids regclass := pg_get_serial_sequence(pg_typeof(NULL::outbox_message)::text, 'id');
    one record;
BEGIN
    -- Whoever may use the shards may use the incidents, and see the last id.
    EXECUTE format('ALTER TABLE %s OWNER TO %s', incidents, shards.relowner::regrole);
    FOR one IN
        SELECT privilege_type, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END AS receiver
        FROM aclexplode(shards.relacl)
    LOOP
        EXECUTE format('GRANT %s ON %s TO %s', one.privilege_type, incidents, one.receiver);
        IF one.privilege_type = 'UPDATE' THEN
            EXECUTE format('GRANT INSERT ON %s TO %s', incidents, one.receiver);
        ELSIF one.privilege_type = 'SELECT' AND ids IS NOT NULL THEN
            EXECUTE format('GRANT SELECT ON SEQUENCE %s TO %s', ids, one.receiver);
        END IF;
    END LOOP;

    -- A note can have any action.
    FOR one IN
        SELECT conname FROM pg_constraint
        WHERE conrelid = notes AND contype = 'c' AND pg_get_constraintdef(oid) LIKE '%forget_consumer%'
    LOOP
        EXECUTE format('ALTER TABLE %s DROP CONSTRAINT %I', notes, one.conname);
    END LOOP;
END
$privileges$;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (9, 'history', 1);
