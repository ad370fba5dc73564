-- A PostgreSQL database that "v7_program write" filled on main 8b12360b. "v7_program read" must pass on a copy of it.
-- Restore into an empty database: psql -f this file. It is plain SQL from pg_dump 15, without comments and psql commands.
-- The tables of the runtime are in the schema `messaging`.
-- It holds the outboxes of two services, shop and mailer (with the prefix `mailer_`), as processes left them when they died:
-- 21 handles of jobs: scheduled, waiting, running, retrying, done, failed, and 6 cancelled (one is due in 50 years); a claimed
-- and an answered call, whose messages were never parked; two late consumers that share a reader, and one that reads the history;
-- a paused, a renamed, an ended and a moved consumer; 2 messages that wait for a rate limit; 2 events that were rescheduled
-- after they were published; an aggregate with a map of children, validated values and an enum of events; messages that are
-- early, outdated, undecodable, invalid, replayed, rejected by the broker or without a handler, that reuse a key, have an
-- unknown result or an undecodable answer, or crash the process; a decided replay. STORED in program.rs has the exact list.
SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE SCHEMA messaging;
CREATE FUNCTION messaging.mailer_outbox_hides_rows(checked regclass) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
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
$$;
CREATE FUNCTION messaging.mailer_outbox_require_log(log regclass, up_to bigint, top_id bigint, top_message_id uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    ids regclass;
    top record;
    last_id bigint;
BEGIN
    IF up_to IS NULL OR NOT "messaging"."mailer_outbox_require_primary"() THEN
        RETURN true;
    END IF;
    ids := pg_get_serial_sequence(log::text, 'id');
    SELECT id, message_id INTO top FROM "messaging"."mailer_outbox_message" WHERE id <= up_to ORDER BY id DESC LIMIT 1;
    SELECT id INTO last_id FROM "messaging"."mailer_outbox_message" ORDER BY id DESC LIMIT 1;
    IF coalesce(top.id, 0) <> top_id
        OR top.message_id <> top_message_id
        OR "messaging"."mailer_outbox_hides_rows"(log)
        OR (CASE WHEN has_sequence_privilege(ids, 'SELECT, USAGE') THEN pg_sequence_last_value(ids) END)
            < greatest(up_to, last_id)
        OR EXISTS (SELECT FROM pg_sequence WHERE seqrelid = ids AND (seqcache <> 1 OR seqincrement < 0))
    THEN
        RAISE SQLSTATE 'OB001' USING MESSAGE = 'the outbox has changed since the relay read it';
    END IF;
    RETURN true;
END
$$;
CREATE FUNCTION messaging.mailer_outbox_require_primary() RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    IF pg_is_in_recovery() THEN
        RAISE read_only_sql_transaction USING MESSAGE = 'the server is a standby';
    END IF;
    RETURN true;
END
$$;
CREATE FUNCTION messaging.outbox_hides_rows(checked regclass) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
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
$$;
CREATE FUNCTION messaging.outbox_require_log(log regclass, up_to bigint, top_id bigint, top_message_id uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    ids regclass;
    top record;
    last_id bigint;
BEGIN
    IF up_to IS NULL OR NOT "messaging"."outbox_require_primary"() THEN
        RETURN true;
    END IF;
    ids := pg_get_serial_sequence(log::text, 'id');
    SELECT id, message_id INTO top FROM "messaging"."outbox_message" WHERE id <= up_to ORDER BY id DESC LIMIT 1;
    SELECT id INTO last_id FROM "messaging"."outbox_message" ORDER BY id DESC LIMIT 1;
    IF coalesce(top.id, 0) <> top_id
        OR top.message_id <> top_message_id
        OR "messaging"."outbox_hides_rows"(log)
        OR (CASE WHEN has_sequence_privilege(ids, 'SELECT, USAGE') THEN pg_sequence_last_value(ids) END)
            < greatest(up_to, last_id)
        OR EXISTS (SELECT FROM pg_sequence WHERE seqrelid = ids AND (seqcache <> 1 OR seqincrement < 0))
    THEN
        RAISE SQLSTATE 'OB001' USING MESSAGE = 'the outbox has changed since the relay read it';
    END IF;
    RETURN true;
END
$$;
CREATE FUNCTION messaging.outbox_require_primary() RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    IF pg_is_in_recovery() THEN
        RAISE read_only_sql_transaction USING MESSAGE = 'the server is a standby';
    END IF;
    RETURN true;
END
$$;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE messaging.inbox_attempt (
    consumer text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    has_crashed boolean DEFAULT false NOT NULL,
    runs_alone integer DEFAULT 0 NOT NULL,
    started_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE messaging.inbox_call (
    id bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    consumer text NOT NULL COLLATE pg_catalog."C",
    idempotency_key text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    event_type text NOT NULL,
    call_key uuid NOT NULL,
    state text DEFAULT 'not_sent'::text NOT NULL,
    attempts bigint DEFAULT 0 NOT NULL,
    first_sent_at timestamp with time zone,
    lease_until timestamp with time zone,
    answer text,
    last_cause text,
    changed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT inbox_call_check CHECK (((first_sent_at IS NULL) = (state = 'not_sent'::text))),
    CONSTRAINT inbox_call_check1 CHECK (((answer IS NOT NULL) = (state = ANY (ARRAY['answered'::text, 'settled'::text])))),
    CONSTRAINT inbox_call_state_check CHECK ((state = ANY (ARRAY['not_sent'::text, 'running'::text, 'unknown'::text, 'answered'::text, 'settled'::text])))
);
ALTER TABLE messaging.inbox_call ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME messaging.inbox_call_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE messaging.inbox_cancellation (
    consumer text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    has_begun boolean,
    cancelled_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    keep_until timestamp with time zone NOT NULL
);
CREATE TABLE messaging.inbox_consumer (
    id bigint NOT NULL,
    consumer text NOT NULL COLLATE pg_catalog."C",
    event_type text NOT NULL COLLATE pg_catalog."C",
    oldest_version bigint NOT NULL,
    newest_version bigint NOT NULL,
    registered_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    seen_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    ended_at timestamp with time zone
);
ALTER TABLE messaging.inbox_consumer ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME messaging.inbox_consumer_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE messaging.inbox_delay (
    minute bigint NOT NULL,
    consumer text NOT NULL COLLATE pg_catalog."C",
    instance uuid NOT NULL,
    sampled_at timestamp with time zone NOT NULL,
    at_broker bigint NOT NULL,
    longest bigint NOT NULL
);
CREATE TABLE messaging.inbox_failure (
    parked_id bigint NOT NULL,
    event_type text,
    is_final boolean NOT NULL,
    may_repeat boolean NOT NULL
);
CREATE TABLE messaging.inbox_group (
    only_row boolean DEFAULT true NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    registered_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    consumer_list bigint DEFAULT 1 NOT NULL,
    CONSTRAINT inbox_group_only_row_check CHECK (only_row)
);
CREATE TABLE messaging.inbox_handler (
    instance uuid NOT NULL,
    place bigint NOT NULL,
    consumer text NOT NULL COLLATE pg_catalog."C",
    event_type text NOT NULL COLLATE pg_catalog."C",
    call_name text COLLATE pg_catalog."C",
    may_repeat boolean NOT NULL,
    can_cancel boolean NOT NULL,
    stored_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE messaging.inbox_message (
    consumer text NOT NULL COLLATE pg_catalog."C",
    idempotency_key text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    event_type text NOT NULL,
    processed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE messaging.inbox_message_archive (
    consumer text NOT NULL COLLATE pg_catalog."C",
    idempotency_key text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    event_type text NOT NULL,
    processed_at timestamp with time zone NOT NULL,
    archived_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE messaging.inbox_partition (
    partition integer NOT NULL,
    owner uuid,
    CONSTRAINT inbox_partition_partition_check CHECK ((partition >= 0))
);
CREATE TABLE messaging.inbox_rate (
    name text NOT NULL,
    token_at bigint NOT NULL
);
CREATE TABLE messaging.inbox_rate_turn (
    parked_id bigint NOT NULL,
    consumer text NOT NULL,
    attempts bigint NOT NULL,
    name text NOT NULL,
    spacing bigint NOT NULL,
    turn_at bigint NOT NULL
);
CREATE TABLE messaging.inbox_retention (
    only_row boolean DEFAULT true NOT NULL,
    removed_until timestamp with time zone NOT NULL,
    CONSTRAINT inbox_retention_only_row_check CHECK (only_row)
);
CREATE TABLE messaging.inbox_running (
    instance uuid NOT NULL,
    consumer text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    event_type text NOT NULL,
    call_name text,
    is_on_time boolean NOT NULL,
    occurred_at timestamp with time zone,
    started_at timestamp with time zone NOT NULL
);
CREATE TABLE messaging.inbox_saga (
    key text NOT NULL COLLATE pg_catalog."C",
    saga text NOT NULL COLLATE pg_catalog."C",
    id text NOT NULL,
    status text DEFAULT 'not_started'::text NOT NULL,
    state text DEFAULT 'null'::text NOT NULL,
    state_version bigint DEFAULT 0 NOT NULL,
    progress text DEFAULT '{}'::text NOT NULL,
    timeouts text DEFAULT ''::text NOT NULL,
    due_at timestamp with time zone,
    started_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    ended_at timestamp with time zone,
    overdue_at timestamp with time zone,
    version bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='80');
CREATE TABLE messaging.inbox_sequence (
    consumer text NOT NULL COLLATE pg_catalog."C",
    stream text NOT NULL COLLATE pg_catalog."C",
    number bigint,
    aggregate text,
    occurred_at timestamp with time zone,
    highest_early bigint,
    changed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE messaging.inbox_source (
    service text NOT NULL COLLATE pg_catalog."C",
    last_id bigint NOT NULL
);
CREATE TABLE messaging.mailer_inbox_attempt (
    consumer text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    has_crashed boolean DEFAULT false NOT NULL,
    runs_alone integer DEFAULT 0 NOT NULL,
    started_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE messaging.mailer_inbox_call (
    id bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    consumer text NOT NULL COLLATE pg_catalog."C",
    idempotency_key text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    event_type text NOT NULL,
    call_key uuid NOT NULL,
    state text DEFAULT 'not_sent'::text NOT NULL,
    attempts bigint DEFAULT 0 NOT NULL,
    first_sent_at timestamp with time zone,
    lease_until timestamp with time zone,
    answer text,
    last_cause text,
    changed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT mailer_inbox_call_check CHECK (((first_sent_at IS NULL) = (state = 'not_sent'::text))),
    CONSTRAINT mailer_inbox_call_check1 CHECK (((answer IS NOT NULL) = (state = ANY (ARRAY['answered'::text, 'settled'::text])))),
    CONSTRAINT mailer_inbox_call_state_check CHECK ((state = ANY (ARRAY['not_sent'::text, 'running'::text, 'unknown'::text, 'answered'::text, 'settled'::text])))
);
ALTER TABLE messaging.mailer_inbox_call ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME messaging.mailer_inbox_call_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE messaging.mailer_inbox_cancellation (
    consumer text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    has_begun boolean,
    cancelled_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    keep_until timestamp with time zone NOT NULL
);
CREATE TABLE messaging.mailer_inbox_consumer (
    id bigint NOT NULL,
    consumer text NOT NULL COLLATE pg_catalog."C",
    event_type text NOT NULL COLLATE pg_catalog."C",
    oldest_version bigint NOT NULL,
    newest_version bigint NOT NULL,
    registered_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    seen_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    ended_at timestamp with time zone
);
ALTER TABLE messaging.mailer_inbox_consumer ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME messaging.mailer_inbox_consumer_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE messaging.mailer_inbox_delay (
    minute bigint NOT NULL,
    consumer text NOT NULL COLLATE pg_catalog."C",
    instance uuid NOT NULL,
    sampled_at timestamp with time zone NOT NULL,
    at_broker bigint NOT NULL,
    longest bigint NOT NULL
);
CREATE TABLE messaging.mailer_inbox_failure (
    parked_id bigint NOT NULL,
    event_type text,
    is_final boolean NOT NULL,
    may_repeat boolean NOT NULL
);
CREATE TABLE messaging.mailer_inbox_group (
    only_row boolean DEFAULT true NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    registered_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    consumer_list bigint DEFAULT 1 NOT NULL,
    CONSTRAINT mailer_inbox_group_only_row_check CHECK (only_row)
);
CREATE TABLE messaging.mailer_inbox_handler (
    instance uuid NOT NULL,
    place bigint NOT NULL,
    consumer text NOT NULL COLLATE pg_catalog."C",
    event_type text NOT NULL COLLATE pg_catalog."C",
    call_name text COLLATE pg_catalog."C",
    may_repeat boolean NOT NULL,
    can_cancel boolean NOT NULL,
    stored_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE messaging.mailer_inbox_message (
    consumer text NOT NULL COLLATE pg_catalog."C",
    idempotency_key text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    event_type text NOT NULL,
    processed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE messaging.mailer_inbox_message_archive (
    consumer text NOT NULL COLLATE pg_catalog."C",
    idempotency_key text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    event_type text NOT NULL,
    processed_at timestamp with time zone NOT NULL,
    archived_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE messaging.mailer_inbox_partition (
    partition integer NOT NULL,
    owner uuid,
    CONSTRAINT mailer_inbox_partition_partition_check CHECK ((partition >= 0))
);
CREATE TABLE messaging.mailer_inbox_rate (
    name text NOT NULL,
    token_at bigint NOT NULL
);
CREATE TABLE messaging.mailer_inbox_rate_turn (
    parked_id bigint NOT NULL,
    consumer text NOT NULL,
    attempts bigint NOT NULL,
    name text NOT NULL,
    spacing bigint NOT NULL,
    turn_at bigint NOT NULL
);
CREATE TABLE messaging.mailer_inbox_retention (
    only_row boolean DEFAULT true NOT NULL,
    removed_until timestamp with time zone NOT NULL,
    CONSTRAINT mailer_inbox_retention_only_row_check CHECK (only_row)
);
CREATE TABLE messaging.mailer_inbox_running (
    instance uuid NOT NULL,
    consumer text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    event_type text NOT NULL,
    call_name text,
    is_on_time boolean NOT NULL,
    occurred_at timestamp with time zone,
    started_at timestamp with time zone NOT NULL
);
CREATE TABLE messaging.mailer_inbox_saga (
    key text NOT NULL COLLATE pg_catalog."C",
    saga text NOT NULL COLLATE pg_catalog."C",
    id text NOT NULL,
    status text DEFAULT 'not_started'::text NOT NULL,
    state text DEFAULT 'null'::text NOT NULL,
    state_version bigint DEFAULT 0 NOT NULL,
    progress text DEFAULT '{}'::text NOT NULL,
    timeouts text DEFAULT ''::text NOT NULL,
    due_at timestamp with time zone,
    started_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    ended_at timestamp with time zone,
    overdue_at timestamp with time zone,
    version bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='80');
CREATE TABLE messaging.mailer_inbox_sequence (
    consumer text NOT NULL COLLATE pg_catalog."C",
    stream text NOT NULL COLLATE pg_catalog."C",
    number bigint,
    aggregate text,
    occurred_at timestamp with time zone,
    highest_early bigint,
    changed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE messaging.mailer_inbox_source (
    service text NOT NULL COLLATE pg_catalog."C",
    last_id bigint NOT NULL
);
CREATE TABLE messaging.mailer_outbox_broker (
    only_row boolean DEFAULT true NOT NULL,
    kind text NOT NULL,
    CONSTRAINT mailer_outbox_broker_only_row_check CHECK (only_row)
);
CREATE TABLE messaging.mailer_outbox_discarded_archive (
    id bigint NOT NULL,
    consumer text NOT NULL COLLATE pg_catalog."C",
    log_id bigint,
    idempotency_key text COLLATE pg_catalog."C",
    causes json NOT NULL,
    parked_at timestamp with time zone NOT NULL,
    discarded_at timestamp with time zone NOT NULL,
    message_id uuid NOT NULL,
    event_type text NOT NULL,
    schema_version bigint NOT NULL,
    aggregate_type text,
    aggregate_id text,
    sequence bigint,
    correlation_id text,
    causation_id text,
    producer text,
    occurred_at timestamp with time zone NOT NULL,
    occurred_nanos integer,
    traceparent text,
    tracestate text,
    headers text,
    business_key text COLLATE pg_catalog."C",
    payload text NOT NULL,
    archived_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE messaging.mailer_outbox_incident (
    kind text NOT NULL COLLATE pg_catalog."C",
    detected_at timestamp with time zone,
    detail text DEFAULT ''::text NOT NULL,
    "position" bigint DEFAULT 0 NOT NULL,
    last_seen text DEFAULT ''::text NOT NULL
);
CREATE TABLE messaging.mailer_outbox_journal (
    id bigint NOT NULL,
    instance uuid NOT NULL,
    from_position bigint NOT NULL,
    to_position bigint NOT NULL,
    messages integer NOT NULL,
    published_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE messaging.mailer_outbox_journal_archive (
    id bigint NOT NULL,
    instance uuid NOT NULL,
    from_position bigint NOT NULL,
    to_position bigint NOT NULL,
    messages integer NOT NULL,
    published_at timestamp with time zone NOT NULL,
    archived_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
ALTER TABLE messaging.mailer_outbox_journal ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME messaging.mailer_outbox_journal_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE messaging.mailer_outbox_lease (
    owner uuid NOT NULL,
    role text NOT NULL COLLATE pg_catalog."C",
    started_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    ends_at timestamp with time zone NOT NULL,
    published_at timestamp with time zone,
    max_shards smallint,
    consumer_list bigint,
    handlers bigint[],
    process text DEFAULT ''::text NOT NULL,
    health text DEFAULT ''::text NOT NULL,
    CONSTRAINT mailer_outbox_lease_role_check CHECK ((role = ANY (ARRAY['relay'::text, 'consumer'::text, 'retention'::text])))
);
CREATE TABLE messaging.mailer_outbox_message (
    id bigint NOT NULL,
    shard smallint,
    message_id uuid DEFAULT gen_random_uuid() NOT NULL,
    event_type text NOT NULL,
    schema_version integer DEFAULT 1 NOT NULL,
    aggregate_type text,
    aggregate_id text,
    sequence bigint,
    correlation_id text,
    causation_id text,
    producer text,
    occurred_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    traceparent text,
    tracestate text,
    headers json,
    business_key text COLLATE pg_catalog."C",
    payload json NOT NULL,
    CONSTRAINT mailer_outbox_message_check CHECK (((aggregate_type IS NULL) = (aggregate_id IS NULL))),
    CONSTRAINT mailer_outbox_message_schema_version_check CHECK ((schema_version > 0)),
    CONSTRAINT mailer_outbox_message_shard_check CHECK (((shard >= 0) AND (shard <= 63)))
)
WITH (autovacuum_vacuum_scale_factor='0.02');
CREATE TABLE messaging.mailer_outbox_message_archive (
    id bigint NOT NULL,
    shard smallint,
    message_id uuid NOT NULL,
    event_type text NOT NULL,
    schema_version integer NOT NULL,
    aggregate_type text,
    aggregate_id text,
    sequence bigint,
    correlation_id text,
    causation_id text,
    producer text,
    occurred_at timestamp with time zone NOT NULL,
    traceparent text,
    tracestate text,
    headers json,
    business_key text COLLATE pg_catalog."C",
    payload json NOT NULL,
    archived_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
ALTER TABLE messaging.mailer_outbox_message ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME messaging.mailer_outbox_message_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE messaging.mailer_outbox_migration (
    version bigint NOT NULL,
    name text NOT NULL,
    compatible_from bigint,
    applied_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE messaging.mailer_outbox_operator_note (
    id bigint NOT NULL,
    run uuid NOT NULL,
    action text NOT NULL,
    parked_id bigint,
    saga_id text,
    consumer text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    event_type text NOT NULL,
    operator text NOT NULL,
    reason text NOT NULL,
    noted_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT mailer_outbox_operator_note_check CHECK (((parked_id IS NOT NULL) = (action = ANY (ARRAY['requeue'::text, 'discard'::text]))))
);
CREATE TABLE messaging.mailer_outbox_operator_note_archive (
    id bigint NOT NULL,
    run uuid NOT NULL,
    action text NOT NULL,
    parked_id bigint,
    saga_id text,
    consumer text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    event_type text NOT NULL,
    operator text NOT NULL,
    reason text NOT NULL,
    noted_at timestamp with time zone NOT NULL,
    archived_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
ALTER TABLE messaging.mailer_outbox_operator_note ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME messaging.mailer_outbox_operator_note_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE messaging.mailer_outbox_parked_attempt (
    id bigint NOT NULL,
    parked_id bigint NOT NULL,
    attempt integer NOT NULL,
    failed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    cause text NOT NULL
);
CREATE TABLE messaging.mailer_outbox_parked_lane (
    consumer text NOT NULL COLLATE pg_catalog."C",
    lane text NOT NULL COLLATE pg_catalog."C",
    shard smallint,
    waits_for text NOT NULL COLLATE pg_catalog."C",
    next_attempt_at timestamp with time zone,
    attempts integer DEFAULT 0 NOT NULL,
    failing_since timestamp with time zone,
    event_type text COLLATE pg_catalog."C",
    schema_version bigint,
    failed_release text COLLATE pg_catalog."C",
    failed_id bigint,
    cause_id bigint,
    CONSTRAINT mailer_outbox_parked_lane_check CHECK (((shard IS NOT NULL) = (consumer = '@relay'::text))),
    CONSTRAINT mailer_outbox_parked_lane_check1 CHECK (((next_attempt_at IS NOT NULL) = (waits_for = 'retry'::text))),
    CONSTRAINT mailer_outbox_parked_lane_waits_for_check CHECK ((waits_for = ANY (ARRAY['retry'::text, 'operator'::text, 'program'::text, 'other_release'::text])))
);
CREATE TABLE messaging.mailer_outbox_parked_message (
    id bigint NOT NULL,
    consumer text NOT NULL COLLATE pg_catalog."C",
    lane text COLLATE pg_catalog."C",
    log_id bigint,
    call_id bigint,
    idempotency_key text COLLATE pg_catalog."C",
    parked_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    discarded_at timestamp with time zone,
    message_id uuid NOT NULL,
    event_type text NOT NULL,
    schema_version bigint NOT NULL,
    aggregate_type text,
    aggregate_id text,
    sequence bigint,
    correlation_id text,
    causation_id text,
    producer text,
    occurred_at timestamp with time zone NOT NULL,
    occurred_nanos integer,
    traceparent text,
    tracestate text,
    headers text,
    business_key text COLLATE pg_catalog."C",
    payload text NOT NULL,
    CONSTRAINT mailer_outbox_parked_message_check CHECK (((discarded_at IS NOT NULL) = (lane IS NULL)))
);
CREATE VIEW messaging.mailer_outbox_parked AS
 SELECT message.id,
    NULLIF(message.consumer, '@relay'::text) AS consumer,
    message.lane,
        CASE
            WHEN (message.lane IS NULL) THEN 'discarded'::text
            WHEN (head.waits_for = ANY (ARRAY['operator'::text, 'other_release'::text])) THEN 'dead'::text
            WHEN ((head.waits_for = 'retry'::text) AND (head.attempts > 0)) THEN 'retrying'::text
            ELSE 'waiting'::text
        END AS state,
    head.waits_for,
    message.waits_behind,
        CASE
            WHEN (message.lane IS NULL) THEN COALESCE(( SELECT attempt.attempt
               FROM messaging.mailer_outbox_parked_attempt attempt
              WHERE (attempt.parked_id = message.id)
              ORDER BY attempt.id DESC
             LIMIT 1), 0)
            ELSE COALESCE(head.attempts, 0)
        END AS attempts,
    head.failing_since,
    head.next_attempt_at,
    ( SELECT attempt.cause
           FROM messaging.mailer_outbox_parked_attempt attempt
          WHERE (attempt.parked_id = message.id)
          ORDER BY attempt.id DESC
         LIMIT 1) AS last_cause,
        CASE
            WHEN (head.attempts > 0) THEN head.cause_id
            ELSE NULL::bigint
        END AS cause_id,
    message.parked_at,
    message.discarded_at,
    message.log_id,
    message.idempotency_key,
    message.message_id,
    message.event_type,
    message.schema_version,
    message.aggregate_type,
    message.aggregate_id,
    message.sequence,
    message.correlation_id,
    message.causation_id,
    message.producer,
    message.occurred_at,
    message.occurred_nanos,
    message.traceparent,
    message.tracestate,
    message.headers,
    message.business_key,
    message.payload
   FROM (( SELECT parked.id,
            parked.consumer,
            parked.lane,
            parked.log_id,
            parked.call_id,
            parked.idempotency_key,
            parked.parked_at,
            parked.discarded_at,
            parked.message_id,
            parked.event_type,
            parked.schema_version,
            parked.aggregate_type,
            parked.aggregate_id,
            parked.sequence,
            parked.correlation_id,
            parked.causation_id,
            parked.producer,
            parked.occurred_at,
            parked.occurred_nanos,
            parked.traceparent,
            parked.tracestate,
            parked.headers,
            parked.business_key,
            parked.payload,
            ( SELECT ahead.id
                   FROM messaging.mailer_outbox_parked_message ahead
                  WHERE ((ahead.consumer = parked.consumer) AND (ahead.lane = parked.lane) AND (ahead.id < parked.id))
                  ORDER BY ahead.id
                 LIMIT 1) AS waits_behind
           FROM messaging.mailer_outbox_parked_message parked) message
     LEFT JOIN messaging.mailer_outbox_parked_lane head ON (((head.consumer = message.consumer) AND (head.lane = message.lane) AND (message.waits_behind IS NULL))));
ALTER TABLE messaging.mailer_outbox_parked_attempt ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME messaging.mailer_outbox_parked_attempt_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
ALTER TABLE messaging.mailer_outbox_parked_message ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME messaging.mailer_outbox_parked_message_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE messaging.mailer_outbox_recurring (
    name text NOT NULL COLLATE pg_catalog."C",
    expression text NOT NULL,
    time_zone text NOT NULL,
    raises_missed boolean NOT NULL,
    event_type text NOT NULL,
    schema_version integer NOT NULL,
    payload text NOT NULL,
    headers text,
    producer text NOT NULL,
    next_at timestamp with time zone NOT NULL,
    last_at timestamp with time zone,
    fingerprint text,
    declared_until timestamp with time zone,
    problem text,
    id bigint NOT NULL,
    CONSTRAINT mailer_outbox_recurring_check CHECK (((declared_until IS NULL) = (fingerprint IS NULL))),
    CONSTRAINT mailer_outbox_recurring_headers_check CHECK (((headers IS NULL) OR ((headers)::json IS NOT NULL))),
    CONSTRAINT mailer_outbox_recurring_last_at_check CHECK (((last_at >= '1970-01-01 00:00:00+00'::timestamp with time zone) AND (last_at <= '9999-01-01 00:00:00+00'::timestamp with time zone))),
    CONSTRAINT mailer_outbox_recurring_next_at_check CHECK (((next_at >= '1970-01-01 00:00:00+00'::timestamp with time zone) AND (next_at <= '9999-01-01 00:00:00+00'::timestamp with time zone))),
    CONSTRAINT mailer_outbox_recurring_payload_check CHECK (((payload)::json IS NOT NULL)),
    CONSTRAINT mailer_outbox_recurring_schema_version_check CHECK ((schema_version > 0))
);
ALTER TABLE messaging.mailer_outbox_recurring ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME messaging.mailer_outbox_recurring_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE messaging.mailer_outbox_request (
    id uuid NOT NULL,
    fingerprint uuid NOT NULL,
    operation text NOT NULL,
    answer text DEFAULT ''::text NOT NULL,
    claimed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE messaging.mailer_outbox_retention (
    subject text NOT NULL COLLATE pg_catalog."C",
    consumer text NOT NULL COLLATE pg_catalog."C",
    age bigint NOT NULL,
    at_least bigint NOT NULL,
    archives boolean NOT NULL,
    declared_at timestamp with time zone NOT NULL
);
CREATE TABLE messaging.mailer_outbox_routing (
    source text NOT NULL,
    routing text NOT NULL
);
CREATE TABLE messaging.mailer_outbox_scheduled (
    id bigint NOT NULL,
    due_at timestamp with time zone NOT NULL,
    shard smallint,
    message_id uuid DEFAULT gen_random_uuid() NOT NULL,
    event_type text NOT NULL,
    schema_version integer DEFAULT 1 NOT NULL,
    aggregate_type text,
    aggregate_id text,
    sequence bigint,
    correlation_id text,
    causation_id text,
    producer text,
    occurred_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    traceparent text,
    tracestate text,
    headers json,
    business_key text COLLATE pg_catalog."C",
    payload json NOT NULL,
    CONSTRAINT mailer_outbox_scheduled_check CHECK (((aggregate_type IS NULL) = (aggregate_id IS NULL))),
    CONSTRAINT mailer_outbox_scheduled_schema_version_check CHECK ((schema_version > 0)),
    CONSTRAINT mailer_outbox_scheduled_shard_check CHECK (((shard >= 0) AND (shard <= 63)))
);
ALTER TABLE messaging.mailer_outbox_scheduled ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME messaging.mailer_outbox_scheduled_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE messaging.mailer_outbox_shard (
    shard smallint NOT NULL,
    "position" bigint DEFAULT 0 NOT NULL,
    epoch bigint DEFAULT 0 NOT NULL,
    owner uuid,
    anchor_position bigint,
    anchor_id bigint DEFAULT 0 NOT NULL,
    anchor_message_id uuid,
    lowest_id bigint DEFAULT 0 NOT NULL,
    anchored_at timestamp with time zone,
    parkings bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='50');
CREATE TABLE messaging.mailer_outbox_start (
    only_row boolean DEFAULT true NOT NULL,
    "position" bigint NOT NULL,
    first_id bigint,
    CONSTRAINT mailer_outbox_start_only_row_check CHECK (only_row)
);
CREATE TABLE messaging.mailer_outbox_subscription (
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    consumer text NOT NULL COLLATE pg_catalog."C",
    partition smallint NOT NULL,
    state text DEFAULT 'reading'::text NOT NULL,
    "position" bigint NOT NULL,
    epoch bigint DEFAULT 0 NOT NULL,
    inbox bigint,
    active_until timestamp with time zone,
    anchor_id bigint,
    anchor_message_id uuid,
    ahead text DEFAULT ''::text NOT NULL
)
WITH (fillfactor='50');
CREATE TABLE messaging.mailer_outbox_tenancy (
    only_row boolean NOT NULL,
    header text NOT NULL,
    default_tenant text,
    CONSTRAINT mailer_outbox_tenancy_only_row_check CHECK (only_row)
);
CREATE TABLE messaging.outbox_broker (
    only_row boolean DEFAULT true NOT NULL,
    kind text NOT NULL,
    CONSTRAINT outbox_broker_only_row_check CHECK (only_row)
);
CREATE TABLE messaging.outbox_discarded_archive (
    id bigint NOT NULL,
    consumer text NOT NULL COLLATE pg_catalog."C",
    log_id bigint,
    idempotency_key text COLLATE pg_catalog."C",
    causes json NOT NULL,
    parked_at timestamp with time zone NOT NULL,
    discarded_at timestamp with time zone NOT NULL,
    message_id uuid NOT NULL,
    event_type text NOT NULL,
    schema_version bigint NOT NULL,
    aggregate_type text,
    aggregate_id text,
    sequence bigint,
    correlation_id text,
    causation_id text,
    producer text,
    occurred_at timestamp with time zone NOT NULL,
    occurred_nanos integer,
    traceparent text,
    tracestate text,
    headers text,
    business_key text COLLATE pg_catalog."C",
    payload text NOT NULL,
    archived_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE messaging.outbox_incident (
    kind text NOT NULL COLLATE pg_catalog."C",
    detected_at timestamp with time zone,
    detail text DEFAULT ''::text NOT NULL,
    "position" bigint DEFAULT 0 NOT NULL,
    last_seen text DEFAULT ''::text NOT NULL
);
CREATE TABLE messaging.outbox_journal (
    id bigint NOT NULL,
    instance uuid NOT NULL,
    from_position bigint NOT NULL,
    to_position bigint NOT NULL,
    messages integer NOT NULL,
    published_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE messaging.outbox_journal_archive (
    id bigint NOT NULL,
    instance uuid NOT NULL,
    from_position bigint NOT NULL,
    to_position bigint NOT NULL,
    messages integer NOT NULL,
    published_at timestamp with time zone NOT NULL,
    archived_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
ALTER TABLE messaging.outbox_journal ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME messaging.outbox_journal_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE messaging.outbox_lease (
    owner uuid NOT NULL,
    role text NOT NULL COLLATE pg_catalog."C",
    started_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    ends_at timestamp with time zone NOT NULL,
    published_at timestamp with time zone,
    max_shards smallint,
    consumer_list bigint,
    handlers bigint[],
    process text DEFAULT ''::text NOT NULL,
    health text DEFAULT ''::text NOT NULL,
    CONSTRAINT outbox_lease_role_check CHECK ((role = ANY (ARRAY['relay'::text, 'consumer'::text, 'retention'::text])))
);
CREATE TABLE messaging.outbox_message (
    id bigint NOT NULL,
    shard smallint,
    message_id uuid DEFAULT gen_random_uuid() NOT NULL,
    event_type text NOT NULL,
    schema_version integer DEFAULT 1 NOT NULL,
    aggregate_type text,
    aggregate_id text,
    sequence bigint,
    correlation_id text,
    causation_id text,
    producer text,
    occurred_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    traceparent text,
    tracestate text,
    headers json,
    business_key text COLLATE pg_catalog."C",
    payload json NOT NULL,
    CONSTRAINT outbox_message_check CHECK (((aggregate_type IS NULL) = (aggregate_id IS NULL))),
    CONSTRAINT outbox_message_schema_version_check CHECK ((schema_version > 0)),
    CONSTRAINT outbox_message_shard_check CHECK (((shard >= 0) AND (shard <= 63)))
)
WITH (autovacuum_vacuum_scale_factor='0.02');
CREATE TABLE messaging.outbox_message_archive (
    id bigint NOT NULL,
    shard smallint,
    message_id uuid NOT NULL,
    event_type text NOT NULL,
    schema_version integer NOT NULL,
    aggregate_type text,
    aggregate_id text,
    sequence bigint,
    correlation_id text,
    causation_id text,
    producer text,
    occurred_at timestamp with time zone NOT NULL,
    traceparent text,
    tracestate text,
    headers json,
    business_key text COLLATE pg_catalog."C",
    payload json NOT NULL,
    archived_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
ALTER TABLE messaging.outbox_message ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME messaging.outbox_message_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE messaging.outbox_migration (
    version bigint NOT NULL,
    name text NOT NULL,
    compatible_from bigint,
    applied_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE messaging.outbox_operator_note (
    id bigint NOT NULL,
    run uuid NOT NULL,
    action text NOT NULL,
    parked_id bigint,
    saga_id text,
    consumer text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    event_type text NOT NULL,
    operator text NOT NULL,
    reason text NOT NULL,
    noted_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT outbox_operator_note_check CHECK (((parked_id IS NOT NULL) = (action = ANY (ARRAY['requeue'::text, 'discard'::text]))))
);
CREATE TABLE messaging.outbox_operator_note_archive (
    id bigint NOT NULL,
    run uuid NOT NULL,
    action text NOT NULL,
    parked_id bigint,
    saga_id text,
    consumer text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    event_type text NOT NULL,
    operator text NOT NULL,
    reason text NOT NULL,
    noted_at timestamp with time zone NOT NULL,
    archived_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
ALTER TABLE messaging.outbox_operator_note ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME messaging.outbox_operator_note_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE messaging.outbox_parked_attempt (
    id bigint NOT NULL,
    parked_id bigint NOT NULL,
    attempt integer NOT NULL,
    failed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    cause text NOT NULL
);
CREATE TABLE messaging.outbox_parked_lane (
    consumer text NOT NULL COLLATE pg_catalog."C",
    lane text NOT NULL COLLATE pg_catalog."C",
    shard smallint,
    waits_for text NOT NULL COLLATE pg_catalog."C",
    next_attempt_at timestamp with time zone,
    attempts integer DEFAULT 0 NOT NULL,
    failing_since timestamp with time zone,
    event_type text COLLATE pg_catalog."C",
    schema_version bigint,
    failed_release text COLLATE pg_catalog."C",
    failed_id bigint,
    cause_id bigint,
    CONSTRAINT outbox_parked_lane_check CHECK (((shard IS NOT NULL) = (consumer = '@relay'::text))),
    CONSTRAINT outbox_parked_lane_check1 CHECK (((next_attempt_at IS NOT NULL) = (waits_for = 'retry'::text))),
    CONSTRAINT outbox_parked_lane_waits_for_check CHECK ((waits_for = ANY (ARRAY['retry'::text, 'operator'::text, 'program'::text, 'other_release'::text])))
);
CREATE TABLE messaging.outbox_parked_message (
    id bigint NOT NULL,
    consumer text NOT NULL COLLATE pg_catalog."C",
    lane text COLLATE pg_catalog."C",
    log_id bigint,
    call_id bigint,
    idempotency_key text COLLATE pg_catalog."C",
    parked_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    discarded_at timestamp with time zone,
    message_id uuid NOT NULL,
    event_type text NOT NULL,
    schema_version bigint NOT NULL,
    aggregate_type text,
    aggregate_id text,
    sequence bigint,
    correlation_id text,
    causation_id text,
    producer text,
    occurred_at timestamp with time zone NOT NULL,
    occurred_nanos integer,
    traceparent text,
    tracestate text,
    headers text,
    business_key text COLLATE pg_catalog."C",
    payload text NOT NULL,
    CONSTRAINT outbox_parked_message_check CHECK (((discarded_at IS NOT NULL) = (lane IS NULL)))
);
CREATE VIEW messaging.outbox_parked AS
 SELECT message.id,
    NULLIF(message.consumer, '@relay'::text) AS consumer,
    message.lane,
        CASE
            WHEN (message.lane IS NULL) THEN 'discarded'::text
            WHEN (head.waits_for = ANY (ARRAY['operator'::text, 'other_release'::text])) THEN 'dead'::text
            WHEN ((head.waits_for = 'retry'::text) AND (head.attempts > 0)) THEN 'retrying'::text
            ELSE 'waiting'::text
        END AS state,
    head.waits_for,
    message.waits_behind,
        CASE
            WHEN (message.lane IS NULL) THEN COALESCE(( SELECT attempt.attempt
               FROM messaging.outbox_parked_attempt attempt
              WHERE (attempt.parked_id = message.id)
              ORDER BY attempt.id DESC
             LIMIT 1), 0)
            ELSE COALESCE(head.attempts, 0)
        END AS attempts,
    head.failing_since,
    head.next_attempt_at,
    ( SELECT attempt.cause
           FROM messaging.outbox_parked_attempt attempt
          WHERE (attempt.parked_id = message.id)
          ORDER BY attempt.id DESC
         LIMIT 1) AS last_cause,
        CASE
            WHEN (head.attempts > 0) THEN head.cause_id
            ELSE NULL::bigint
        END AS cause_id,
    message.parked_at,
    message.discarded_at,
    message.log_id,
    message.idempotency_key,
    message.message_id,
    message.event_type,
    message.schema_version,
    message.aggregate_type,
    message.aggregate_id,
    message.sequence,
    message.correlation_id,
    message.causation_id,
    message.producer,
    message.occurred_at,
    message.occurred_nanos,
    message.traceparent,
    message.tracestate,
    message.headers,
    message.business_key,
    message.payload
   FROM (( SELECT parked.id,
            parked.consumer,
            parked.lane,
            parked.log_id,
            parked.call_id,
            parked.idempotency_key,
            parked.parked_at,
            parked.discarded_at,
            parked.message_id,
            parked.event_type,
            parked.schema_version,
            parked.aggregate_type,
            parked.aggregate_id,
            parked.sequence,
            parked.correlation_id,
            parked.causation_id,
            parked.producer,
            parked.occurred_at,
            parked.occurred_nanos,
            parked.traceparent,
            parked.tracestate,
            parked.headers,
            parked.business_key,
            parked.payload,
            ( SELECT ahead.id
                   FROM messaging.outbox_parked_message ahead
                  WHERE ((ahead.consumer = parked.consumer) AND (ahead.lane = parked.lane) AND (ahead.id < parked.id))
                  ORDER BY ahead.id
                 LIMIT 1) AS waits_behind
           FROM messaging.outbox_parked_message parked) message
     LEFT JOIN messaging.outbox_parked_lane head ON (((head.consumer = message.consumer) AND (head.lane = message.lane) AND (message.waits_behind IS NULL))));
ALTER TABLE messaging.outbox_parked_attempt ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME messaging.outbox_parked_attempt_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
ALTER TABLE messaging.outbox_parked_message ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME messaging.outbox_parked_message_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE messaging.outbox_recurring (
    name text NOT NULL COLLATE pg_catalog."C",
    expression text NOT NULL,
    time_zone text NOT NULL,
    raises_missed boolean NOT NULL,
    event_type text NOT NULL,
    schema_version integer NOT NULL,
    payload text NOT NULL,
    headers text,
    producer text NOT NULL,
    next_at timestamp with time zone NOT NULL,
    last_at timestamp with time zone,
    fingerprint text,
    declared_until timestamp with time zone,
    problem text,
    id bigint NOT NULL,
    CONSTRAINT outbox_recurring_check CHECK (((declared_until IS NULL) = (fingerprint IS NULL))),
    CONSTRAINT outbox_recurring_headers_check CHECK (((headers IS NULL) OR ((headers)::json IS NOT NULL))),
    CONSTRAINT outbox_recurring_last_at_check CHECK (((last_at >= '1970-01-01 00:00:00+00'::timestamp with time zone) AND (last_at <= '9999-01-01 00:00:00+00'::timestamp with time zone))),
    CONSTRAINT outbox_recurring_next_at_check CHECK (((next_at >= '1970-01-01 00:00:00+00'::timestamp with time zone) AND (next_at <= '9999-01-01 00:00:00+00'::timestamp with time zone))),
    CONSTRAINT outbox_recurring_payload_check CHECK (((payload)::json IS NOT NULL)),
    CONSTRAINT outbox_recurring_schema_version_check CHECK ((schema_version > 0))
);
ALTER TABLE messaging.outbox_recurring ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME messaging.outbox_recurring_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE messaging.outbox_request (
    id uuid NOT NULL,
    fingerprint uuid NOT NULL,
    operation text NOT NULL,
    answer text DEFAULT ''::text NOT NULL,
    claimed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE messaging.outbox_retention (
    subject text NOT NULL COLLATE pg_catalog."C",
    consumer text NOT NULL COLLATE pg_catalog."C",
    age bigint NOT NULL,
    at_least bigint NOT NULL,
    archives boolean NOT NULL,
    declared_at timestamp with time zone NOT NULL
);
CREATE TABLE messaging.outbox_routing (
    source text NOT NULL,
    routing text NOT NULL
);
CREATE TABLE messaging.outbox_scheduled (
    id bigint NOT NULL,
    due_at timestamp with time zone NOT NULL,
    shard smallint,
    message_id uuid DEFAULT gen_random_uuid() NOT NULL,
    event_type text NOT NULL,
    schema_version integer DEFAULT 1 NOT NULL,
    aggregate_type text,
    aggregate_id text,
    sequence bigint,
    correlation_id text,
    causation_id text,
    producer text,
    occurred_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    traceparent text,
    tracestate text,
    headers json,
    business_key text COLLATE pg_catalog."C",
    payload json NOT NULL,
    CONSTRAINT outbox_scheduled_check CHECK (((aggregate_type IS NULL) = (aggregate_id IS NULL))),
    CONSTRAINT outbox_scheduled_schema_version_check CHECK ((schema_version > 0)),
    CONSTRAINT outbox_scheduled_shard_check CHECK (((shard >= 0) AND (shard <= 63)))
);
ALTER TABLE messaging.outbox_scheduled ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME messaging.outbox_scheduled_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE messaging.outbox_shard (
    shard smallint NOT NULL,
    "position" bigint DEFAULT 0 NOT NULL,
    epoch bigint DEFAULT 0 NOT NULL,
    owner uuid,
    anchor_position bigint,
    anchor_id bigint DEFAULT 0 NOT NULL,
    anchor_message_id uuid,
    lowest_id bigint DEFAULT 0 NOT NULL,
    anchored_at timestamp with time zone,
    parkings bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='50');
CREATE TABLE messaging.outbox_start (
    only_row boolean DEFAULT true NOT NULL,
    "position" bigint NOT NULL,
    first_id bigint,
    CONSTRAINT outbox_start_only_row_check CHECK (only_row)
);
CREATE TABLE messaging.outbox_subscription (
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    consumer text NOT NULL COLLATE pg_catalog."C",
    partition smallint NOT NULL,
    state text DEFAULT 'reading'::text NOT NULL,
    "position" bigint NOT NULL,
    epoch bigint DEFAULT 0 NOT NULL,
    inbox bigint,
    active_until timestamp with time zone,
    anchor_id bigint,
    anchor_message_id uuid,
    ahead text DEFAULT ''::text NOT NULL
)
WITH (fillfactor='50');
CREATE TABLE messaging.outbox_tenancy (
    only_row boolean NOT NULL,
    header text NOT NULL,
    default_tenant text,
    CONSTRAINT outbox_tenancy_only_row_check CHECK (only_row)
);
CREATE TABLE public.depot (
    id bigint NOT NULL,
    version bigint NOT NULL
);
CREATE TABLE public.dock (
    depot_id bigint NOT NULL,
    number integer NOT NULL,
    rating smallint NOT NULL
);
CREATE TABLE public.job (
    id text NOT NULL,
    handle text NOT NULL,
    version bigint NOT NULL
);
CREATE TABLE public.sheet (
    id text NOT NULL,
    entries jsonb NOT NULL,
    version bigint NOT NULL
);
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (2, 'bank.charge', 'charge', 'paid', '01a2f4dc-5cd2-76bd-b6c2-48ac8da39b24', 'Charge', 'a3166db7-c98d-8fde-8423-09d0df33caaf', 'answered', 1, '2027-01-08 10:33:32.166175+00', NULL, '"old answer ü"', NULL, '2027-01-08 10:33:32.184999+00');
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (1, 'export.upload', 'export', '01a2f4dc-5cb5-730c-b202-6ebb826ce085', '01a2f4dc-5cb5-730c-b202-6ebb826ce085', 'Export', 'bd7bca38-21db-8aa5-9443-b1afaa9215f8', 'not_sent', 1, NULL, NULL, NULL, 'the request was rejected: no such bucket', '2027-01-08 10:33:32.385148+00');
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (4, 'bank.debit', 'debit', 'silent', '01a2f4dc-5e02-721e-b9ab-709c441c1f0f', 'Debit', 'c68338bb-41cb-86c7-9543-844d3b2da6dc', 'unknown', 1, '2027-01-08 10:33:32.499109+00', '2027-01-08 10:33:52.510273+00', NULL, 'the result of the request is unknown: no response', '2027-01-08 10:33:32.648273+00');
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (3, 'bank.debit', 'debit', 'garbled-answer', '01a2f4dc-5ddc-7722-9121-90ec44a29564', 'Debit', 'c7791be7-4e29-8503-b796-fe2d879dae62', 'settled', 1, '2027-01-08 10:33:32.46206+00', NULL, '"garbled-answer"', 'the result of the request is unknown: no response', '2027-01-08 10:33:53.403883+00');
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (6, 'export.upload', 'export', '01a2f4dd-0031-7297-8c24-760462351c94', '01a2f4dd-0031-7297-8c24-760462351c94', 'Export', '4fbd3c03-74ce-8c5a-b027-fa8c37f18d8e', 'running', 1, '2027-01-08 10:34:15.086976+00', '2027-01-08 10:34:40.086976+00', NULL, NULL, '2027-01-08 10:34:15.086983+00');
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (5, 'export.upload', 'export', '01a2f4dd-0085-77c6-9b1a-be028d02d400', '01a2f4dd-0085-77c6-9b1a-be028d02d400', 'Export', '67084803-c47f-8d3f-b7ff-b31803f0ab1f', 'not_sent', 1, NULL, NULL, NULL, 'the request was not sent or not accepted: the storage is busy', '2027-01-08 10:34:15.214343+00');
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (8, 'sms.send', 'sms.send', '01a2f4dd-113c-773b-8de2-fb0ccba47eb8', '01a2f4dd-113c-773b-8de2-fb0ccba47eb8', 'Text', '5def14d4-4d8e-8906-be94-32b1287fc52a', 'answered', 1, '2027-01-08 10:34:18.366197+00', NULL, 'null', NULL, '2027-01-08 10:34:18.403775+00');
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (9, 'sms.send', 'sms.send', '01a2f4dd-1333-7711-a42d-3bec94384f84', '01a2f4dd-1333-7711-a42d-3bec94384f84', 'Text', '0c7f08f3-6bb4-804d-bbe8-d63670e03b79', 'not_sent', 0, NULL, NULL, NULL, NULL, '2027-01-08 10:34:18.960411+00');
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (10, 'sms.send', 'sms.send', '01a2f4dd-1327-7134-8237-fb70d0ab6691', '01a2f4dd-1327-7134-8237-fb70d0ab6691', 'Text', '05b423fd-e7f4-849c-9ca2-0a4b7419d574', 'not_sent', 0, NULL, NULL, NULL, NULL, '2027-01-08 10:34:18.9931+00');
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (12, 'bank.charge', 'charge', 'killed', '01a2f4dd-1a8b-75b2-bfae-f273a290df5c', 'Charge', '2062583c-2990-84ad-b02e-2becadbfbb3e', 'running', 1, '2027-01-08 10:34:20.74881+00', '2027-01-08 10:35:00.74881+00', NULL, NULL, '2027-01-08 10:34:20.748822+00');
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (7, 'export.upload', 'export', '01a2f4dd-0049-74ac-88af-8d947882bb77', '01a2f4dd-0049-74ac-88af-8d947882bb77', 'Export', '64fce056-6f11-8adb-bbca-c91a90b65cc6', 'settled', 1, '2027-01-08 10:34:15.095261+00', NULL, 'null', NULL, '2027-01-08 10:34:20.820729+00');
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (11, 'bank.charge', 'charge', 'answered', '01a2f4dd-1a8f-7537-8f9f-0e53a8efc769', 'Charge', '35e5f4a6-efff-8a32-a960-327f8e7da5ca', 'answered', 1, '2027-01-08 10:34:20.736259+00', NULL, '"old answer ü"', NULL, '2027-01-08 10:34:20.85456+00');
INSERT INTO messaging.inbox_cancellation VALUES ('report', '01a2f4dc-b160-725b-aeb1-0a8b7e6893d2', false, '2027-01-08 10:33:56.209327+00', '2028-01-09 10:33:56.209287+00');
INSERT INTO messaging.inbox_cancellation VALUES ('task', '01a2f4dc-5c97-731a-8917-4983e59ed45a', false, '2027-01-08 10:33:56.240726+00', '2028-01-09 10:33:56.240685+00');
INSERT INTO messaging.inbox_cancellation VALUES ('export', '01a2f4dd-0049-74ac-88af-8d947882bb77', true, '2027-01-08 10:34:20.813219+00', '2028-01-09 10:34:20.813173+00');
INSERT INTO messaging.inbox_cancellation VALUES ('task', '01a2f4dd-1b84-7626-9835-5643851fff0c', false, '2027-01-08 10:34:20.984091+00', '2077-12-27 10:34:20.953071+00');
INSERT INTO messaging.inbox_cancellation VALUES ('task', '01a2f4dd-1bc7-77f6-a918-5568310e79c8', false, '2027-01-08 10:34:21.045095+00', '2028-01-09 10:36:51.026039+00');
INSERT INTO messaging.inbox_cancellation VALUES ('task', '01a2f4dd-1c03-75e0-bbf9-b6b32dbd0965', false, '2027-01-08 10:34:21.102098+00', '2028-01-09 10:34:21.102051+00');
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (12, 'receipt', 'Paid', 1, 1, '2027-01-08 10:33:31.231006+00', '2027-01-08 10:33:31.231564+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (19, 'report', '@pause:ada	for the test ü', 0, 0, '2027-01-08 10:33:53.430506+00', '2027-01-08 10:33:53.430506+00', '2027-01-08 10:33:53.430506+00');
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (20, 'fees', '@name:accounting.fees', 0, 0, '2027-01-08 10:33:53.667621+00', '2027-01-08 10:33:53.667621+00', '2027-01-08 10:33:53.667613+00');
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (15, 'retired', 'Paid', 1, 1, '2027-01-08 10:33:31.231006+00', '2027-01-08 10:33:31.231576+00', '2027-01-08 10:33:55.428606+00');
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (21, 'history', '@history', 0, 0, '2027-01-08 10:34:13.85486+00', '2027-01-08 10:34:13.85486+00', '2027-01-08 10:34:13.854809+00');
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (1, 'charge', 'Charge', 1, 1, '2027-01-08 10:33:31.231006+00', '2027-01-08 10:34:13.86385+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (2, 'debit', 'Debit', 1, 1, '2027-01-08 10:33:31.231006+00', '2027-01-08 10:34:13.863858+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (3, 'decode', 'Coded', 1, 1, '2027-01-08 10:33:31.231006+00', '2027-01-08 10:34:13.863863+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (4, 'depots', 'depot.dock-rated', 1, 1, '2027-01-08 10:33:31.231006+00', '2027-01-08 10:34:13.863867+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (5, 'depots', 'depot.opened', 1, 1, '2027-01-08 10:33:31.231006+00', '2027-01-08 10:34:13.863871+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (6, 'export', 'Export', 1, 1, '2027-01-08 10:33:31.231006+00', '2027-01-08 10:34:13.863876+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (7, 'fees', 'Fee', 1, 1, '2027-01-08 10:33:31.231006+00', '2027-01-08 10:34:13.86388+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (29, 'history', 'Row', 1, 1, '2027-01-08 10:34:13.863595+00', '2027-01-08 10:34:13.863882+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (8, 'import', 'Row', 1, 1, '2027-01-08 10:33:31.231006+00', '2027-01-08 10:34:13.863907+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (9, 'index', 'Row', 1, 1, '2027-01-08 10:33:31.231006+00', '2027-01-08 10:34:13.863912+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (10, 'ledger', 'Entry', 1, 1, '2027-01-08 10:33:31.231006+00', '2027-01-08 10:34:13.863916+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (11, 'poison', 'Poison', 1, 1, '2027-01-08 10:33:31.231006+00', '2027-01-08 10:34:13.86392+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (13, 'remind', 'Reminder', 1, 1, '2027-01-08 10:33:31.231006+00', '2027-01-08 10:34:13.863924+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (14, 'report', 'Report', 1, 1, '2027-01-08 10:33:31.231006+00', '2027-01-08 10:34:13.863929+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (16, 'sms.send', 'Text', 1, 1, '2027-01-08 10:33:31.231006+00', '2027-01-08 10:34:13.863933+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (17, 'task', 'Task', 1, 1, '2027-01-08 10:33:31.231006+00', '2027-01-08 10:34:13.863937+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (18, 'witness', 'Task', 1, 1, '2027-01-08 10:33:31.231006+00', '2027-01-08 10:34:13.863941+00', NULL);
INSERT INTO messaging.inbox_delay VALUES (29990074, 'import', '01a2f4dd-019c-7006-b4c0-33abcbd30801', '2027-01-08 10:34:20.370162+00', 6204, 6204);
INSERT INTO messaging.inbox_delay VALUES (29990074, 'index', '01a2f4dd-019c-7006-b4c0-33abcbd30801', '2027-01-08 10:34:20.370162+00', 6204, 6204);
INSERT INTO messaging.inbox_failure VALUES (3, 'Task', true, false);
INSERT INTO messaging.inbox_failure VALUES (6, NULL, false, false);
INSERT INTO messaging.inbox_failure VALUES (7, NULL, false, false);
INSERT INTO messaging.inbox_group VALUES (true, 'shop', '2027-01-08 10:33:31.231142+00', 5);
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-5a4a-7242-b21a-751356c8eead', 1, 'charge', 'Charge', 'bank.charge', false, false, '2027-01-08 10:33:31.477484+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-5a4a-7242-b21a-751356c8eead', 2, 'decode', 'Coded', NULL, false, true, '2027-01-08 10:33:31.477617+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-5a4a-7242-b21a-751356c8eead', 3, 'debit', 'Debit', 'bank.debit', false, false, '2027-01-08 10:33:31.477625+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-5a4a-7242-b21a-751356c8eead', 4, 'ledger', 'Entry', NULL, false, false, '2027-01-08 10:33:31.47763+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-5a4a-7242-b21a-751356c8eead', 5, 'export', 'Export', 'export.upload', true, true, '2027-01-08 10:33:31.477634+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-5a4a-7242-b21a-751356c8eead', 6, 'fees', 'Fee', NULL, false, false, '2027-01-08 10:33:31.477638+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-5a4a-7242-b21a-751356c8eead', 7, 'receipt', 'Paid', NULL, false, false, '2027-01-08 10:33:31.477645+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-5a4a-7242-b21a-751356c8eead', 8, 'retired', 'Paid', NULL, false, true, '2027-01-08 10:33:31.477648+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-5a4a-7242-b21a-751356c8eead', 9, 'poison', 'Poison', NULL, false, true, '2027-01-08 10:33:31.477652+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-5a4a-7242-b21a-751356c8eead', 10, 'remind', 'Reminder', NULL, false, true, '2027-01-08 10:33:31.477655+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-5a4a-7242-b21a-751356c8eead', 11, 'report', 'Report', NULL, false, true, '2027-01-08 10:33:31.477659+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-5a4a-7242-b21a-751356c8eead', 12, 'import', 'Row', NULL, false, true, '2027-01-08 10:33:31.477662+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-5a4a-7242-b21a-751356c8eead', 13, 'index', 'Row', NULL, false, true, '2027-01-08 10:33:31.477665+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-5a4a-7242-b21a-751356c8eead', 14, 'task', 'Task', NULL, false, true, '2027-01-08 10:33:31.477668+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-5a4a-7242-b21a-751356c8eead', 15, 'witness', 'Task', NULL, false, true, '2027-01-08 10:33:31.477672+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-5a4a-7242-b21a-751356c8eead', 16, 'sms.send', 'Text', 'sms.send', true, true, '2027-01-08 10:33:31.477675+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-5a4a-7242-b21a-751356c8eead', 17, 'depots', 'depot.dock-rated', NULL, false, true, '2027-01-08 10:33:31.477678+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-5a4a-7242-b21a-751356c8eead', 18, 'depots', 'depot.opened', NULL, false, true, '2027-01-08 10:33:31.477681+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-b1eb-7727-b4a1-93657c322f40', 1, 'charge', 'Charge', 'bank.charge', false, false, '2027-01-08 10:33:53.921071+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-b1eb-7727-b4a1-93657c322f40', 2, 'decode', 'Coded', NULL, false, true, '2027-01-08 10:33:53.921109+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-b1eb-7727-b4a1-93657c322f40', 3, 'debit', 'Debit', 'bank.debit', false, false, '2027-01-08 10:33:53.921115+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-b1eb-7727-b4a1-93657c322f40', 4, 'ledger', 'Entry', NULL, false, false, '2027-01-08 10:33:53.92112+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-b1eb-7727-b4a1-93657c322f40', 5, 'export', 'Export', 'export.upload', true, true, '2027-01-08 10:33:53.921124+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-b1eb-7727-b4a1-93657c322f40', 6, 'fees', 'Fee', NULL, false, false, '2027-01-08 10:33:53.921128+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-b1eb-7727-b4a1-93657c322f40', 7, 'poison', 'Poison', NULL, false, true, '2027-01-08 10:33:53.921132+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-b1eb-7727-b4a1-93657c322f40', 8, 'remind', 'Reminder', NULL, false, true, '2027-01-08 10:33:53.921136+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-b1eb-7727-b4a1-93657c322f40', 9, 'report', 'Report', NULL, false, true, '2027-01-08 10:33:53.92114+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-b1eb-7727-b4a1-93657c322f40', 10, 'import', 'Row', NULL, false, true, '2027-01-08 10:33:53.921143+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-b1eb-7727-b4a1-93657c322f40', 11, 'index', 'Row', NULL, false, true, '2027-01-08 10:33:53.921147+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-b1eb-7727-b4a1-93657c322f40', 12, 'task', 'Task', NULL, false, true, '2027-01-08 10:33:53.921151+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-b1eb-7727-b4a1-93657c322f40', 13, 'witness', 'Task', NULL, false, true, '2027-01-08 10:33:53.921155+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-b1eb-7727-b4a1-93657c322f40', 14, 'sms.send', 'Text', 'sms.send', true, true, '2027-01-08 10:33:53.921159+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-b1eb-7727-b4a1-93657c322f40', 15, 'depots', 'depot.dock-rated', NULL, false, true, '2027-01-08 10:33:53.921163+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-b1eb-7727-b4a1-93657c322f40', 16, 'depots', 'depot.opened', NULL, false, true, '2027-01-08 10:33:53.921167+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-bdb6-72f9-9ad0-188531335d2c', 1, 'charge', 'Charge', 'bank.charge', false, false, '2027-01-08 10:33:56.928506+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-bdb6-72f9-9ad0-188531335d2c', 2, 'decode', 'Coded', NULL, false, true, '2027-01-08 10:33:56.928569+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-bdb6-72f9-9ad0-188531335d2c', 3, 'debit', 'Debit', 'bank.debit', false, false, '2027-01-08 10:33:56.928575+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-bdb6-72f9-9ad0-188531335d2c', 4, 'ledger', 'Entry', NULL, false, false, '2027-01-08 10:33:56.928579+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-bdb6-72f9-9ad0-188531335d2c', 5, 'export', 'Export', 'export.upload', true, true, '2027-01-08 10:33:56.928597+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-bdb6-72f9-9ad0-188531335d2c', 6, 'fees', 'Fee', NULL, false, false, '2027-01-08 10:33:56.928602+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-bdb6-72f9-9ad0-188531335d2c', 7, 'poison', 'Poison', NULL, false, true, '2027-01-08 10:33:56.928606+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-bdb6-72f9-9ad0-188531335d2c', 8, 'remind', 'Reminder', NULL, false, true, '2027-01-08 10:33:56.92861+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-bdb6-72f9-9ad0-188531335d2c', 9, 'report', 'Report', NULL, false, true, '2027-01-08 10:33:56.928621+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-bdb6-72f9-9ad0-188531335d2c', 10, 'import', 'Row', NULL, false, true, '2027-01-08 10:33:56.928638+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-bdb6-72f9-9ad0-188531335d2c', 11, 'index', 'Row', NULL, false, true, '2027-01-08 10:33:56.928641+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-bdb6-72f9-9ad0-188531335d2c', 12, 'task', 'Task', NULL, false, true, '2027-01-08 10:33:56.928644+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-bdb6-72f9-9ad0-188531335d2c', 13, 'witness', 'Task', NULL, false, true, '2027-01-08 10:33:56.928659+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-bdb6-72f9-9ad0-188531335d2c', 14, 'sms.send', 'Text', 'sms.send', true, true, '2027-01-08 10:33:56.928675+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-bdb6-72f9-9ad0-188531335d2c', 15, 'depots', 'depot.dock-rated', NULL, false, true, '2027-01-08 10:33:56.928684+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-bdb6-72f9-9ad0-188531335d2c', 16, 'depots', 'depot.opened', NULL, false, true, '2027-01-08 10:33:56.928688+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-c2c7-7021-bbf1-21fa15b043bd', 1, 'charge', 'Charge', 'bank.charge', false, false, '2027-01-08 10:33:58.223758+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-c2c7-7021-bbf1-21fa15b043bd', 2, 'decode', 'Coded', NULL, false, true, '2027-01-08 10:33:58.223819+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-c2c7-7021-bbf1-21fa15b043bd', 3, 'debit', 'Debit', 'bank.debit', false, false, '2027-01-08 10:33:58.223825+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-c2c7-7021-bbf1-21fa15b043bd', 4, 'ledger', 'Entry', NULL, false, false, '2027-01-08 10:33:58.22383+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-c2c7-7021-bbf1-21fa15b043bd', 5, 'export', 'Export', 'export.upload', true, true, '2027-01-08 10:33:58.223835+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-c2c7-7021-bbf1-21fa15b043bd', 6, 'fees', 'Fee', NULL, false, false, '2027-01-08 10:33:58.223839+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-c2c7-7021-bbf1-21fa15b043bd', 7, 'poison', 'Poison', NULL, false, true, '2027-01-08 10:33:58.223843+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-c2c7-7021-bbf1-21fa15b043bd', 8, 'remind', 'Reminder', NULL, false, true, '2027-01-08 10:33:58.223847+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-c2c7-7021-bbf1-21fa15b043bd', 9, 'report', 'Report', NULL, false, true, '2027-01-08 10:33:58.223869+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-c2c7-7021-bbf1-21fa15b043bd', 10, 'import', 'Row', NULL, false, true, '2027-01-08 10:33:58.223874+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-c2c7-7021-bbf1-21fa15b043bd', 11, 'index', 'Row', NULL, false, true, '2027-01-08 10:33:58.223898+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-c2c7-7021-bbf1-21fa15b043bd', 12, 'task', 'Task', NULL, false, true, '2027-01-08 10:33:58.223903+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-c2c7-7021-bbf1-21fa15b043bd', 13, 'witness', 'Task', NULL, false, true, '2027-01-08 10:33:58.223906+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-c2c7-7021-bbf1-21fa15b043bd', 14, 'sms.send', 'Text', 'sms.send', true, true, '2027-01-08 10:33:58.223909+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-c2c7-7021-bbf1-21fa15b043bd', 15, 'depots', 'depot.dock-rated', NULL, false, true, '2027-01-08 10:33:58.223913+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-c2c7-7021-bbf1-21fa15b043bd', 16, 'depots', 'depot.opened', NULL, false, true, '2027-01-08 10:33:58.223921+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-cd84-7119-ae65-1d1b3ea48a29', 1, 'charge', 'Charge', 'bank.charge', false, false, '2027-01-08 10:34:00.975696+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-cd84-7119-ae65-1d1b3ea48a29', 2, 'decode', 'Coded', NULL, false, true, '2027-01-08 10:34:00.975756+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-cd84-7119-ae65-1d1b3ea48a29', 3, 'debit', 'Debit', 'bank.debit', false, false, '2027-01-08 10:34:00.975765+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-cd84-7119-ae65-1d1b3ea48a29', 4, 'ledger', 'Entry', NULL, false, false, '2027-01-08 10:34:00.97577+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-cd84-7119-ae65-1d1b3ea48a29', 5, 'export', 'Export', 'export.upload', true, true, '2027-01-08 10:34:00.975774+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-cd84-7119-ae65-1d1b3ea48a29', 6, 'fees', 'Fee', NULL, false, false, '2027-01-08 10:34:00.975779+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-cd84-7119-ae65-1d1b3ea48a29', 7, 'poison', 'Poison', NULL, false, true, '2027-01-08 10:34:00.975783+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-cd84-7119-ae65-1d1b3ea48a29', 8, 'remind', 'Reminder', NULL, false, true, '2027-01-08 10:34:00.975787+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-cd84-7119-ae65-1d1b3ea48a29', 9, 'report', 'Report', NULL, false, true, '2027-01-08 10:34:00.975791+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-cd84-7119-ae65-1d1b3ea48a29', 10, 'import', 'Row', NULL, false, true, '2027-01-08 10:34:00.975816+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-cd84-7119-ae65-1d1b3ea48a29', 11, 'index', 'Row', NULL, false, true, '2027-01-08 10:34:00.975821+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-cd84-7119-ae65-1d1b3ea48a29', 12, 'task', 'Task', NULL, false, true, '2027-01-08 10:34:00.975824+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-cd84-7119-ae65-1d1b3ea48a29', 13, 'witness', 'Task', NULL, false, true, '2027-01-08 10:34:00.975828+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-cd84-7119-ae65-1d1b3ea48a29', 14, 'sms.send', 'Text', 'sms.send', true, true, '2027-01-08 10:34:00.975832+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-cd84-7119-ae65-1d1b3ea48a29', 15, 'depots', 'depot.dock-rated', NULL, false, true, '2027-01-08 10:34:00.975835+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-cd84-7119-ae65-1d1b3ea48a29', 16, 'depots', 'depot.opened', NULL, false, true, '2027-01-08 10:34:00.975839+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-d8b3-716b-b6b8-203a8c5b3415', 1, 'charge', 'Charge', 'bank.charge', false, false, '2027-01-08 10:34:03.83592+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-d8b3-716b-b6b8-203a8c5b3415', 2, 'decode', 'Coded', NULL, false, true, '2027-01-08 10:34:03.836+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-d8b3-716b-b6b8-203a8c5b3415', 3, 'debit', 'Debit', 'bank.debit', false, false, '2027-01-08 10:34:03.836007+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-d8b3-716b-b6b8-203a8c5b3415', 4, 'ledger', 'Entry', NULL, false, false, '2027-01-08 10:34:03.836012+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-d8b3-716b-b6b8-203a8c5b3415', 5, 'export', 'Export', 'export.upload', true, true, '2027-01-08 10:34:03.836031+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-d8b3-716b-b6b8-203a8c5b3415', 6, 'fees', 'Fee', NULL, false, false, '2027-01-08 10:34:03.836035+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-d8b3-716b-b6b8-203a8c5b3415', 7, 'poison', 'Poison', NULL, false, true, '2027-01-08 10:34:03.83604+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-d8b3-716b-b6b8-203a8c5b3415', 8, 'remind', 'Reminder', NULL, false, true, '2027-01-08 10:34:03.836057+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-d8b3-716b-b6b8-203a8c5b3415', 9, 'report', 'Report', NULL, false, true, '2027-01-08 10:34:03.836074+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-d8b3-716b-b6b8-203a8c5b3415', 10, 'import', 'Row', NULL, false, true, '2027-01-08 10:34:03.836078+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-d8b3-716b-b6b8-203a8c5b3415', 11, 'index', 'Row', NULL, false, true, '2027-01-08 10:34:03.836082+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-d8b3-716b-b6b8-203a8c5b3415', 12, 'task', 'Task', NULL, false, true, '2027-01-08 10:34:03.836099+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-d8b3-716b-b6b8-203a8c5b3415', 13, 'witness', 'Task', NULL, false, true, '2027-01-08 10:34:03.836103+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-d8b3-716b-b6b8-203a8c5b3415', 14, 'sms.send', 'Text', 'sms.send', true, true, '2027-01-08 10:34:03.836114+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-d8b3-716b-b6b8-203a8c5b3415', 15, 'depots', 'depot.dock-rated', NULL, false, true, '2027-01-08 10:34:03.836118+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-d8b3-716b-b6b8-203a8c5b3415', 16, 'depots', 'depot.opened', NULL, false, true, '2027-01-08 10:34:03.836121+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-e5d5-7263-b80a-06300c23414c', 1, 'charge', 'Charge', 'bank.charge', false, false, '2027-01-08 10:34:07.223879+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-e5d5-7263-b80a-06300c23414c', 2, 'decode', 'Coded', NULL, false, true, '2027-01-08 10:34:07.223938+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-e5d5-7263-b80a-06300c23414c', 3, 'debit', 'Debit', 'bank.debit', false, false, '2027-01-08 10:34:07.225084+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-e5d5-7263-b80a-06300c23414c', 4, 'ledger', 'Entry', NULL, false, false, '2027-01-08 10:34:07.225107+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-e5d5-7263-b80a-06300c23414c', 5, 'export', 'Export', 'export.upload', true, true, '2027-01-08 10:34:07.225126+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-e5d5-7263-b80a-06300c23414c', 6, 'fees', 'Fee', NULL, false, false, '2027-01-08 10:34:07.225136+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-e5d5-7263-b80a-06300c23414c', 7, 'poison', 'Poison', NULL, false, true, '2027-01-08 10:34:07.225153+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-e5d5-7263-b80a-06300c23414c', 8, 'remind', 'Reminder', NULL, false, true, '2027-01-08 10:34:07.225158+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-e5d5-7263-b80a-06300c23414c', 9, 'report', 'Report', NULL, false, true, '2027-01-08 10:34:07.225162+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-e5d5-7263-b80a-06300c23414c', 10, 'import', 'Row', NULL, false, true, '2027-01-08 10:34:07.225167+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-e5d5-7263-b80a-06300c23414c', 11, 'index', 'Row', NULL, false, true, '2027-01-08 10:34:07.225177+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-e5d5-7263-b80a-06300c23414c', 12, 'task', 'Task', NULL, false, true, '2027-01-08 10:34:07.225181+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-e5d5-7263-b80a-06300c23414c', 13, 'witness', 'Task', NULL, false, true, '2027-01-08 10:34:07.225185+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-e5d5-7263-b80a-06300c23414c', 14, 'sms.send', 'Text', 'sms.send', true, true, '2027-01-08 10:34:07.225189+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-e5d5-7263-b80a-06300c23414c', 15, 'depots', 'depot.dock-rated', NULL, false, true, '2027-01-08 10:34:07.225193+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-e5d5-7263-b80a-06300c23414c', 16, 'depots', 'depot.opened', NULL, false, true, '2027-01-08 10:34:07.225197+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-f10f-74f7-ad03-13b551a7da89', 1, 'charge', 'Charge', 'bank.charge', false, false, '2027-01-08 10:34:10.084513+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-f10f-74f7-ad03-13b551a7da89', 2, 'decode', 'Coded', NULL, false, true, '2027-01-08 10:34:10.084595+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-f10f-74f7-ad03-13b551a7da89', 3, 'debit', 'Debit', 'bank.debit', false, false, '2027-01-08 10:34:10.084605+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-f10f-74f7-ad03-13b551a7da89', 4, 'ledger', 'Entry', NULL, false, false, '2027-01-08 10:34:10.084613+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-f10f-74f7-ad03-13b551a7da89', 5, 'export', 'Export', 'export.upload', true, true, '2027-01-08 10:34:10.084644+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-f10f-74f7-ad03-13b551a7da89', 6, 'fees', 'Fee', NULL, false, false, '2027-01-08 10:34:10.084652+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-f10f-74f7-ad03-13b551a7da89', 7, 'poison', 'Poison', NULL, false, true, '2027-01-08 10:34:10.084664+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-f10f-74f7-ad03-13b551a7da89', 8, 'remind', 'Reminder', NULL, false, true, '2027-01-08 10:34:10.084671+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-f10f-74f7-ad03-13b551a7da89', 9, 'report', 'Report', NULL, false, true, '2027-01-08 10:34:10.084678+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-f10f-74f7-ad03-13b551a7da89', 10, 'import', 'Row', NULL, false, true, '2027-01-08 10:34:10.084685+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-f10f-74f7-ad03-13b551a7da89', 11, 'index', 'Row', NULL, false, true, '2027-01-08 10:34:10.084691+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-f10f-74f7-ad03-13b551a7da89', 12, 'task', 'Task', NULL, false, true, '2027-01-08 10:34:10.084698+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-f10f-74f7-ad03-13b551a7da89', 13, 'witness', 'Task', NULL, false, true, '2027-01-08 10:34:10.084704+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-f10f-74f7-ad03-13b551a7da89', 14, 'sms.send', 'Text', 'sms.send', true, true, '2027-01-08 10:34:10.084722+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-f10f-74f7-ad03-13b551a7da89', 15, 'depots', 'depot.dock-rated', NULL, false, true, '2027-01-08 10:34:10.08473+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dc-f10f-74f7-ad03-13b551a7da89', 16, 'depots', 'depot.opened', NULL, false, true, '2027-01-08 10:34:10.084736+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dd-019c-7006-b4c0-33abcbd30801', 1, 'charge', 'Charge', 'bank.charge', false, false, '2027-01-08 10:34:14.33339+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dd-019c-7006-b4c0-33abcbd30801', 2, 'decode', 'Coded', NULL, false, true, '2027-01-08 10:34:14.333442+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dd-019c-7006-b4c0-33abcbd30801', 3, 'debit', 'Debit', 'bank.debit', false, false, '2027-01-08 10:34:14.333457+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dd-019c-7006-b4c0-33abcbd30801', 4, 'ledger', 'Entry', NULL, false, false, '2027-01-08 10:34:14.333461+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dd-019c-7006-b4c0-33abcbd30801', 5, 'export', 'Export', 'export.upload', true, true, '2027-01-08 10:34:14.333466+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dd-019c-7006-b4c0-33abcbd30801', 6, 'fees', 'Fee', NULL, false, false, '2027-01-08 10:34:14.333483+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dd-019c-7006-b4c0-33abcbd30801', 7, 'poison', 'Poison', NULL, false, true, '2027-01-08 10:34:14.3335+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dd-019c-7006-b4c0-33abcbd30801', 8, 'remind', 'Reminder', NULL, false, true, '2027-01-08 10:34:14.333504+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dd-019c-7006-b4c0-33abcbd30801', 9, 'report', 'Report', NULL, false, true, '2027-01-08 10:34:14.333508+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dd-019c-7006-b4c0-33abcbd30801', 10, 'import', 'Row', NULL, false, true, '2027-01-08 10:34:14.333512+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dd-019c-7006-b4c0-33abcbd30801', 11, 'index', 'Row', NULL, false, true, '2027-01-08 10:34:14.333516+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dd-019c-7006-b4c0-33abcbd30801', 12, 'history', 'Row', NULL, false, true, '2027-01-08 10:34:14.333527+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dd-019c-7006-b4c0-33abcbd30801', 13, 'task', 'Task', NULL, false, true, '2027-01-08 10:34:14.33353+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dd-019c-7006-b4c0-33abcbd30801', 14, 'witness', 'Task', NULL, false, true, '2027-01-08 10:34:14.333554+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dd-019c-7006-b4c0-33abcbd30801', 15, 'sms.send', 'Text', 'sms.send', true, true, '2027-01-08 10:34:14.333557+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dd-019c-7006-b4c0-33abcbd30801', 16, 'depots', 'depot.dock-rated', NULL, false, true, '2027-01-08 10:34:14.333561+00');
INSERT INTO messaging.inbox_handler VALUES ('01a2f4dd-019c-7006-b4c0-33abcbd30801', 17, 'depots', 'depot.opened', NULL, false, true, '2027-01-08 10:34:14.333564+00');
INSERT INTO messaging.inbox_message VALUES ('depots', '01a2f4dc-5996-754c-964e-e40774334b38', '01a2f4dc-5996-754c-964e-e40774334b38', 'depot.opened', '2027-01-08 10:33:31.695834+00');
INSERT INTO messaging.inbox_message VALUES ('remind', '01a2f4dc-59b1-760c-aacd-85782ffb1283', '01a2f4dc-59b1-760c-aacd-85782ffb1283', 'Reminder', '2027-01-08 10:33:31.704793+00');
INSERT INTO messaging.inbox_message VALUES ('remind', '01a2f4dc-59be-75df-8a4f-374ee63216fe', '01a2f4dc-59be-75df-8a4f-374ee63216fe', 'Reminder', '2027-01-08 10:33:31.706891+00');
INSERT INTO messaging.inbox_message VALUES ('depots', '01a2f4dc-5996-754c-964e-e40824c20bea', '01a2f4dc-5996-754c-964e-e40824c20bea', 'depot.dock-rated', '2027-01-08 10:33:31.737907+00');
INSERT INTO messaging.inbox_message VALUES ('depots', '01a2f4dc-5996-754c-964e-e40999a6edc5', '01a2f4dc-5996-754c-964e-e40999a6edc5', 'depot.dock-rated', '2027-01-08 10:33:31.788966+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-59e0-72b5-b92e-747aabe8ee87', '01a2f4dc-59e0-72b5-b92e-747aabe8ee87', 'Row', '2027-01-08 10:33:32.044924+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-59d2-7523-97b0-57ad3d653fa4', '01a2f4dc-59d2-7523-97b0-57ad3d653fa4', 'Row', '2027-01-08 10:33:32.056089+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-59f0-7299-bc78-77ffdb976c10', '01a2f4dc-59f0-7299-bc78-77ffdb976c10', 'Row', '2027-01-08 10:33:32.063426+00');
INSERT INTO messaging.inbox_message VALUES ('task', '01a2f4dc-5c6a-74c8-84ec-c56da7d947ec', '01a2f4dc-5c6a-74c8-84ec-c56da7d947ec', 'Task', '2027-01-08 10:33:32.102512+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-59e0-72b5-b92e-747aabe8ee87', '01a2f4dc-59e0-72b5-b92e-747aabe8ee87', 'Row', '2027-01-08 10:33:32.128409+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-59d2-7523-97b0-57ad3d653fa4', '01a2f4dc-59d2-7523-97b0-57ad3d653fa4', 'Row', '2027-01-08 10:33:32.159192+00');
INSERT INTO messaging.inbox_message VALUES ('charge', 'paid', '01a2f4dc-5cd2-76bd-b6c2-48ac8da39b24', 'Charge', '2027-01-08 10:33:32.197895+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-59f0-7299-bc78-77ffdb976c10', '01a2f4dc-59f0-7299-bc78-77ffdb976c10', 'Row', '2027-01-08 10:33:32.210855+00');
INSERT INTO messaging.inbox_message VALUES ('witness', '01a2f4dc-5c97-731a-8917-4983e59ed45a', '01a2f4dc-5c97-731a-8917-4983e59ed45a', 'Task', '2027-01-08 10:33:32.234345+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5a05-76db-8baf-f2c04af141c2', '01a2f4dc-5a05-76db-8baf-f2c04af141c2', 'Row', '2027-01-08 10:33:32.2532+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5a07-7716-b8e9-9c19454c3672', '01a2f4dc-5a07-7716-b8e9-9c19454c3672', 'Row', '2027-01-08 10:33:32.27814+00');
INSERT INTO messaging.inbox_message VALUES ('witness', '01a2f4dc-5c84-75f1-8392-d95bc3b8f4a8', '01a2f4dc-5c84-75f1-8392-d95bc3b8f4a8', 'Task', '2027-01-08 10:33:32.29397+00');
INSERT INTO messaging.inbox_message VALUES ('witness', '01a2f4dc-5c6a-74c8-84ec-c56da7d947ec', '01a2f4dc-5c6a-74c8-84ec-c56da7d947ec', 'Task', '2027-01-08 10:33:32.300967+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5a12-71a8-a22b-99a889959e8e', '01a2f4dc-5a12-71a8-a22b-99a889959e8e', 'Row', '2027-01-08 10:33:32.364651+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5a05-76db-8baf-f2c04af141c2', '01a2f4dc-5a05-76db-8baf-f2c04af141c2', 'Row', '2027-01-08 10:33:32.376185+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5a07-7716-b8e9-9c19454c3672', '01a2f4dc-5a07-7716-b8e9-9c19454c3672', 'Row', '2027-01-08 10:33:32.384969+00');
INSERT INTO messaging.inbox_message VALUES ('export', '01a2f4dc-5cb5-730c-b202-6ebb826ce085', '01a2f4dc-5cb5-730c-b202-6ebb826ce085', 'Export', '2027-01-08 10:33:32.397504+00');
INSERT INTO messaging.inbox_message VALUES ('witness', '01a2f4dc-5d1b-7024-aa4d-0bb744375e99', '01a2f4dc-5d1b-7024-aa4d-0bb744375e99', 'Task', '2027-01-08 10:33:32.421401+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5a12-71a8-a22b-99a889959e8e', '01a2f4dc-5a12-71a8-a22b-99a889959e8e', 'Row', '2027-01-08 10:33:32.422449+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5a23-7426-adcd-28b9e3178ac4', '01a2f4dc-5a23-7426-adcd-28b9e3178ac4', 'Row', '2027-01-08 10:33:32.435091+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5a23-7426-adcd-28b9e3178ac4', '01a2f4dc-5a23-7426-adcd-28b9e3178ac4', 'Row', '2027-01-08 10:33:32.518043+00');
INSERT INTO messaging.inbox_message VALUES ('witness', '01a2f4dc-5d91-7730-a397-da518f4bc2af', '01a2f4dc-5d91-7730-a397-da518f4bc2af', 'Task', '2027-01-08 10:33:32.526347+00');
INSERT INTO messaging.inbox_message VALUES ('task', '01a2f4dc-5df6-7519-b551-32d4205af636', '01a2f4dc-5df6-7519-b551-32d4205af636', 'Task', '2027-01-08 10:33:32.534545+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5a3d-745b-a4ac-61f03a7e753d', '01a2f4dc-5a3d-745b-a4ac-61f03a7e753d', 'Row', '2027-01-08 10:33:32.545827+00');
INSERT INTO messaging.inbox_message VALUES ('fees', 'fees:1', '01a2f4dc-5e11-75a0-a01a-ada12c3d16c4', 'Fee', '2027-01-08 10:33:32.546146+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5a37-70a0-9d27-b6f90e51a1eb', '01a2f4dc-5a37-70a0-9d27-b6f90e51a1eb', 'Row', '2027-01-08 10:33:32.566997+00');
INSERT INTO messaging.inbox_message VALUES ('ledger', '01a2f4dc-5e73-7630-941f-0fa95b813f03', '01a2f4dc-5e73-7630-941f-0fa95b813f03', 'Entry', '2027-01-08 10:33:32.568159+00');
INSERT INTO messaging.inbox_message VALUES ('receipt', 'before-move', '01a2f4dc-5e59-73b4-9010-9c397e51426a', 'Paid', '2027-01-08 10:33:32.595959+00');
INSERT INTO messaging.inbox_message VALUES ('witness', '01a2f4dc-5df6-7519-b551-32d4205af636', '01a2f4dc-5df6-7519-b551-32d4205af636', 'Task', '2027-01-08 10:33:32.614525+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5a42-742c-b8cc-cfa6bd55c991', '01a2f4dc-5a42-742c-b8cc-cfa6bd55c991', 'Row', '2027-01-08 10:33:32.625188+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5a37-70a0-9d27-b6f90e51a1eb', '01a2f4dc-5a37-70a0-9d27-b6f90e51a1eb', 'Row', '2027-01-08 10:33:32.676298+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5a3d-745b-a4ac-61f03a7e753d', '01a2f4dc-5a3d-745b-a4ac-61f03a7e753d', 'Row', '2027-01-08 10:33:32.687316+00');
INSERT INTO messaging.inbox_message VALUES ('retired', '01a2f4dc-5e59-73b4-9010-9c397e51426a', '01a2f4dc-5e59-73b4-9010-9c397e51426a', 'Paid', '2027-01-08 10:33:32.703629+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5a42-742c-b8cc-cfa6bd55c991', '01a2f4dc-5a42-742c-b8cc-cfa6bd55c991', 'Row', '2027-01-08 10:33:32.737565+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5a7c-7604-b588-e7a89f08775f', '01a2f4dc-5a7c-7604-b588-e7a89f08775f', 'Row', '2027-01-08 10:33:32.755553+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5a6d-73ca-8029-16fa4aab3694', '01a2f4dc-5a6d-73ca-8029-16fa4aab3694', 'Row', '2027-01-08 10:33:32.761942+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5a7c-7604-b588-e7a89f08775f', '01a2f4dc-5a7c-7604-b588-e7a89f08775f', 'Row', '2027-01-08 10:33:32.770105+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5a59-71e3-9c16-c47d0abc08f6', '01a2f4dc-5a59-71e3-9c16-c47d0abc08f6', 'Row', '2027-01-08 10:33:32.770633+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5a59-71e3-9c16-c47d0abc08f6', '01a2f4dc-5a59-71e3-9c16-c47d0abc08f6', 'Row', '2027-01-08 10:33:32.787887+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5ab4-72b7-81b6-2ded29bfd27a', '01a2f4dc-5ab4-72b7-81b6-2ded29bfd27a', 'Row', '2027-01-08 10:33:32.790378+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5a6d-73ca-8029-16fa4aab3694', '01a2f4dc-5a6d-73ca-8029-16fa4aab3694', 'Row', '2027-01-08 10:33:32.796193+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5a91-7393-81db-2450ba99713e', '01a2f4dc-5a91-7393-81db-2450ba99713e', 'Row', '2027-01-08 10:33:32.846381+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5aa0-72f5-a537-7ed9d2681833', '01a2f4dc-5aa0-72f5-a537-7ed9d2681833', 'Row', '2027-01-08 10:33:32.852701+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5ab4-72b7-81b6-2ded29bfd27a', '01a2f4dc-5ab4-72b7-81b6-2ded29bfd27a', 'Row', '2027-01-08 10:33:32.854744+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5aa0-72f5-a537-7ed9d2681833', '01a2f4dc-5aa0-72f5-a537-7ed9d2681833', 'Row', '2027-01-08 10:33:32.891961+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5a91-7393-81db-2450ba99713e', '01a2f4dc-5a91-7393-81db-2450ba99713e', 'Row', '2027-01-08 10:33:32.892733+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5ac0-73a3-957f-f7ea609a374c', '01a2f4dc-5ac0-73a3-957f-f7ea609a374c', 'Row', '2027-01-08 10:33:32.909837+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5ad2-73cd-8a62-112255c10551', '01a2f4dc-5ad2-73cd-8a62-112255c10551', 'Row', '2027-01-08 10:33:32.910597+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5acc-73f8-bed4-1670f54f0fd9', '01a2f4dc-5acc-73f8-bed4-1670f54f0fd9', 'Row', '2027-01-08 10:33:32.917057+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5ac0-73a3-957f-f7ea609a374c', '01a2f4dc-5ac0-73a3-957f-f7ea609a374c', 'Row', '2027-01-08 10:33:32.920838+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5ad2-73cd-8a62-112255c10551', '01a2f4dc-5ad2-73cd-8a62-112255c10551', 'Row', '2027-01-08 10:33:32.923546+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5acc-73f8-bed4-1670f54f0fd9', '01a2f4dc-5acc-73f8-bed4-1670f54f0fd9', 'Row', '2027-01-08 10:33:32.925856+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5ade-7760-b538-76daf3d36c25', '01a2f4dc-5ade-7760-b538-76daf3d36c25', 'Row', '2027-01-08 10:33:32.942687+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5ae9-76bb-9ad6-0609127c35aa', '01a2f4dc-5ae9-76bb-9ad6-0609127c35aa', 'Row', '2027-01-08 10:33:32.952041+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5ae3-713b-89c8-9fbd36e4e00c', '01a2f4dc-5ae3-713b-89c8-9fbd36e4e00c', 'Row', '2027-01-08 10:33:32.952387+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5ade-7760-b538-76daf3d36c25', '01a2f4dc-5ade-7760-b538-76daf3d36c25', 'Row', '2027-01-08 10:33:32.961037+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5af3-75fb-a614-82b2eb25c3de', '01a2f4dc-5af3-75fb-a614-82b2eb25c3de', 'Row', '2027-01-08 10:33:32.981336+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5ae3-713b-89c8-9fbd36e4e00c', '01a2f4dc-5ae3-713b-89c8-9fbd36e4e00c', 'Row', '2027-01-08 10:33:32.984252+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5ae9-76bb-9ad6-0609127c35aa', '01a2f4dc-5ae9-76bb-9ad6-0609127c35aa', 'Row', '2027-01-08 10:33:32.984746+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5af7-772d-a74c-12cf0f5bbffb', '01a2f4dc-5af7-772d-a74c-12cf0f5bbffb', 'Row', '2027-01-08 10:33:33.002233+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5afb-71b2-b7ac-5fa7fe4b058b', '01a2f4dc-5afb-71b2-b7ac-5fa7fe4b058b', 'Row', '2027-01-08 10:33:33.002425+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5af3-75fb-a614-82b2eb25c3de', '01a2f4dc-5af3-75fb-a614-82b2eb25c3de', 'Row', '2027-01-08 10:33:33.002765+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5af7-772d-a74c-12cf0f5bbffb', '01a2f4dc-5af7-772d-a74c-12cf0f5bbffb', 'Row', '2027-01-08 10:33:33.018715+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5afb-71b2-b7ac-5fa7fe4b058b', '01a2f4dc-5afb-71b2-b7ac-5fa7fe4b058b', 'Row', '2027-01-08 10:33:33.020393+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5b00-771b-874e-c341972833c7', '01a2f4dc-5b00-771b-874e-c341972833c7', 'Row', '2027-01-08 10:33:33.02606+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5b02-71e0-9415-f946fab50e7d', '01a2f4dc-5b02-71e0-9415-f946fab50e7d', 'Row', '2027-01-08 10:33:33.028992+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5aff-75da-8235-5693336032cc', '01a2f4dc-5aff-75da-8235-5693336032cc', 'Row', '2027-01-08 10:33:33.03009+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5b00-771b-874e-c341972833c7', '01a2f4dc-5b00-771b-874e-c341972833c7', 'Row', '2027-01-08 10:33:33.04689+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5b02-71e0-9415-f946fab50e7d', '01a2f4dc-5b02-71e0-9415-f946fab50e7d', 'Row', '2027-01-08 10:33:33.069985+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5aff-75da-8235-5693336032cc', '01a2f4dc-5aff-75da-8235-5693336032cc', 'Row', '2027-01-08 10:33:33.091713+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5b0c-7234-b13c-f37f5c4166e1', '01a2f4dc-5b0c-7234-b13c-f37f5c4166e1', 'Row', '2027-01-08 10:33:33.095729+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5b03-74ce-8972-fc4c49294e62', '01a2f4dc-5b03-74ce-8972-fc4c49294e62', 'Row', '2027-01-08 10:33:33.109091+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5b0c-7234-b13c-f37f5c4166e1', '01a2f4dc-5b0c-7234-b13c-f37f5c4166e1', 'Row', '2027-01-08 10:33:33.122688+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5b16-75ad-86b2-8235d131d8af', '01a2f4dc-5b16-75ad-86b2-8235d131d8af', 'Row', '2027-01-08 10:33:33.123178+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5b16-75ad-86b2-8235d131d8af', '01a2f4dc-5b16-75ad-86b2-8235d131d8af', 'Row', '2027-01-08 10:33:33.143749+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5b4a-77c0-af26-b08f88c16888', '01a2f4dc-5b4a-77c0-af26-b08f88c16888', 'Row', '2027-01-08 10:33:33.266702+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5bce-748f-9ca2-482aee3aef2a', '01a2f4dc-5bce-748f-9ca2-482aee3aef2a', 'Row', '2027-01-08 10:33:33.474705+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5c5e-72f0-9036-87e62225138c', '01a2f4dc-5c5e-72f0-9036-87e62225138c', 'Row', '2027-01-08 10:33:33.535958+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5b03-74ce-8972-fc4c49294e62', '01a2f4dc-5b03-74ce-8972-fc4c49294e62', 'Row', '2027-01-08 10:33:33.154733+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5b68-7654-9aa7-503c46042bc6', '01a2f4dc-5b68-7654-9aa7-503c46042bc6', 'Row', '2027-01-08 10:33:33.288168+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5bc6-7268-a321-c3dcf91ee933', '01a2f4dc-5bc6-7268-a321-c3dcf91ee933', 'Row', '2027-01-08 10:33:33.41826+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5bcb-733a-a1c1-66e2e7ab5259', '01a2f4dc-5bcb-733a-a1c1-66e2e7ab5259', 'Row', '2027-01-08 10:33:33.498806+00');
INSERT INTO messaging.inbox_message VALUES ('task', '01a2f4dc-5c97-731a-8917-4983e59ed45a', '01a2f4dc-5c97-731a-8917-4983e59ed45a', 'Task', '2027-01-08 10:33:56.243511+00');
INSERT INTO messaging.inbox_message VALUES ('task', '01a2f4dd-1b84-7626-9835-5643851fff0c', '01a2f4dd-1b84-7626-9835-5643851fff0c', 'Task', '2027-01-08 10:34:20.98783+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5b33-77a2-9e11-fca8d32e80a1', '01a2f4dc-5b33-77a2-9e11-fca8d32e80a1', 'Row', '2027-01-08 10:33:33.159686+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5b73-752c-8f2b-6904bae3d042', '01a2f4dc-5b73-752c-8f2b-6904bae3d042', 'Row', '2027-01-08 10:33:33.274028+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5bb0-75fe-8d96-90b9df7c7a84', '01a2f4dc-5bb0-75fe-8d96-90b9df7c7a84', 'Row', '2027-01-08 10:33:33.415574+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5be6-72a8-bf24-464c0124f055', '01a2f4dc-5be6-72a8-bf24-464c0124f055', 'Row', '2027-01-08 10:33:33.476297+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5c5e-72f0-9036-87e62225138c', '01a2f4dc-5c5e-72f0-9036-87e62225138c', 'Row', '2027-01-08 10:33:33.546649+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5b3e-77ec-8cc0-518c8722fbbf', '01a2f4dc-5b3e-77ec-8cc0-518c8722fbbf', 'Row', '2027-01-08 10:33:33.164484+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5bc8-7380-b6c4-079e99fa3684', '01a2f4dc-5bc8-7380-b6c4-079e99fa3684', 'Row', '2027-01-08 10:33:33.426013+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5b3e-77ec-8cc0-518c8722fbbf', '01a2f4dc-5b3e-77ec-8cc0-518c8722fbbf', 'Row', '2027-01-08 10:33:33.18426+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5b98-7178-9558-ec435ffc4f41', '01a2f4dc-5b98-7178-9558-ec435ffc4f41', 'Row', '2027-01-08 10:33:33.294217+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5bfb-77a1-bebc-41903b9bc361', '01a2f4dc-5bfb-77a1-bebc-41903b9bc361', 'Row', '2027-01-08 10:33:33.478497+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5c3a-7791-a6b1-a71427aff073', '01a2f4dc-5c3a-7791-a6b1-a71427aff073', 'Row', '2027-01-08 10:33:33.562106+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5b33-77a2-9e11-fca8d32e80a1', '01a2f4dc-5b33-77a2-9e11-fca8d32e80a1', 'Row', '2027-01-08 10:33:33.187707+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5ba0-7204-92fb-561e5cfd53d9', '01a2f4dc-5ba0-7204-92fb-561e5cfd53d9', 'Row', '2027-01-08 10:33:33.306469+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5bb0-75fe-8d96-90b9df7c7a84', '01a2f4dc-5bb0-75fe-8d96-90b9df7c7a84', 'Row', '2027-01-08 10:33:33.426782+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5b29-7203-b287-dc46b5d318f4', '01a2f4dc-5b29-7203-b287-dc46b5d318f4', 'Row', '2027-01-08 10:33:33.195496+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5b68-7654-9aa7-503c46042bc6', '01a2f4dc-5b68-7654-9aa7-503c46042bc6', 'Row', '2027-01-08 10:33:33.311717+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5bfe-72e9-bf31-3aa38af4c245', '01a2f4dc-5bfe-72e9-bf31-3aa38af4c245', 'Row', '2027-01-08 10:33:33.494177+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5b61-73d0-be08-33c73534c4e5', '01a2f4dc-5b61-73d0-be08-33c73534c4e5', 'Row', '2027-01-08 10:33:33.200594+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5c22-742a-9ff8-e7129dd5c642', '01a2f4dc-5c22-742a-9ff8-e7129dd5c642', 'Row', '2027-01-08 10:33:33.511412+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5b57-708a-9217-d8f81665aea2', '01a2f4dc-5b57-708a-9217-d8f81665aea2', 'Row', '2027-01-08 10:33:33.210683+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5b98-7178-9558-ec435ffc4f41', '01a2f4dc-5b98-7178-9558-ec435ffc4f41', 'Row', '2027-01-08 10:33:33.33047+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5c04-75d4-a61e-0dee987d2f67', '01a2f4dc-5c04-75d4-a61e-0dee987d2f67', 'Row', '2027-01-08 10:33:33.553599+00');
INSERT INTO messaging.inbox_message VALUES ('task', '01a2f4dd-1bc7-77f6-a918-5568310e79c8', '01a2f4dd-1bc7-77f6-a918-5568310e79c8', 'Task', '2027-01-08 10:34:21.048674+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5b61-73d0-be08-33c73534c4e5', '01a2f4dc-5b61-73d0-be08-33c73534c4e5', 'Row', '2027-01-08 10:33:33.216409+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5b8b-751a-abb4-d0216ec3b57d', '01a2f4dc-5b8b-751a-abb4-d0216ec3b57d', 'Row', '2027-01-08 10:33:33.338758+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5bc7-7696-b0aa-4241257ecfa5', '01a2f4dc-5bc7-7696-b0aa-4241257ecfa5', 'Row', '2027-01-08 10:33:33.440809+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5bf3-75de-98d8-f893a3fb9895', '01a2f4dc-5bf3-75de-98d8-f893a3fb9895', 'Row', '2027-01-08 10:33:33.510021+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5b29-7203-b287-dc46b5d318f4', '01a2f4dc-5b29-7203-b287-dc46b5d318f4', 'Row', '2027-01-08 10:33:33.216855+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5ba0-7204-92fb-561e5cfd53d9', '01a2f4dc-5ba0-7204-92fb-561e5cfd53d9', 'Row', '2027-01-08 10:33:33.339293+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5bca-73da-8117-64c65075b108', '01a2f4dc-5bca-73da-8117-64c65075b108', 'Row', '2027-01-08 10:33:33.43984+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5c22-742a-9ff8-e7129dd5c642', '01a2f4dc-5c22-742a-9ff8-e7129dd5c642', 'Row', '2027-01-08 10:33:33.50819+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5b57-708a-9217-d8f81665aea2', '01a2f4dc-5b57-708a-9217-d8f81665aea2', 'Row', '2027-01-08 10:33:33.226231+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5bc8-7380-b6c4-079e99fa3684', '01a2f4dc-5bc8-7380-b6c4-079e99fa3684', 'Row', '2027-01-08 10:33:33.441382+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5bfe-72e9-bf31-3aa38af4c245', '01a2f4dc-5bfe-72e9-bf31-3aa38af4c245', 'Row', '2027-01-08 10:33:33.517489+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5b83-74f3-9a85-cd96f650006f', '01a2f4dc-5b83-74f3-9a85-cd96f650006f', 'Row', '2027-01-08 10:33:33.236052+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5bbe-7674-bbcd-d4264be06648', '01a2f4dc-5bbe-7674-bbcd-d4264be06648', 'Row', '2027-01-08 10:33:33.372727+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5bc7-7696-b0aa-4241257ecfa5', '01a2f4dc-5bc7-7696-b0aa-4241257ecfa5', 'Row', '2027-01-08 10:33:33.452441+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5b4a-77c0-af26-b08f88c16888', '01a2f4dc-5b4a-77c0-af26-b08f88c16888', 'Row', '2027-01-08 10:33:33.239591+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5b8b-751a-abb4-d0216ec3b57d', '01a2f4dc-5b8b-751a-abb4-d0216ec3b57d', 'Row', '2027-01-08 10:33:33.385071+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5c56-73d8-b8a3-1df6fa6d7c70', '01a2f4dc-5c56-73d8-b8a3-1df6fa6d7c70', 'Row', '2027-01-08 10:33:33.572287+00');
INSERT INTO messaging.inbox_message VALUES ('task', '01a2f4dd-1c03-75e0-bbf9-b6b32dbd0965', '01a2f4dd-1c03-75e0-bbf9-b6b32dbd0965', 'Task', '2027-01-08 10:34:21.105695+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5b73-752c-8f2b-6904bae3d042', '01a2f4dc-5b73-752c-8f2b-6904bae3d042', 'Row', '2027-01-08 10:33:33.248388+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5bc6-7268-a321-c3dcf91ee933', '01a2f4dc-5bc6-7268-a321-c3dcf91ee933', 'Row', '2027-01-08 10:33:33.378891+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5be6-72a8-bf24-464c0124f055', '01a2f4dc-5be6-72a8-bf24-464c0124f055', 'Row', '2027-01-08 10:33:33.466646+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5c04-75d4-a61e-0dee987d2f67', '01a2f4dc-5c04-75d4-a61e-0dee987d2f67', 'Row', '2027-01-08 10:33:33.530676+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5b83-74f3-9a85-cd96f650006f', '01a2f4dc-5b83-74f3-9a85-cd96f650006f', 'Row', '2027-01-08 10:33:33.27388+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5bfb-77a1-bebc-41903b9bc361', '01a2f4dc-5bfb-77a1-bebc-41903b9bc361', 'Row', '2027-01-08 10:33:33.499884+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5bce-748f-9ca2-482aee3aef2a', '01a2f4dc-5bce-748f-9ca2-482aee3aef2a', 'Row', '2027-01-08 10:33:33.465897+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5c3a-7791-a6b1-a71427aff073', '01a2f4dc-5c3a-7791-a6b1-a71427aff073', 'Row', '2027-01-08 10:33:33.530856+00');
INSERT INTO messaging.inbox_message VALUES ('report', '01a2f4dc-b160-725b-aeb1-0a8b7e6893d2', '01a2f4dc-b160-725b-aeb1-0a8b7e6893d2', 'Report', '2027-01-08 10:33:56.212189+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5bbe-7674-bbcd-d4264be06648', '01a2f4dc-5bbe-7674-bbcd-d4264be06648', 'Row', '2027-01-08 10:33:33.400703+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dc-5bcb-733a-a1c1-66e2e7ab5259', '01a2f4dc-5bcb-733a-a1c1-66e2e7ab5259', 'Row', '2027-01-08 10:33:33.47411+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5c56-73d8-b8a3-1df6fa6d7c70', '01a2f4dc-5c56-73d8-b8a3-1df6fa6d7c70', 'Row', '2027-01-08 10:33:33.590961+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5bca-73da-8117-64c65075b108', '01a2f4dc-5bca-73da-8117-64c65075b108', 'Row', '2027-01-08 10:33:33.448891+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dc-5bf3-75de-98d8-f893a3fb9895', '01a2f4dc-5bf3-75de-98d8-f893a3fb9895', 'Row', '2027-01-08 10:33:33.52021+00');
INSERT INTO messaging.inbox_message VALUES ('history', '01a2f4dc-59f0-7299-bc78-77ffdb976c10', '01a2f4dc-59f0-7299-bc78-77ffdb976c10', 'Row', '2027-01-08 10:34:15.041785+00');
INSERT INTO messaging.inbox_message VALUES ('history', '01a2f4dc-59d2-7523-97b0-57ad3d653fa4', '01a2f4dc-59d2-7523-97b0-57ad3d653fa4', 'Row', '2027-01-08 10:34:15.042963+00');
INSERT INTO messaging.inbox_message VALUES ('history', '01a2f4dc-59e0-72b5-b92e-747aabe8ee87', '01a2f4dc-59e0-72b5-b92e-747aabe8ee87', 'Row', '2027-01-08 10:34:15.043296+00');
INSERT INTO messaging.inbox_message VALUES ('history', '01a2f4dc-5a12-71a8-a22b-99a889959e8e', '01a2f4dc-5a12-71a8-a22b-99a889959e8e', 'Row', '2027-01-08 10:34:15.914853+00');
INSERT INTO messaging.inbox_message VALUES ('history', '01a2f4dc-5a05-76db-8baf-f2c04af141c2', '01a2f4dc-5a05-76db-8baf-f2c04af141c2', 'Row', '2027-01-08 10:34:15.964092+00');
INSERT INTO messaging.inbox_message VALUES ('history', '01a2f4dc-5a07-7716-b8e9-9c19454c3672', '01a2f4dc-5a07-7716-b8e9-9c19454c3672', 'Row', '2027-01-08 10:34:15.965782+00');
INSERT INTO messaging.inbox_message VALUES ('history', '01a2f4dc-5a3d-745b-a4ac-61f03a7e753d', '01a2f4dc-5a3d-745b-a4ac-61f03a7e753d', 'Row', '2027-01-08 10:34:16.635678+00');
INSERT INTO messaging.inbox_message VALUES ('history', '01a2f4dc-5a23-7426-adcd-28b9e3178ac4', '01a2f4dc-5a23-7426-adcd-28b9e3178ac4', 'Row', '2027-01-08 10:34:16.723668+00');
INSERT INTO messaging.inbox_message VALUES ('history', '01a2f4dc-5a37-70a0-9d27-b6f90e51a1eb', '01a2f4dc-5a37-70a0-9d27-b6f90e51a1eb', 'Row', '2027-01-08 10:34:16.72716+00');
INSERT INTO messaging.inbox_message VALUES ('history', '01a2f4dc-5a42-742c-b8cc-cfa6bd55c991', '01a2f4dc-5a42-742c-b8cc-cfa6bd55c991', 'Row', '2027-01-08 10:34:17.510236+00');
INSERT INTO messaging.inbox_message VALUES ('history', '01a2f4dc-5a59-71e3-9c16-c47d0abc08f6', '01a2f4dc-5a59-71e3-9c16-c47d0abc08f6', 'Row', '2027-01-08 10:34:17.514872+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dd-00c9-7469-ae0e-7072a866e55e', '01a2f4dd-00c9-7469-ae0e-7072a866e55e', 'Row', '2027-01-08 10:34:17.517564+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dd-00a6-7154-b82d-5f25f52aa095', '01a2f4dd-00a6-7154-b82d-5f25f52aa095', 'Row', '2027-01-08 10:34:17.527362+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dd-00de-728e-804b-9ff507c10bae', '01a2f4dd-00de-728e-804b-9ff507c10bae', 'Row', '2027-01-08 10:34:17.696056+00');
INSERT INTO messaging.inbox_message VALUES ('history', '01a2f4dc-5a6d-73ca-8029-16fa4aab3694', '01a2f4dc-5a6d-73ca-8029-16fa4aab3694', 'Row', '2027-01-08 10:34:17.70879+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dd-00c9-7469-ae0e-7072a866e55e', '01a2f4dd-00c9-7469-ae0e-7072a866e55e', 'Row', '2027-01-08 10:34:18.050231+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dd-00a6-7154-b82d-5f25f52aa095', '01a2f4dd-00a6-7154-b82d-5f25f52aa095', 'Row', '2027-01-08 10:34:18.063947+00');
INSERT INTO messaging.inbox_message VALUES ('history', '01a2f4dc-5a7c-7604-b588-e7a89f08775f', '01a2f4dc-5a7c-7604-b588-e7a89f08775f', 'Row', '2027-01-08 10:34:18.221423+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dd-00de-728e-804b-9ff507c10bae', '01a2f4dd-00de-728e-804b-9ff507c10bae', 'Row', '2027-01-08 10:34:18.229096+00');
INSERT INTO messaging.inbox_message VALUES ('history', '01a2f4dc-5a91-7393-81db-2450ba99713e', '01a2f4dc-5a91-7393-81db-2450ba99713e', 'Row', '2027-01-08 10:34:18.241182+00');
INSERT INTO messaging.inbox_message VALUES ('sms.send', '01a2f4dd-113c-773b-8de2-fb0ccba47eb8', '01a2f4dd-113c-773b-8de2-fb0ccba47eb8', 'Text', '2027-01-08 10:34:18.403571+00');
INSERT INTO messaging.inbox_message VALUES ('history', '01a2f4dc-5aa0-72f5-a537-7ed9d2681833', '01a2f4dc-5aa0-72f5-a537-7ed9d2681833', 'Row', '2027-01-08 10:34:18.44274+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dd-00ee-7304-b935-ea2be6cbc1ae', '01a2f4dd-00ee-7304-b935-ea2be6cbc1ae', 'Row', '2027-01-08 10:34:18.577705+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dd-00e7-7398-91f3-e1b04a767eff', '01a2f4dd-00e7-7398-91f3-e1b04a767eff', 'Row', '2027-01-08 10:34:18.581436+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dd-00f5-7202-88ee-d51934cd8e0f', '01a2f4dd-00f5-7202-88ee-d51934cd8e0f', 'Row', '2027-01-08 10:34:18.742246+00');
INSERT INTO messaging.inbox_message VALUES ('history', '01a2f4dc-5ab4-72b7-81b6-2ded29bfd27a', '01a2f4dc-5ab4-72b7-81b6-2ded29bfd27a', 'Row', '2027-01-08 10:34:18.961369+00');
INSERT INTO messaging.inbox_message VALUES ('history', '01a2f4dc-5ac0-73a3-957f-f7ea609a374c', '01a2f4dc-5ac0-73a3-957f-f7ea609a374c', 'Row', '2027-01-08 10:34:18.976209+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dd-00e7-7398-91f3-e1b04a767eff', '01a2f4dd-00e7-7398-91f3-e1b04a767eff', 'Row', '2027-01-08 10:34:19.087131+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dd-00ee-7304-b935-ea2be6cbc1ae', '01a2f4dd-00ee-7304-b935-ea2be6cbc1ae', 'Row', '2027-01-08 10:34:19.09633+00');
INSERT INTO messaging.inbox_message VALUES ('history', '01a2f4dc-5acc-73f8-bed4-1670f54f0fd9', '01a2f4dc-5acc-73f8-bed4-1670f54f0fd9', 'Row', '2027-01-08 10:34:19.154001+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dd-00f5-7202-88ee-d51934cd8e0f', '01a2f4dd-00f5-7202-88ee-d51934cd8e0f', 'Row', '2027-01-08 10:34:19.266593+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dd-00ff-7642-b115-a77e97679010', '01a2f4dd-00ff-7642-b115-a77e97679010', 'Row', '2027-01-08 10:34:19.616476+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dd-010c-750b-a552-67bb2130e509', '01a2f4dd-010c-750b-a552-67bb2130e509', 'Row', '2027-01-08 10:34:19.617429+00');
INSERT INTO messaging.inbox_message VALUES ('history', '01a2f4dc-5ade-7760-b538-76daf3d36c25', '01a2f4dc-5ade-7760-b538-76daf3d36c25', 'Row', '2027-01-08 10:34:19.688271+00');
INSERT INTO messaging.inbox_message VALUES ('history', '01a2f4dc-5ad2-73cd-8a62-112255c10551', '01a2f4dc-5ad2-73cd-8a62-112255c10551', 'Row', '2027-01-08 10:34:19.692772+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2f4dd-011d-762c-ad79-35a7043495fd', '01a2f4dd-011d-762c-ad79-35a7043495fd', 'Row', '2027-01-08 10:34:19.78127+00');
INSERT INTO messaging.inbox_message VALUES ('history', '01a2f4dc-5ae3-713b-89c8-9fbd36e4e00c', '01a2f4dc-5ae3-713b-89c8-9fbd36e4e00c', 'Row', '2027-01-08 10:34:19.874042+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dd-00ff-7642-b115-a77e97679010', '01a2f4dd-00ff-7642-b115-a77e97679010', 'Row', '2027-01-08 10:34:20.136943+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dd-010c-750b-a552-67bb2130e509', '01a2f4dd-010c-750b-a552-67bb2130e509', 'Row', '2027-01-08 10:34:20.140004+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2f4dd-011d-762c-ad79-35a7043495fd', '01a2f4dd-011d-762c-ad79-35a7043495fd', 'Row', '2027-01-08 10:34:20.296737+00');
INSERT INTO messaging.inbox_message VALUES ('export', '01a2f4dd-0049-74ac-88af-8d947882bb77', '01a2f4dd-0049-74ac-88af-8d947882bb77', 'Export', '2027-01-08 10:34:20.834779+00');
INSERT INTO messaging.inbox_partition VALUES (0, '01a2f4dd-019c-7006-b4c0-33abcbd30801');
INSERT INTO messaging.inbox_partition VALUES (1, '01a2f4dd-019c-7006-b4c0-33abcbd30801');
INSERT INTO messaging.inbox_partition VALUES (2, '01a2f4dd-019c-7006-b4c0-33abcbd30801');
INSERT INTO messaging.inbox_partition VALUES (3, '01a2f4dd-019c-7006-b4c0-33abcbd30801');
INSERT INTO messaging.inbox_partition VALUES (4, '01a2f4dd-019c-7006-b4c0-33abcbd30801');
INSERT INTO messaging.inbox_partition VALUES (5, '01a2f4dd-019c-7006-b4c0-33abcbd30801');
INSERT INTO messaging.inbox_partition VALUES (6, '01a2f4dd-019c-7006-b4c0-33abcbd30801');
INSERT INTO messaging.inbox_partition VALUES (7, '01a2f4dd-019c-7006-b4c0-33abcbd30801');
INSERT INTO messaging.inbox_partition VALUES (8, '01a2f4dd-019c-7006-b4c0-33abcbd30801');
INSERT INTO messaging.inbox_partition VALUES (9, '01a2f4dd-019c-7006-b4c0-33abcbd30801');
INSERT INTO messaging.inbox_partition VALUES (10, '01a2f4dd-019c-7006-b4c0-33abcbd30801');
INSERT INTO messaging.inbox_partition VALUES (11, '01a2f4dd-019c-7006-b4c0-33abcbd30801');
INSERT INTO messaging.inbox_partition VALUES (12, '01a2f4dd-019c-7006-b4c0-33abcbd30801');
INSERT INTO messaging.inbox_partition VALUES (13, '01a2f4dd-019c-7006-b4c0-33abcbd30801');
INSERT INTO messaging.inbox_partition VALUES (14, '01a2f4dd-019c-7006-b4c0-33abcbd30801');
INSERT INTO messaging.inbox_partition VALUES (15, '01a2f4dd-019c-7006-b4c0-33abcbd30801');
INSERT INTO messaging.inbox_rate VALUES ('sms.send', 1799404457875631);
INSERT INTO messaging.inbox_rate_turn VALUES (21, 'sms.send', 0, 'sms.send', 60000000, 1799404518125631);
INSERT INTO messaging.inbox_rate_turn VALUES (22, 'sms.send', 0, 'sms.send', 60000000, 1799404578125631);
INSERT INTO messaging.inbox_running VALUES ('01a2f4dd-019c-7006-b4c0-33abcbd30801', 'export', '01a2f4dd-0031-7297-8c24-760462351c94', 'Export', 'export.upload', true, NULL, '2027-01-08 10:34:15.110764+00');
INSERT INTO messaging.inbox_running VALUES ('01a2f4dd-019c-7006-b4c0-33abcbd30801', 'export', '01a2f4dd-0049-74ac-88af-8d947882bb77', 'Export', 'export.upload', true, NULL, '2027-01-08 10:34:15.126728+00');
INSERT INTO messaging.inbox_sequence VALUES ('ledger', 'Entry', 1, '', '2027-01-08 10:33:32.532598+00', 3, '2027-01-08 10:33:32.57404+00');
INSERT INTO messaging.mailer_inbox_consumer OVERRIDING SYSTEM VALUE VALUES (1, 'audit', 'Audit', 1, 1, '2027-01-08 10:33:26.143274+00', '2027-01-08 10:33:26.143777+00', NULL);
INSERT INTO messaging.mailer_inbox_consumer OVERRIDING SYSTEM VALUE VALUES (2, 'receipt', 'Paid', 1, 1, '2027-01-08 10:33:53.340321+00', '2027-01-08 10:33:53.340497+00', NULL);
INSERT INTO messaging.mailer_inbox_group VALUES (true, 'mailer', '2027-01-08 10:33:26.143469+00', 2);
INSERT INTO messaging.mailer_inbox_handler VALUES ('01a2f4dc-463c-77e9-a712-127c3e05ddfd', 1, 'audit', 'Audit', NULL, false, true, '2027-01-08 10:33:26.361899+00');
INSERT INTO messaging.mailer_inbox_handler VALUES ('01a2f4dc-4e20-758b-b494-39c09f9fecd1', 1, 'audit', 'Audit', NULL, false, true, '2027-01-08 10:33:28.36918+00');
INSERT INTO messaging.mailer_inbox_handler VALUES ('01a2f4dc-544b-7750-9902-3fec5198904b', 1, 'audit', 'Audit', NULL, false, true, '2027-01-08 10:33:29.93785+00');
INSERT INTO messaging.mailer_inbox_message VALUES ('receipt', 'before-move', '01a2f4dc-5e59-73b4-9010-9c397e51426a', 'Paid', '2027-01-08 10:33:56.273036+00');
INSERT INTO messaging.mailer_inbox_retention VALUES (true, '2027-01-08 10:33:26.684587+00');
INSERT INTO messaging.mailer_outbox_broker VALUES (true, 'custom');
INSERT INTO messaging.mailer_outbox_incident VALUES ('lost_commits', NULL, '', 0, '25489 00000001');
INSERT INTO messaging.mailer_outbox_incident VALUES ('replay 01a2f4dc4e4f714886c193f58eb957eb', NULL, '', 0, 'drop');
INSERT INTO messaging.mailer_outbox_incident VALUES ('stream *', NULL, '', 0, '{"acknowledged":{"offset":null,"time":1799404406264411},"replay":{"id":"01a2f4dc54637374994e0ccbda0b7cf5","until":{"offset":null,"time":1799404406407364}}}');
INSERT INTO messaging.mailer_outbox_migration VALUES (1, 'outbox', 1, '2027-01-08 10:33:25.7978+00');
INSERT INTO messaging.mailer_outbox_migration VALUES (8, 'upgrade', 1, '2027-01-08 10:33:25.818589+00');
INSERT INTO messaging.mailer_outbox_migration VALUES (9, 'history', 1, '2027-01-08 10:33:25.838801+00');
INSERT INTO messaging.mailer_outbox_migration VALUES (11, 'attempts', 1, '2027-01-08 10:33:25.842325+00');
INSERT INTO messaging.mailer_outbox_migration VALUES (12, 'routing', 1, '2027-01-08 10:33:25.844218+00');
INSERT INTO messaging.mailer_outbox_migration VALUES (13, 'requests', 1, '2027-01-08 10:33:25.849079+00');
INSERT INTO messaging.mailer_outbox_migration VALUES (14, 'sequences', 1, '2027-01-08 10:33:25.851+00');
INSERT INTO messaging.mailer_outbox_migration VALUES (15, 'subscriptions', 1, '2027-01-08 10:33:25.854571+00');
INSERT INTO messaging.mailer_outbox_migration VALUES (16, 'recurring', 1, '2027-01-08 10:33:25.858409+00');
INSERT INTO messaging.mailer_outbox_migration VALUES (17, 'delays', 1, '2027-01-08 10:33:25.866155+00');
INSERT INTO messaging.mailer_outbox_migration VALUES (18, 'settings', 1, '2027-01-08 10:33:25.882752+00');
INSERT INTO messaging.mailer_outbox_migration VALUES (19, 'tenancy', 1, '2027-01-08 10:33:25.886128+00');
INSERT INTO messaging.mailer_outbox_migration VALUES (21, 'rates', 1, '2027-01-08 10:33:25.890853+00');
INSERT INTO messaging.mailer_outbox_migration VALUES (22, 'jobs', 1, '2027-01-08 10:33:25.897953+00');
INSERT INTO messaging.mailer_outbox_migration VALUES (23, 'backlogs', 1, '2027-01-08 10:33:25.900108+00');
INSERT INTO messaging.mailer_outbox_migration VALUES (24, 'cancellations', 1, '2027-01-08 10:33:25.905985+00');
INSERT INTO messaging.mailer_outbox_operator_note OVERRIDING SYSTEM VALUE VALUES (1, '01a2f4dc-51f2-71c2-b9c3-f4edbbc8611e', 'drop', NULL, NULL, '', '00000000-0000-0000-0000-000000000000', '', 'ada', 'for the test ü (replay, 1 events)', '2027-01-08 10:33:29.339586+00');
INSERT INTO messaging.mailer_outbox_operator_note OVERRIDING SYSTEM VALUE VALUES (2, '01a2f4dc-bb65-77f9-991e-63e8cae78856', 'move_consumer', NULL, NULL, 'receipt', '00000000-0000-0000-0000-000000000000', '', 'ada', 'for the test ü', '2027-01-08 10:33:56.326477+00');
INSERT INTO messaging.mailer_outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (1, 1, 1, '2027-01-08 10:33:26.692727+00', 'the message could not be decoded: it is no CloudEvent');
INSERT INTO messaging.mailer_outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (2, 2, 1, '2027-01-08 10:33:26.698065+00', 'there is no handler for Unwanted v1; deploy one and requeue the message');
INSERT INTO messaging.mailer_outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (3, 3, 1, '2027-01-08 10:33:26.716504+00', 'the broker rejected the message; change the message or the broker''s limits: the broker rejects it');
INSERT INTO messaging.mailer_outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (5, 5, 1, '2027-01-08 10:33:30.045203+00', 'replay 01a2f4dc54637374994e0ccbda0b7cf5: the consumer group''s position at the broker was lost or rewound, and messages from before the oldest inbox key wait, because they may have been handled; skip all of them with `outbox incidents drop replay --service mailer`, or handle them with `outbox incidents handle replay --service mailer`');
INSERT INTO messaging.mailer_outbox_parked_lane VALUES ('', 'Orderinvalid', NULL, 'operator', NULL, 1, '2027-01-08 10:33:26.692296+00', 'Audit', 1, NULL, 1, 246664240969470);
INSERT INTO messaging.mailer_outbox_parked_lane VALUES ('', 'Orderunwanted', NULL, 'operator', NULL, 1, '2027-01-08 10:33:26.697915+00', 'Unwanted', 1, NULL, 2, 12774654876384);
INSERT INTO messaging.mailer_outbox_parked_lane VALUES ('@relay', 'Orderrejected', 29, 'operator', NULL, 1, '2027-01-08 10:33:26.7166+00', NULL, NULL, NULL, 3, 82613767465941);
INSERT INTO messaging.mailer_outbox_parked_lane VALUES ('audit', 'Orderreplayed', NULL, 'operator', NULL, 1, '2027-01-08 10:33:30.045083+00', 'Audit', 1, NULL, 5, 139676850896723);
INSERT INTO messaging.mailer_outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (1, '', 'Orderinvalid', NULL, NULL, NULL, '2027-01-08 10:33:26.682812+00', NULL, '01a2f4dc-466b-7275-975f-2c4158a5ea71', 'Audit', 1, 'Order', 'invalid', 1, 'invalid', NULL, 'mailer', '2027-01-08 10:33:26.389327+00', 389327000, NULL, NULL, NULL, NULL, '{"name":"invalid"}');
INSERT INTO messaging.mailer_outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (2, '', 'Orderunwanted', NULL, NULL, NULL, '2027-01-08 10:33:26.697676+00', NULL, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 'Unwanted', 1, 'Order', 'unwanted', 1, 'unwanted', NULL, 'mailer', '2027-01-08 10:33:26.407364+00', 407364000, NULL, NULL, NULL, NULL, '{"name":"unwanted"}');
INSERT INTO messaging.mailer_outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (3, '@relay', 'Orderrejected', 2, NULL, NULL, '2027-01-08 10:33:26.71619+00', NULL, '01a2f4dc-4631-7669-ad66-dffd5768ad80', 'Audit', 1, 'Order', 'rejected', 1, 'rejected', NULL, 'mailer', '2027-01-08 10:33:26.352347+00', NULL, NULL, NULL, NULL, NULL, '{"name":"rejected"}');
INSERT INTO messaging.mailer_outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (5, 'audit', 'Orderreplayed', NULL, NULL, '01a2f4dc-45e6-7210-9ae8-6e54ebf181fe', '2027-01-08 10:33:30.044922+00', NULL, '01a2f4dc-45e6-7210-9ae8-6e54ebf181fe', 'Audit', 1, 'Order', 'replayed', 1, 'replayed', NULL, 'mailer', '2027-01-08 10:33:26.264411+00', 264411000, NULL, NULL, '{"outboxreplay":"01a2f4dc54637374994e0ccbda0b7cf5 1799404406264"}', NULL, '{"name":"replayed"}');
INSERT INTO messaging.mailer_outbox_retention VALUES ('outbox', '', 1576800000000, 0, false, '2027-01-08 10:33:29.884098+00');
INSERT INTO messaging.mailer_outbox_retention VALUES ('journal', '', 1576800000000, 0, false, '2027-01-08 10:33:29.884779+00');
INSERT INTO messaging.mailer_outbox_retention VALUES ('inbox', '', 1576800000000, 0, false, '2027-01-08 10:33:29.887088+00');
INSERT INTO messaging.mailer_outbox_retention VALUES ('requests', '', 1576800000000, 0, false, '2027-01-08 10:33:29.891175+00');
INSERT INTO messaging.mailer_outbox_retention VALUES ('dead_letters', '', 9223372036854775807, 0, false, '2027-01-08 10:33:29.895184+00');
INSERT INTO messaging.mailer_outbox_shard VALUES (2, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:26.697291+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (3, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:26.697322+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (0, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878371+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (1, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878427+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (4, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878434+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (5, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878437+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (6, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.87844+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (7, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878464+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (8, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878467+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (9, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.87847+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (10, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878473+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (11, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878476+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (12, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878479+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (13, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878482+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (14, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878485+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (15, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878494+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (16, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878498+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (17, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878501+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (18, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878504+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (19, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878507+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (20, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.87851+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (21, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878513+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (22, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878516+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (23, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878519+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (24, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878522+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (25, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878525+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (29, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:26.932721+00', 1);
INSERT INTO messaging.mailer_outbox_shard VALUES (26, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878534+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (51, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:26.697328+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (27, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878544+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (28, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878548+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (30, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878551+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (31, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878555+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (32, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878558+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (33, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878562+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (34, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878565+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (35, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878568+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (36, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878571+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (37, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878575+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (38, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878578+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (39, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878581+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (40, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878585+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (41, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878588+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (42, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878595+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (43, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878598+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (44, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878601+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (45, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878605+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (46, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878608+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (48, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878616+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (49, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878619+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (50, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878622+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (52, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878626+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (53, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878629+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (54, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878633+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (55, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878636+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (56, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878639+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (57, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878643+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (58, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878646+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (47, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878612+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (59, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878649+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (60, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878688+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (61, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878694+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (62, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878699+00', 0);
INSERT INTO messaging.mailer_outbox_shard VALUES (63, 4, 3, NULL, 4, 4, '01a2f4dc-4686-772c-bfee-1dda73cca3b7', 5, '2027-01-08 10:33:27.878704+00', 0);
INSERT INTO messaging.outbox_broker VALUES (true, 'database');
INSERT INTO messaging.outbox_incident VALUES ('address', NULL, '', 0, '("127.0.0.1", None, 31600)/new7');
INSERT INTO messaging.outbox_incident VALUES ('lost_commits', NULL, '', 0, '25047 00000001');
INSERT INTO messaging.outbox_journal OVERRIDING SYSTEM VALUE VALUES (1, '01a2f4dc-5998-75d0-8e24-2e0e59c146e0', 1, 7, 5, '2027-01-08 10:33:31.561337+00');
INSERT INTO messaging.outbox_journal OVERRIDING SYSTEM VALUE VALUES (2, '01a2f4dc-5998-75d0-8e24-2e0e59c146e0', 4, 80, 75, '2027-01-08 10:33:37.071662+00');
INSERT INTO messaging.outbox_journal OVERRIDING SYSTEM VALUE VALUES (3, '01a2f4dc-b12b-718a-a50b-e2779df9b808', 81, 85, 5, '2027-01-08 10:33:53.957426+00');
INSERT INTO messaging.outbox_journal OVERRIDING SYSTEM VALUE VALUES (4, '01a2f4dc-bcf8-723a-a400-9f0c6963ee7f', 81, 86, 6, '2027-01-08 10:33:56.919856+00');
INSERT INTO messaging.outbox_journal OVERRIDING SYSTEM VALUE VALUES (5, '01a2f4dc-c182-7365-adc4-80858e8588b1', 81, 86, 6, '2027-01-08 10:33:59.984569+00');
INSERT INTO messaging.outbox_journal OVERRIDING SYSTEM VALUE VALUES (6, '01a2f4dc-cc78-7001-9d10-8545e5d66df3', 81, 86, 6, '2027-01-08 10:34:03.034803+00');
INSERT INTO messaging.outbox_journal OVERRIDING SYSTEM VALUE VALUES (7, '01a2f4dc-d7d9-7064-b541-3e72dae0e30e', 81, 86, 6, '2027-01-08 10:34:06.005509+00');
INSERT INTO messaging.outbox_journal OVERRIDING SYSTEM VALUE VALUES (8, '01a2f4dc-e4a2-76b0-9e3c-58b0be8384d5', 81, 86, 6, '2027-01-08 10:34:09.012895+00');
INSERT INTO messaging.outbox_journal OVERRIDING SYSTEM VALUE VALUES (9, '01a2f4dc-f017-713f-ba9d-9b14b9fdbc28', 81, 86, 6, '2027-01-08 10:34:12.040847+00');
INSERT INTO messaging.outbox_journal OVERRIDING SYSTEM VALUE VALUES (10, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 87, 89, 3, '2027-01-08 10:34:14.336411+00');
INSERT INTO messaging.outbox_journal OVERRIDING SYSTEM VALUE VALUES (11, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 90, 302, 213, '2027-01-08 10:34:20.385589+00');
INSERT INTO messaging.outbox_lease VALUES ('01a2f4dd-0036-75f7-a563-0df0c7990ddf', 'relay', '2027-01-08 10:34:14.037836+00', '2027-01-08 10:34:34.327335+00', NULL, NULL, NULL, NULL, 'vm:5839', '');
INSERT INTO messaging.outbox_lease VALUES ('01a2f4dd-019c-7006-b4c0-33abcbd30801', 'consumer', '2027-01-08 10:34:14.3714+00', '2027-01-08 10:34:34.567255+00', '2026-12-09 10:34:19.567255+00', NULL, 5, '{1,2,3,4,5,6,7,8,9,10,11,13,14,16,17,18,29,19,0}', 'vm:5839', '');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (1, 43, '01a2f4dc-5996-754c-964e-e40774334b38', 'depot.opened', 1, 'Depot', '1', 1, 'depot', NULL, 'shop', '2027-01-08 10:33:31.336028+00', NULL, NULL, NULL, NULL, '{"depot":1}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (2, 43, '01a2f4dc-5996-754c-964e-e40824c20bea', 'depot.dock-rated', 1, 'Depot', '1', 2, 'depot', NULL, 'shop', '2027-01-08 10:33:31.336257+00', NULL, NULL, NULL, NULL, '{"dock":7,"stars":5}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (3, 43, '01a2f4dc-5996-754c-964e-e40999a6edc5', 'depot.dock-rated', 1, 'Depot', '1', 3, 'depot', NULL, 'shop', '2027-01-08 10:33:31.336296+00', NULL, NULL, NULL, NULL, '{"dock":2,"stars":1}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (4, 14, '01a2f4dc-59d2-7523-97b0-57ad3d653fa4', 'Row', 1, 'File', 'a', 1, 'rows', NULL, 'shop', '2027-01-08 10:33:31.35849+00', NULL, NULL, NULL, NULL, '{"file":"a","number":1}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (5, 39, '01a2f4dc-59e0-72b5-b92e-747aabe8ee87', 'Row', 1, 'File', 'b', 1, 'rows', NULL, 'shop', '2027-01-08 10:33:31.369593+00', NULL, NULL, NULL, NULL, '{"file":"b","number":1}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (6, 59, '01a2f4dc-59b1-760c-aacd-85782ffb1283', 'Reminder', 1, NULL, NULL, NULL, 'depot', NULL, 'shop', '2027-01-08 10:33:31.323746+00', NULL, NULL, NULL, 'again-far', '{"name":"again-far"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (7, 63, '01a2f4dc-59be-75df-8a4f-374ee63216fe', 'Reminder', 1, NULL, NULL, NULL, 'depot', NULL, 'shop', '2027-01-08 10:33:31.335905+00', NULL, NULL, NULL, 'again-soon', '{"name":"again-soon"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (8, 40, '01a2f4dc-59f0-7299-bc78-77ffdb976c10', 'Row', 1, 'File', 'c', 1, 'rows', NULL, 'shop', '2027-01-08 10:33:31.395049+00', NULL, NULL, NULL, NULL, '{"file":"c","number":1}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (9, 14, '01a2f4dc-5a05-76db-8baf-f2c04af141c2', 'Row', 1, 'File', 'a', 2, 'rows', NULL, 'shop', '2027-01-08 10:33:31.399171+00', NULL, NULL, NULL, NULL, '{"file":"a","number":2}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (10, 39, '01a2f4dc-5a07-7716-b8e9-9c19454c3672', 'Row', 1, 'File', 'b', 2, 'rows', NULL, 'shop', '2027-01-08 10:33:31.402316+00', NULL, NULL, NULL, NULL, '{"file":"b","number":2}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (11, 40, '01a2f4dc-5a12-71a8-a22b-99a889959e8e', 'Row', 1, 'File', 'c', 2, 'rows', NULL, 'shop', '2027-01-08 10:33:31.420702+00', NULL, NULL, NULL, NULL, '{"file":"c","number":2}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (12, 14, '01a2f4dc-5a23-7426-adcd-28b9e3178ac4', 'Row', 1, 'File', 'a', 3, 'rows', NULL, 'shop', '2027-01-08 10:33:31.440222+00', NULL, NULL, NULL, NULL, '{"file":"a","number":3}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (13, 39, '01a2f4dc-5a37-70a0-9d27-b6f90e51a1eb', 'Row', 1, 'File', 'b', 3, 'rows', NULL, 'shop', '2027-01-08 10:33:31.448944+00', NULL, NULL, NULL, NULL, '{"file":"b","number":3}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (14, 40, '01a2f4dc-5a3d-745b-a4ac-61f03a7e753d', 'Row', 1, 'File', 'c', 3, 'rows', NULL, 'shop', '2027-01-08 10:33:31.456712+00', NULL, NULL, NULL, NULL, '{"file":"c","number":3}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (15, 14, '01a2f4dc-5a42-742c-b8cc-cfa6bd55c991', 'Row', 1, 'File', 'a', 4, 'rows', NULL, 'shop', '2027-01-08 10:33:31.47551+00', NULL, NULL, NULL, NULL, '{"file":"a","number":4}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (16, 39, '01a2f4dc-5a59-71e3-9c16-c47d0abc08f6', 'Row', 1, 'File', 'b', 4, 'rows', NULL, 'shop', '2027-01-08 10:33:31.494065+00', NULL, NULL, NULL, NULL, '{"file":"b","number":4}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (17, 40, '01a2f4dc-5a6d-73ca-8029-16fa4aab3694', 'Row', 1, 'File', 'c', 4, 'rows', NULL, 'shop', '2027-01-08 10:33:31.514641+00', NULL, NULL, NULL, NULL, '{"file":"c","number":4}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (18, 14, '01a2f4dc-5a7c-7604-b588-e7a89f08775f', 'Row', 1, 'File', 'a', 5, 'rows', NULL, 'shop', '2027-01-08 10:33:31.519567+00', NULL, NULL, NULL, NULL, '{"file":"a","number":5}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (19, 39, '01a2f4dc-5a91-7393-81db-2450ba99713e', 'Row', 1, 'File', 'b', 5, 'rows', NULL, 'shop', '2027-01-08 10:33:31.541342+00', NULL, NULL, NULL, NULL, '{"file":"b","number":5}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (20, 40, '01a2f4dc-5aa0-72f5-a537-7ed9d2681833', 'Row', 1, 'File', 'c', 5, 'rows', NULL, 'shop', '2027-01-08 10:33:31.556427+00', NULL, NULL, NULL, NULL, '{"file":"c","number":5}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (21, 14, '01a2f4dc-5ab4-72b7-81b6-2ded29bfd27a', 'Row', 1, 'File', 'a', 6, 'rows', NULL, 'shop', '2027-01-08 10:33:31.580195+00', NULL, NULL, NULL, NULL, '{"file":"a","number":6}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (22, 39, '01a2f4dc-5ac0-73a3-957f-f7ea609a374c', 'Row', 1, 'File', 'b', 6, 'rows', NULL, 'shop', '2027-01-08 10:33:31.592987+00', NULL, NULL, NULL, NULL, '{"file":"b","number":6}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (23, 40, '01a2f4dc-5acc-73f8-bed4-1670f54f0fd9', 'Row', 1, 'File', 'c', 6, 'rows', NULL, 'shop', '2027-01-08 10:33:31.598153+00', NULL, NULL, NULL, NULL, '{"file":"c","number":6}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (24, 14, '01a2f4dc-5ad2-73cd-8a62-112255c10551', 'Row', 1, 'File', 'a', 7, 'rows', NULL, 'shop', '2027-01-08 10:33:31.606281+00', NULL, NULL, NULL, NULL, '{"file":"a","number":7}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (25, 39, '01a2f4dc-5ade-7760-b538-76daf3d36c25', 'Row', 1, 'File', 'b', 7, 'rows', NULL, 'shop', '2027-01-08 10:33:31.61785+00', NULL, NULL, NULL, NULL, '{"file":"b","number":7}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (26, 40, '01a2f4dc-5ae3-713b-89c8-9fbd36e4e00c', 'Row', 1, 'File', 'c', 7, 'rows', NULL, 'shop', '2027-01-08 10:33:31.625498+00', NULL, NULL, NULL, NULL, '{"file":"c","number":7}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (27, 14, '01a2f4dc-5ae9-76bb-9ad6-0609127c35aa', 'Row', 1, 'File', 'a', 8, 'rows', NULL, 'shop', '2027-01-08 10:33:31.634152+00', NULL, NULL, NULL, NULL, '{"file":"a","number":8}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (28, 39, '01a2f4dc-5af3-75fb-a614-82b2eb25c3de', 'Row', 1, 'File', 'b', 8, 'rows', NULL, 'shop', '2027-01-08 10:33:31.638821+00', NULL, NULL, NULL, NULL, '{"file":"b","number":8}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (29, 40, '01a2f4dc-5af7-772d-a74c-12cf0f5bbffb', 'Row', 1, 'File', 'c', 8, 'rows', NULL, 'shop', '2027-01-08 10:33:31.641826+00', NULL, NULL, NULL, NULL, '{"file":"c","number":8}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (30, 14, '01a2f4dc-5afb-71b2-b7ac-5fa7fe4b058b', 'Row', 1, 'File', 'a', 9, 'rows', NULL, 'shop', '2027-01-08 10:33:31.647399+00', NULL, NULL, NULL, NULL, '{"file":"a","number":9}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (31, 39, '01a2f4dc-5aff-75da-8235-5693336032cc', 'Row', 1, 'File', 'b', 9, 'rows', NULL, 'shop', '2027-01-08 10:33:31.648354+00', NULL, NULL, NULL, NULL, '{"file":"b","number":9}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (32, 40, '01a2f4dc-5b00-771b-874e-c341972833c7', 'Row', 1, 'File', 'c', 9, 'rows', NULL, 'shop', '2027-01-08 10:33:31.649831+00', NULL, NULL, NULL, NULL, '{"file":"c","number":9}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (33, 14, '01a2f4dc-5b02-71e0-9415-f946fab50e7d', 'Row', 1, 'File', 'a', 10, 'rows', NULL, 'shop', '2027-01-08 10:33:31.650891+00', NULL, NULL, NULL, NULL, '{"file":"a","number":10}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (34, 39, '01a2f4dc-5b03-74ce-8972-fc4c49294e62', 'Row', 1, 'File', 'b', 10, 'rows', NULL, 'shop', '2027-01-08 10:33:31.65998+00', NULL, NULL, NULL, NULL, '{"file":"b","number":10}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (35, 40, '01a2f4dc-5b0c-7234-b13c-f37f5c4166e1', 'Row', 1, 'File', 'c', 10, 'rows', NULL, 'shop', '2027-01-08 10:33:31.667012+00', NULL, NULL, NULL, NULL, '{"file":"c","number":10}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (36, 14, '01a2f4dc-5b16-75ad-86b2-8235d131d8af', 'Row', 1, 'File', 'a', 11, 'rows', NULL, 'shop', '2027-01-08 10:33:31.674959+00', NULL, NULL, NULL, NULL, '{"file":"a","number":11}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (37, 39, '01a2f4dc-5b29-7203-b287-dc46b5d318f4', 'Row', 1, 'File', 'b', 11, 'rows', NULL, 'shop', '2027-01-08 10:33:31.695444+00', NULL, NULL, NULL, NULL, '{"file":"b","number":11}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (38, 40, '01a2f4dc-5b33-77a2-9e11-fca8d32e80a1', 'Row', 1, 'File', 'c', 11, 'rows', NULL, 'shop', '2027-01-08 10:33:31.705154+00', NULL, NULL, NULL, NULL, '{"file":"c","number":11}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (39, 14, '01a2f4dc-5b3e-77ec-8cc0-518c8722fbbf', 'Row', 1, 'File', 'a', 12, 'rows', NULL, 'shop', '2027-01-08 10:33:31.721739+00', NULL, NULL, NULL, NULL, '{"file":"a","number":12}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (40, 39, '01a2f4dc-5b4a-77c0-af26-b08f88c16888', 'Row', 1, 'File', 'b', 12, 'rows', NULL, 'shop', '2027-01-08 10:33:31.730404+00', NULL, NULL, NULL, NULL, '{"file":"b","number":12}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (41, 40, '01a2f4dc-5b57-708a-9217-d8f81665aea2', 'Row', 1, 'File', 'c', 12, 'rows', NULL, 'shop', '2027-01-08 10:33:31.744709+00', NULL, NULL, NULL, NULL, '{"file":"c","number":12}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (42, 14, '01a2f4dc-5b61-73d0-be08-33c73534c4e5', 'Row', 1, 'File', 'a', 13, 'rows', NULL, 'shop', '2027-01-08 10:33:31.7494+00', NULL, NULL, NULL, NULL, '{"file":"a","number":13}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (43, 39, '01a2f4dc-5b68-7654-9aa7-503c46042bc6', 'Row', 1, 'File', 'b', 13, 'rows', NULL, 'shop', '2027-01-08 10:33:31.756709+00', NULL, NULL, NULL, NULL, '{"file":"b","number":13}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (44, 40, '01a2f4dc-5b73-752c-8f2b-6904bae3d042', 'Row', 1, 'File', 'c', 13, 'rows', NULL, 'shop', '2027-01-08 10:33:31.77922+00', NULL, NULL, NULL, NULL, '{"file":"c","number":13}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (45, 14, '01a2f4dc-5b83-74f3-9a85-cd96f650006f', 'Row', 1, 'File', 'a', 14, 'rows', NULL, 'shop', '2027-01-08 10:33:31.784246+00', NULL, NULL, NULL, NULL, '{"file":"a","number":14}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (46, 39, '01a2f4dc-5b8b-751a-abb4-d0216ec3b57d', 'Row', 1, 'File', 'b', 14, 'rows', NULL, 'shop', '2027-01-08 10:33:31.795579+00', NULL, NULL, NULL, NULL, '{"file":"b","number":14}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (47, 40, '01a2f4dc-5b98-7178-9558-ec435ffc4f41', 'Row', 1, 'File', 'c', 14, 'rows', NULL, 'shop', '2027-01-08 10:33:31.805321+00', NULL, NULL, NULL, NULL, '{"file":"c","number":14}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (48, 14, '01a2f4dc-5ba0-7204-92fb-561e5cfd53d9', 'Row', 1, 'File', 'a', 15, 'rows', NULL, 'shop', '2027-01-08 10:33:31.817392+00', NULL, NULL, NULL, NULL, '{"file":"a","number":15}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (49, 39, '01a2f4dc-5bb0-75fe-8d96-90b9df7c7a84', 'Row', 1, 'File', 'b', 15, 'rows', NULL, 'shop', '2027-01-08 10:33:31.825323+00', NULL, NULL, NULL, NULL, '{"file":"b","number":15}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (50, 40, '01a2f4dc-5bbe-7674-bbcd-d4264be06648', 'Row', 1, 'File', 'c', 15, 'rows', NULL, 'shop', '2027-01-08 10:33:31.845319+00', NULL, NULL, NULL, NULL, '{"file":"c","number":15}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (51, 14, '01a2f4dc-5bc6-7268-a321-c3dcf91ee933', 'Row', 1, 'File', 'a', 16, 'rows', NULL, 'shop', '2027-01-08 10:33:31.846979+00', NULL, NULL, NULL, NULL, '{"file":"a","number":16}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (52, 39, '01a2f4dc-5bc7-7696-b0aa-4241257ecfa5', 'Row', 1, 'File', 'b', 16, 'rows', NULL, 'shop', '2027-01-08 10:33:31.848589+00', NULL, NULL, NULL, NULL, '{"file":"b","number":16}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (53, 40, '01a2f4dc-5bc8-7380-b6c4-079e99fa3684', 'Row', 1, 'File', 'c', 16, 'rows', NULL, 'shop', '2027-01-08 10:33:31.849823+00', NULL, NULL, NULL, NULL, '{"file":"c","number":16}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (54, 14, '01a2f4dc-5bca-73da-8117-64c65075b108', 'Row', 1, 'File', 'a', 17, 'rows', NULL, 'shop', '2027-01-08 10:33:31.851301+00', NULL, NULL, NULL, NULL, '{"file":"a","number":17}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (55, 39, '01a2f4dc-5bcb-733a-a1c1-66e2e7ab5259', 'Row', 1, 'File', 'b', 17, 'rows', NULL, 'shop', '2027-01-08 10:33:31.85403+00', NULL, NULL, NULL, NULL, '{"file":"b","number":17}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (56, 40, '01a2f4dc-5bce-748f-9ca2-482aee3aef2a', 'Row', 1, 'File', 'c', 17, 'rows', NULL, 'shop', '2027-01-08 10:33:31.855993+00', NULL, NULL, NULL, NULL, '{"file":"c","number":17}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (66, 34, '01a2f4dc-5c6a-74c8-84ec-c56da7d947ec', 'Task', 1, NULL, NULL, NULL, 'done', NULL, 'shop', '2027-01-08 10:33:32.030445+00', NULL, NULL, NULL, NULL, '{"name":"done"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (57, 14, '01a2f4dc-5be6-72a8-bf24-464c0124f055', 'Row', 1, 'File', 'a', 18, 'rows', NULL, 'shop', '2027-01-08 10:33:31.888694+00', NULL, NULL, NULL, NULL, '{"file":"a","number":18}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (58, 39, '01a2f4dc-5bf3-75de-98d8-f893a3fb9895', 'Row', 1, 'File', 'b', 18, 'rows', NULL, 'shop', '2027-01-08 10:33:31.897626+00', NULL, NULL, NULL, NULL, '{"file":"b","number":18}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (59, 40, '01a2f4dc-5bfb-77a1-bebc-41903b9bc361', 'Row', 1, 'File', 'c', 18, 'rows', NULL, 'shop', '2027-01-08 10:33:31.901894+00', NULL, NULL, NULL, NULL, '{"file":"c","number":18}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (60, 14, '01a2f4dc-5bfe-72e9-bf31-3aa38af4c245', 'Row', 1, 'File', 'a', 19, 'rows', NULL, 'shop', '2027-01-08 10:33:31.904354+00', NULL, NULL, NULL, NULL, '{"file":"a","number":19}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (61, 39, '01a2f4dc-5c04-75d4-a61e-0dee987d2f67', 'Row', 1, 'File', 'b', 19, 'rows', NULL, 'shop', '2027-01-08 10:33:31.919697+00', NULL, NULL, NULL, NULL, '{"file":"b","number":19}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (62, 40, '01a2f4dc-5c22-742a-9ff8-e7129dd5c642', 'Row', 1, 'File', 'c', 19, 'rows', NULL, 'shop', '2027-01-08 10:33:31.959731+00', NULL, NULL, NULL, NULL, '{"file":"c","number":19}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (63, 14, '01a2f4dc-5c3a-7791-a6b1-a71427aff073', 'Row', 1, 'File', 'a', 20, 'rows', NULL, 'shop', '2027-01-08 10:33:31.988747+00', NULL, NULL, NULL, NULL, '{"file":"a","number":20}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (64, 39, '01a2f4dc-5c56-73d8-b8a3-1df6fa6d7c70', 'Row', 1, 'File', 'b', 20, 'rows', NULL, 'shop', '2027-01-08 10:33:31.998359+00', NULL, NULL, NULL, NULL, '{"file":"b","number":20}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (65, 40, '01a2f4dc-5c5e-72f0-9036-87e62225138c', 'Row', 1, 'File', 'c', 20, 'rows', NULL, 'shop', '2027-01-08 10:33:32.000183+00', NULL, NULL, NULL, NULL, '{"file":"c","number":20}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (67, 30, '01a2f4dc-5c84-75f1-8392-d95bc3b8f4a8', 'Task', 1, NULL, NULL, NULL, 'dead', NULL, 'shop', '2027-01-08 10:33:32.044033+00', NULL, NULL, NULL, NULL, '{"name":"dead"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (68, 9, '01a2f4dc-5c97-731a-8917-4983e59ed45a', 'Task', 1, NULL, NULL, NULL, 'cancelled-dead', NULL, 'shop', '2027-01-08 10:33:32.075361+00', NULL, NULL, NULL, NULL, '{"name":"cancelled-dead"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (69, 21, '01a2f4dc-5cb5-730c-b202-6ebb826ce085', 'Export', 1, NULL, NULL, NULL, 'final', NULL, 'shop', '2027-01-08 10:33:32.104109+00', NULL, NULL, NULL, NULL, '{"name":"final"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (70, 21, '01a2f4dc-5cd2-76bd-b6c2-48ac8da39b24', 'Charge', 1, NULL, NULL, NULL, 'paid', NULL, 'shop', '2027-01-08 10:33:32.116154+00', NULL, NULL, NULL, NULL, '{"name":"paid"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (71, 55, '01a2f4dc-5d1b-7024-aa4d-0bb744375e99', 'Task', 1, 'Order', 'member', 1, 'also-dead', NULL, 'shop', '2027-01-08 10:33:32.190355+00', NULL, NULL, NULL, NULL, '{"name":"also-dead"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (72, 55, '01a2f4dc-5d91-7730-a397-da518f4bc2af', 'Task', 1, 'Order', 'member', 2, 'behind', NULL, 'shop', '2027-01-08 10:33:32.346809+00', NULL, NULL, NULL, NULL, '{"name":"behind"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (73, 23, '01a2f4dc-5ddc-7722-9121-90ec44a29564', 'Debit', 1, 'Order', 'garbled', 1, 'garbled-answer', NULL, 'shop', '2027-01-08 10:33:32.390544+00', NULL, NULL, NULL, NULL, '{"name":"garbled-answer"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (74, 15, '01a2f4dc-5df6-7519-b551-32d4205af636', 'Task', 1, NULL, NULL, NULL, 'final', '01a2f4dc-5cb5-730c-b202-6ebb826ce085', 'shop', '2027-01-08 10:33:32.422017+00', NULL, NULL, '{"eventchain":"[[\"Export -> export (failed)\",1]]"}', NULL, '{"name":"after final"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (75, 25, '01a2f4dc-5e02-721e-b9ab-709c441c1f0f', 'Debit', 1, 'Order', 'silent', 1, 'silent', NULL, 'shop', '2027-01-08 10:33:32.422569+00', NULL, NULL, NULL, NULL, '{"name":"silent"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (76, 45, '01a2f4dc-5e11-75a0-a01a-ada12c3d16c4', 'Fee', 1, 'Order', 'fees', 1, 'first', NULL, 'shop', '2027-01-08 10:33:32.438407+00', NULL, NULL, NULL, NULL, '{"name":"first"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (79, 20, '01a2f4dc-5e77-7100-8089-c82d50bf5e57', 'Entry', 1, 'Order', 'ledger', 2, 'outdated', NULL, 'shop', '2027-01-08 10:33:32.535994+00', NULL, NULL, NULL, NULL, '{"number":1}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (80, 20, '01a2f4dc-5e87-7463-a8dd-a493db5031ee', 'Entry', 1, 'Order', 'ledger', 3, 'early', NULL, 'shop', '2027-01-08 10:33:32.571211+00', NULL, NULL, NULL, NULL, '{"number":3}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (83, 32, '01a2f4dc-b139-7667-8701-f8177d20a9ba', 'Paid', 1, 'Order', 'paid', 2, 'after-move', NULL, 'shop', '2027-01-08 10:33:53.725751+00', NULL, NULL, NULL, NULL, '{"name":"after-move"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (85, 46, '01a2f4dc-b160-725b-aeb1-0a8b7e6893d2', 'Report', 1, NULL, NULL, NULL, 'cancelled-paused', NULL, 'shop', '2027-01-08 10:33:53.7721+00', NULL, NULL, NULL, NULL, '{"name":"cancelled-paused"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (306, 48, '01a2f4dd-1c03-75e0-bbf9-b6b32dbd0965', 'Task', 1, NULL, NULL, NULL, 'cancelled-unread', NULL, 'shop', '2027-01-08 10:34:21.064224+00', NULL, NULL, NULL, NULL, '{"name":"cancelled-unread"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (77, 32, '01a2f4dc-5e59-73b4-9010-9c397e51426a', 'Paid', 1, 'Order', 'paid', 1, 'before-move', NULL, 'shop', '2027-01-08 10:33:32.530723+00', NULL, NULL, NULL, NULL, '{"name":"before-move"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (78, 20, '01a2f4dc-5e73-7630-941f-0fa95b813f03', 'Entry', 1, 'Order', 'ledger', 1, 'entry', NULL, 'shop', '2027-01-08 10:33:32.532598+00', NULL, NULL, NULL, NULL, '{"number":1}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (81, 25, '01a2f4dc-afc4-7383-9c89-b9b620314f5c', 'Coded', 1, 'Order', 'coded', 1, 'garbled-event', NULL, 'shop', '2027-01-08 10:33:53.349425+00', NULL, NULL, NULL, NULL, '{"name":"garbled-event"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (82, 45, '01a2f4dc-b12b-718a-a50b-e2783811315e', 'Fee', 1, 'Order', 'fees', 1, 'reused-key', NULL, 'shop', '2027-01-08 10:33:53.711214+00', NULL, NULL, NULL, NULL, '{"name":"reused-key"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (84, 21, '01a2f4dc-b143-76bc-bd3a-a471a0b04e59', 'Report', 1, NULL, NULL, NULL, 'paused', NULL, 'shop', '2027-01-08 10:33:53.748602+00', NULL, NULL, NULL, NULL, '{"name":"paused"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (86, 39, '01a2f4dc-bb67-76ff-b9ce-46a486291bd3', 'Poison', 1, 'Order', 'crashed', 1, 'crashed', NULL, 'shop', '2027-01-08 10:33:56.3335+00', NULL, NULL, NULL, NULL, '{"name":"crashed"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (87, 60, '01a2f4dd-0031-7297-8c24-760462351c94', 'Export', 1, NULL, NULL, NULL, 'running', NULL, 'shop', '2027-01-08 10:34:13.954482+00', NULL, NULL, NULL, NULL, '{"name":"running"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (88, 47, '01a2f4dd-0049-74ac-88af-8d947882bb77', 'Export', 1, NULL, NULL, NULL, 'cancelled-running', NULL, 'shop', '2027-01-08 10:34:14.014736+00', NULL, NULL, NULL, NULL, '{"name":"cancelled-running"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (89, 47, '01a2f4dd-0085-77c6-9b1a-be028d02d400', 'Export', 1, NULL, NULL, NULL, 'retrying', NULL, 'shop', '2027-01-08 10:34:14.037392+00', NULL, NULL, NULL, NULL, '{"name":"retrying"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (90, 14, '01a2f4dd-00a6-7154-b82d-5f25f52aa095', 'Row', 1, 'File', 'a', 21, 'rows', NULL, 'shop', '2027-01-08 10:34:14.079249+00', NULL, NULL, NULL, NULL, '{"file":"a","number":21}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (91, 39, '01a2f4dd-00c9-7469-ae0e-7072a866e55e', 'Row', 1, 'File', 'b', 21, 'rows', NULL, 'shop', '2027-01-08 10:34:14.100095+00', NULL, NULL, NULL, NULL, '{"file":"b","number":21}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (92, 40, '01a2f4dd-00de-728e-804b-9ff507c10bae', 'Row', 1, 'File', 'c', 21, 'rows', NULL, 'shop', '2027-01-08 10:34:14.115436+00', NULL, NULL, NULL, NULL, '{"file":"c","number":21}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (93, 14, '01a2f4dd-00e7-7398-91f3-e1b04a767eff', 'Row', 1, 'File', 'a', 22, 'rows', NULL, 'shop', '2027-01-08 10:34:14.122559+00', NULL, NULL, NULL, NULL, '{"file":"a","number":22}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (94, 39, '01a2f4dd-00ee-7304-b935-ea2be6cbc1ae', 'Row', 1, 'File', 'b', 22, 'rows', NULL, 'shop', '2027-01-08 10:34:14.129017+00', NULL, NULL, NULL, NULL, '{"file":"b","number":22}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (95, 40, '01a2f4dd-00f5-7202-88ee-d51934cd8e0f', 'Row', 1, 'File', 'c', 22, 'rows', NULL, 'shop', '2027-01-08 10:34:14.137776+00', NULL, NULL, NULL, NULL, '{"file":"c","number":22}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (96, 14, '01a2f4dd-00ff-7642-b115-a77e97679010', 'Row', 1, 'File', 'a', 23, 'rows', NULL, 'shop', '2027-01-08 10:34:14.151266+00', NULL, NULL, NULL, NULL, '{"file":"a","number":23}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (97, 39, '01a2f4dd-010c-750b-a552-67bb2130e509', 'Row', 1, 'File', 'b', 23, 'rows', NULL, 'shop', '2027-01-08 10:34:14.163777+00', NULL, NULL, NULL, NULL, '{"file":"b","number":23}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (98, 40, '01a2f4dd-011d-762c-ad79-35a7043495fd', 'Row', 1, 'File', 'c', 23, 'rows', NULL, 'shop', '2027-01-08 10:34:14.185041+00', NULL, NULL, NULL, NULL, '{"file":"c","number":23}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (99, 14, '01a2f4dd-012b-73cd-910b-54f20c03ed5f', 'Row', 1, 'File', 'a', 24, 'rows', NULL, 'shop', '2027-01-08 10:34:14.197205+00', NULL, NULL, NULL, NULL, '{"file":"a","number":24}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (100, 39, '01a2f4dd-0139-75a9-9c7f-e32855577c97', 'Row', 1, 'File', 'b', 24, 'rows', NULL, 'shop', '2027-01-08 10:34:14.207308+00', NULL, NULL, NULL, NULL, '{"file":"b","number":24}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (101, 40, '01a2f4dd-0141-77b0-9d49-04a84cfe3760', 'Row', 1, 'File', 'c', 24, 'rows', NULL, 'shop', '2027-01-08 10:34:14.221202+00', NULL, NULL, NULL, NULL, '{"file":"c","number":24}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (102, 14, '01a2f4dd-014e-713b-90af-8ccfb1452e78', 'Row', 1, 'File', 'a', 25, 'rows', NULL, 'shop', '2027-01-08 10:34:14.230137+00', NULL, NULL, NULL, NULL, '{"file":"a","number":25}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (103, 39, '01a2f4dd-0158-71a4-8064-6fa2e73a432d', 'Row', 1, 'File', 'b', 25, 'rows', NULL, 'shop', '2027-01-08 10:34:14.238241+00', NULL, NULL, NULL, NULL, '{"file":"b","number":25}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (104, 40, '01a2f4dd-0161-734d-a17c-6838e9f35ef0', 'Row', 1, 'File', 'c', 25, 'rows', NULL, 'shop', '2027-01-08 10:34:14.250386+00', NULL, NULL, NULL, NULL, '{"file":"c","number":25}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (105, 14, '01a2f4dd-016c-742f-945b-85d7feebe3bd', 'Row', 1, 'File', 'a', 26, 'rows', NULL, 'shop', '2027-01-08 10:34:14.260629+00', NULL, NULL, NULL, NULL, '{"file":"a","number":26}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (106, 39, '01a2f4dd-0175-76c4-a3db-a4edecd75521', 'Row', 1, 'File', 'b', 26, 'rows', NULL, 'shop', '2027-01-08 10:34:14.267153+00', NULL, NULL, NULL, NULL, '{"file":"b","number":26}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (107, 40, '01a2f4dd-017c-70d5-8be5-6823b7d5cc95', 'Row', 1, 'File', 'c', 26, 'rows', NULL, 'shop', '2027-01-08 10:34:14.281827+00', NULL, NULL, NULL, NULL, '{"file":"c","number":26}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (108, 14, '01a2f4dd-018a-7082-8ea9-2e7b355b31e0', 'Row', 1, 'File', 'a', 27, 'rows', NULL, 'shop', '2027-01-08 10:34:14.292999+00', NULL, NULL, NULL, NULL, '{"file":"a","number":27}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (109, 39, '01a2f4dd-0195-70a0-b86b-e7c8ade94013', 'Row', 1, 'File', 'b', 27, 'rows', NULL, 'shop', '2027-01-08 10:34:14.311127+00', NULL, NULL, NULL, NULL, '{"file":"b","number":27}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (110, 40, '01a2f4dd-01a8-76c4-80c4-28a15bfc5121', 'Row', 1, 'File', 'c', 27, 'rows', NULL, 'shop', '2027-01-08 10:34:14.325161+00', NULL, NULL, NULL, NULL, '{"file":"c","number":27}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (111, 14, '01a2f4dd-01ba-74b7-98ef-85a513862980', 'Row', 1, 'File', 'a', 28, 'rows', NULL, 'shop', '2027-01-08 10:34:14.335132+00', NULL, NULL, NULL, NULL, '{"file":"a","number":28}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (112, 39, '01a2f4dd-01c3-7141-b84b-0e38c8670aa5', 'Row', 1, 'File', 'b', 28, 'rows', NULL, 'shop', '2027-01-08 10:34:14.345799+00', NULL, NULL, NULL, NULL, '{"file":"b","number":28}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (113, 40, '01a2f4dd-01cd-76c0-9ec8-fa2c7681d3dd', 'Row', 1, 'File', 'c', 28, 'rows', NULL, 'shop', '2027-01-08 10:34:14.359689+00', NULL, NULL, NULL, NULL, '{"file":"c","number":28}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (114, 14, '01a2f4dd-01db-74d6-b5ab-80b20fb40bfa', 'Row', 1, 'File', 'a', 29, 'rows', NULL, 'shop', '2027-01-08 10:34:14.372448+00', NULL, NULL, NULL, NULL, '{"file":"a","number":29}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (115, 39, '01a2f4dd-01ea-71b0-a4e3-4a710c30f88b', 'Row', 1, 'File', 'b', 29, 'rows', NULL, 'shop', '2027-01-08 10:34:14.391948+00', NULL, NULL, NULL, NULL, '{"file":"b","number":29}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (116, 40, '01a2f4dd-0200-7555-9e5a-dd4779d87b30', 'Row', 1, 'File', 'c', 29, 'rows', NULL, 'shop', '2027-01-08 10:34:14.40923+00', NULL, NULL, NULL, NULL, '{"file":"c","number":29}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (117, 14, '01a2f4dd-0216-7640-88ab-2fb99468abc8', 'Row', 1, 'File', 'a', 30, 'rows', NULL, 'shop', '2027-01-08 10:34:14.42716+00', NULL, NULL, NULL, NULL, '{"file":"a","number":30}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (118, 39, '01a2f4dd-0220-7002-b46a-6ca65ac77b58', 'Row', 1, 'File', 'b', 30, 'rows', NULL, 'shop', '2027-01-08 10:34:14.450693+00', NULL, NULL, NULL, NULL, '{"file":"b","number":30}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (119, 40, '01a2f4dd-0248-7783-82a2-6bcafc2a6df5', 'Row', 1, 'File', 'c', 30, 'rows', NULL, 'shop', '2027-01-08 10:34:14.47609+00', NULL, NULL, NULL, NULL, '{"file":"c","number":30}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (120, 14, '01a2f4dd-0250-70fe-b8d5-0f46595eccba', 'Row', 1, 'File', 'a', 31, 'rows', NULL, 'shop', '2027-01-08 10:34:14.483507+00', NULL, NULL, NULL, NULL, '{"file":"a","number":31}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (121, 39, '01a2f4dd-0255-7374-b4ac-3af0b923ead7', 'Row', 1, 'File', 'b', 31, 'rows', NULL, 'shop', '2027-01-08 10:34:14.49845+00', NULL, NULL, NULL, NULL, '{"file":"b","number":31}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (122, 40, '01a2f4dd-0269-754a-a871-c16d55c3c9a3', 'Row', 1, 'File', 'c', 31, 'rows', NULL, 'shop', '2027-01-08 10:34:14.517709+00', NULL, NULL, NULL, NULL, '{"file":"c","number":31}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (123, 14, '01a2f4dd-0285-74db-8634-b9fb99abeb84', 'Row', 1, 'File', 'a', 32, 'rows', NULL, 'shop', '2027-01-08 10:34:14.552454+00', NULL, NULL, NULL, NULL, '{"file":"a","number":32}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (124, 39, '01a2f4dd-029a-7591-b950-b5ff636bf152', 'Row', 1, 'File', 'b', 32, 'rows', NULL, 'shop', '2027-01-08 10:34:14.556144+00', NULL, NULL, NULL, NULL, '{"file":"b","number":32}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (125, 40, '01a2f4dd-02af-7378-b3bf-76c7cabc2b88', 'Row', 1, 'File', 'c', 32, 'rows', NULL, 'shop', '2027-01-08 10:34:14.578957+00', NULL, NULL, NULL, NULL, '{"file":"c","number":32}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (126, 14, '01a2f4dd-02b9-7668-aaba-a80d9231f0c6', 'Row', 1, 'File', 'a', 33, 'rows', NULL, 'shop', '2027-01-08 10:34:14.599444+00', NULL, NULL, NULL, NULL, '{"file":"a","number":33}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (127, 39, '01a2f4dd-02cc-76d6-b3f5-def58337ee05', 'Row', 1, 'File', 'b', 33, 'rows', NULL, 'shop', '2027-01-08 10:34:14.607475+00', NULL, NULL, NULL, NULL, '{"file":"b","number":33}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (128, 40, '01a2f4dd-02d3-7237-9f1d-5018d32a19b8', 'Row', 1, 'File', 'c', 33, 'rows', NULL, 'shop', '2027-01-08 10:34:14.614638+00', NULL, NULL, NULL, NULL, '{"file":"c","number":33}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (129, 14, '01a2f4dd-02da-76cd-bf16-12ba66f0cff0', 'Row', 1, 'File', 'a', 34, 'rows', NULL, 'shop', '2027-01-08 10:34:14.62072+00', NULL, NULL, NULL, NULL, '{"file":"a","number":34}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (130, 39, '01a2f4dd-02df-709e-85b5-b0097c57d425', 'Row', 1, 'File', 'b', 34, 'rows', NULL, 'shop', '2027-01-08 10:34:14.629427+00', NULL, NULL, NULL, NULL, '{"file":"b","number":34}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (131, 40, '01a2f4dd-02e9-7503-bbc4-5762e19323f1', 'Row', 1, 'File', 'c', 34, 'rows', NULL, 'shop', '2027-01-08 10:34:14.633625+00', NULL, NULL, NULL, NULL, '{"file":"c","number":34}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (132, 14, '01a2f4dd-02f4-7616-b008-0a1292905dca', 'Row', 1, 'File', 'a', 35, 'rows', NULL, 'shop', '2027-01-08 10:34:14.644772+00', NULL, NULL, NULL, NULL, '{"file":"a","number":35}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (133, 39, '01a2f4dd-02fc-73b4-ade5-bde256c9163b', 'Row', 1, 'File', 'b', 35, 'rows', NULL, 'shop', '2027-01-08 10:34:14.655907+00', NULL, NULL, NULL, NULL, '{"file":"b","number":35}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (134, 40, '01a2f4dd-0305-7141-a1b5-9d77f97f6094', 'Row', 1, 'File', 'c', 35, 'rows', NULL, 'shop', '2027-01-08 10:34:14.665717+00', NULL, NULL, NULL, NULL, '{"file":"c","number":35}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (135, 14, '01a2f4dd-030a-7041-b595-c3431ca983da', 'Row', 1, 'File', 'a', 36, 'rows', NULL, 'shop', '2027-01-08 10:34:14.670817+00', NULL, NULL, NULL, NULL, '{"file":"a","number":36}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (300, 31, '01a2f4dd-113c-773b-8de2-fb0ccba47eb8', 'Text', 1, NULL, NULL, NULL, 'text-1', NULL, 'shop', '2027-01-08 10:34:18.301064+00', NULL, NULL, NULL, NULL, '{"name":"text-1"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (136, 39, '01a2f4dd-0310-723d-880b-b7aa51250cc8', 'Row', 1, 'File', 'b', 36, 'rows', NULL, 'shop', '2027-01-08 10:34:14.677385+00', NULL, NULL, NULL, NULL, '{"file":"b","number":36}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (137, 40, '01a2f4dd-0319-7262-9809-1821412511dc', 'Row', 1, 'File', 'c', 36, 'rows', NULL, 'shop', '2027-01-08 10:34:14.68484+00', NULL, NULL, NULL, NULL, '{"file":"c","number":36}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (138, 14, '01a2f4dd-0320-701a-bec3-b2b0887af163', 'Row', 1, 'File', 'a', 37, 'rows', NULL, 'shop', '2027-01-08 10:34:14.693146+00', NULL, NULL, NULL, NULL, '{"file":"a","number":37}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (139, 39, '01a2f4dd-0328-74fa-a8f0-3990e31a08f7', 'Row', 1, 'File', 'b', 37, 'rows', NULL, 'shop', '2027-01-08 10:34:14.700376+00', NULL, NULL, NULL, NULL, '{"file":"b","number":37}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (140, 40, '01a2f4dd-0330-750d-add3-a8aae717a699', 'Row', 1, 'File', 'c', 37, 'rows', NULL, 'shop', '2027-01-08 10:34:14.705402+00', NULL, NULL, NULL, NULL, '{"file":"c","number":37}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (141, 14, '01a2f4dd-0333-71b1-9ed9-35977df49a96', 'Row', 1, 'File', 'a', 38, 'rows', NULL, 'shop', '2027-01-08 10:34:14.707833+00', NULL, NULL, NULL, NULL, '{"file":"a","number":38}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (142, 39, '01a2f4dd-0334-723d-b491-91a60754992e', 'Row', 1, 'File', 'b', 38, 'rows', NULL, 'shop', '2027-01-08 10:34:14.712652+00', NULL, NULL, NULL, NULL, '{"file":"b","number":38}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (143, 40, '01a2f4dd-0339-77d3-8a67-ebdfb6987364', 'Row', 1, 'File', 'c', 38, 'rows', NULL, 'shop', '2027-01-08 10:34:14.716374+00', NULL, NULL, NULL, NULL, '{"file":"c","number":38}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (144, 14, '01a2f4dd-033f-7417-9ff8-e8509dedf588', 'Row', 1, 'File', 'a', 39, 'rows', NULL, 'shop', '2027-01-08 10:34:14.722275+00', NULL, NULL, NULL, NULL, '{"file":"a","number":39}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (145, 39, '01a2f4dd-0347-7645-b82e-f8ad548e0e1a', 'Row', 1, 'File', 'b', 39, 'rows', NULL, 'shop', '2027-01-08 10:34:14.736583+00', NULL, NULL, NULL, NULL, '{"file":"b","number":39}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (146, 40, '01a2f4dd-0356-708d-8821-ad63bb21c43d', 'Row', 1, 'File', 'c', 39, 'rows', NULL, 'shop', '2027-01-08 10:34:14.74962+00', NULL, NULL, NULL, NULL, '{"file":"c","number":39}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (147, 14, '01a2f4dd-0364-7130-91d8-8a6ffcd13fc1', 'Row', 1, 'File', 'a', 40, 'rows', NULL, 'shop', '2027-01-08 10:34:14.761994+00', NULL, NULL, NULL, NULL, '{"file":"a","number":40}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (148, 39, '01a2f4dd-036e-7072-af16-ec4a079a6205', 'Row', 1, 'File', 'b', 40, 'rows', NULL, 'shop', '2027-01-08 10:34:14.778899+00', NULL, NULL, NULL, NULL, '{"file":"b","number":40}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (149, 40, '01a2f4dd-037d-77f9-80d4-57ad2c6d4ecf', 'Row', 1, 'File', 'c', 40, 'rows', NULL, 'shop', '2027-01-08 10:34:14.793829+00', NULL, NULL, NULL, NULL, '{"file":"c","number":40}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (150, 14, '01a2f4dd-038a-73ec-8adc-2a5a95c175a4', 'Row', 1, 'File', 'a', 41, 'rows', NULL, 'shop', '2027-01-08 10:34:14.796242+00', NULL, NULL, NULL, NULL, '{"file":"a","number":41}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (151, 39, '01a2f4dd-038f-764c-a41b-adb73d5685d0', 'Row', 1, 'File', 'b', 41, 'rows', NULL, 'shop', '2027-01-08 10:34:14.81045+00', NULL, NULL, NULL, NULL, '{"file":"b","number":41}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (152, 40, '01a2f4dd-039d-71bc-9fd4-d58d8c247ff3', 'Row', 1, 'File', 'c', 41, 'rows', NULL, 'shop', '2027-01-08 10:34:14.81595+00', NULL, NULL, NULL, NULL, '{"file":"c","number":41}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (153, 14, '01a2f4dd-03a1-7271-8f2e-df19ae1a7a91', 'Row', 1, 'File', 'a', 42, 'rows', NULL, 'shop', '2027-01-08 10:34:14.818415+00', NULL, NULL, NULL, NULL, '{"file":"a","number":42}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (154, 39, '01a2f4dd-03a8-7751-b69d-0e708512904c', 'Row', 1, 'File', 'b', 42, 'rows', NULL, 'shop', '2027-01-08 10:34:14.826084+00', NULL, NULL, NULL, NULL, '{"file":"b","number":42}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (155, 40, '01a2f4dd-03ab-7039-baad-5ba69518b42c', 'Row', 1, 'File', 'c', 42, 'rows', NULL, 'shop', '2027-01-08 10:34:14.830833+00', NULL, NULL, NULL, NULL, '{"file":"c","number":42}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (156, 14, '01a2f4dd-03b0-7672-b8ca-60a88c345c46', 'Row', 1, 'File', 'a', 43, 'rows', NULL, 'shop', '2027-01-08 10:34:14.833816+00', NULL, NULL, NULL, NULL, '{"file":"a","number":43}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (157, 39, '01a2f4dd-03b3-7545-9ab1-897c53ecb138', 'Row', 1, 'File', 'b', 43, 'rows', NULL, 'shop', '2027-01-08 10:34:14.838686+00', NULL, NULL, NULL, NULL, '{"file":"b","number":43}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (158, 40, '01a2f4dd-03b7-74d9-8f5b-5310cd3168a4', 'Row', 1, 'File', 'c', 43, 'rows', NULL, 'shop', '2027-01-08 10:34:14.844139+00', NULL, NULL, NULL, NULL, '{"file":"c","number":43}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (159, 14, '01a2f4dd-03bc-73fe-98ed-db51cb572907', 'Row', 1, 'File', 'a', 44, 'rows', NULL, 'shop', '2027-01-08 10:34:14.850368+00', NULL, NULL, NULL, NULL, '{"file":"a","number":44}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (160, 39, '01a2f4dd-03c8-718d-a5e8-6a2d002b3dc5', 'Row', 1, 'File', 'b', 44, 'rows', NULL, 'shop', '2027-01-08 10:34:14.866777+00', NULL, NULL, NULL, NULL, '{"file":"b","number":44}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (161, 40, '01a2f4dd-03db-7763-becc-d9e8f47423c9', 'Row', 1, 'File', 'c', 44, 'rows', NULL, 'shop', '2027-01-08 10:34:14.879831+00', NULL, NULL, NULL, NULL, '{"file":"c","number":44}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (162, 14, '01a2f4dd-03e1-77f5-bf4b-5ed2bb8e5f07', 'Row', 1, 'File', 'a', 45, 'rows', NULL, 'shop', '2027-01-08 10:34:14.88271+00', NULL, NULL, NULL, NULL, '{"file":"a","number":45}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (163, 39, '01a2f4dd-03e3-7301-89a4-1f3c046858dc', 'Row', 1, 'File', 'b', 45, 'rows', NULL, 'shop', '2027-01-08 10:34:14.884388+00', NULL, NULL, NULL, NULL, '{"file":"b","number":45}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (164, 40, '01a2f4dd-03e5-7745-b692-5c6df3487ff6', 'Row', 1, 'File', 'c', 45, 'rows', NULL, 'shop', '2027-01-08 10:34:14.890831+00', NULL, NULL, NULL, NULL, '{"file":"c","number":45}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (165, 14, '01a2f4dd-03ef-72e5-92d4-bfe9e6ac9e64', 'Row', 1, 'File', 'a', 46, 'rows', NULL, 'shop', '2027-01-08 10:34:14.899113+00', NULL, NULL, NULL, NULL, '{"file":"a","number":46}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (166, 39, '01a2f4dd-03f3-732e-9175-01a90073f1c4', 'Row', 1, 'File', 'b', 46, 'rows', NULL, 'shop', '2027-01-08 10:34:14.901315+00', NULL, NULL, NULL, NULL, '{"file":"b","number":46}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (167, 40, '01a2f4dd-03f5-72b4-b259-ff79b26f0aa2', 'Row', 1, 'File', 'c', 46, 'rows', NULL, 'shop', '2027-01-08 10:34:14.908908+00', NULL, NULL, NULL, NULL, '{"file":"c","number":46}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (168, 14, '01a2f4dd-03fe-7151-904f-484276e4fbf2', 'Row', 1, 'File', 'a', 47, 'rows', NULL, 'shop', '2027-01-08 10:34:14.912154+00', NULL, NULL, NULL, NULL, '{"file":"a","number":47}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (169, 39, '01a2f4dd-0401-77c3-ba65-916a33dc9664', 'Row', 1, 'File', 'b', 47, 'rows', NULL, 'shop', '2027-01-08 10:34:14.915464+00', NULL, NULL, NULL, NULL, '{"file":"b","number":47}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (170, 40, '01a2f4dd-0404-712e-883a-d7bb1a9d89c6', 'Row', 1, 'File', 'c', 47, 'rows', NULL, 'shop', '2027-01-08 10:34:14.917636+00', NULL, NULL, NULL, NULL, '{"file":"c","number":47}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (171, 14, '01a2f4dd-0406-723f-a9a9-3911fe604182', 'Row', 1, 'File', 'a', 48, 'rows', NULL, 'shop', '2027-01-08 10:34:14.923149+00', NULL, NULL, NULL, NULL, '{"file":"a","number":48}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (172, 39, '01a2f4dd-040e-7099-aa18-4005a858bf5c', 'Row', 1, 'File', 'b', 48, 'rows', NULL, 'shop', '2027-01-08 10:34:14.931582+00', NULL, NULL, NULL, NULL, '{"file":"b","number":48}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (173, 40, '01a2f4dd-0414-728f-8e7a-6d74185f1044', 'Row', 1, 'File', 'c', 48, 'rows', NULL, 'shop', '2027-01-08 10:34:14.938224+00', NULL, NULL, NULL, NULL, '{"file":"c","number":48}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (174, 14, '01a2f4dd-041f-74a2-99eb-20b69cf7ff1c', 'Row', 1, 'File', 'a', 49, 'rows', NULL, 'shop', '2027-01-08 10:34:14.953567+00', NULL, NULL, NULL, NULL, '{"file":"a","number":49}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (175, 39, '01a2f4dd-0443-7367-9f2b-aef6175e592c', 'Row', 1, 'File', 'b', 49, 'rows', NULL, 'shop', '2027-01-08 10:34:14.987366+00', NULL, NULL, NULL, NULL, '{"file":"b","number":49}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (176, 40, '01a2f4dd-0464-7408-ae69-ee81529f0ba9', 'Row', 1, 'File', 'c', 49, 'rows', NULL, 'shop', '2027-01-08 10:34:15.033846+00', NULL, NULL, NULL, NULL, '{"file":"c","number":49}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (177, 14, '01a2f4dd-047e-7211-b010-0a55476429ec', 'Row', 1, 'File', 'a', 50, 'rows', NULL, 'shop', '2027-01-08 10:34:15.042005+00', NULL, NULL, NULL, NULL, '{"file":"a","number":50}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (178, 39, '01a2f4dd-0484-74fa-b8bc-636746936d92', 'Row', 1, 'File', 'b', 50, 'rows', NULL, 'shop', '2027-01-08 10:34:15.046021+00', NULL, NULL, NULL, NULL, '{"file":"b","number":50}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (179, 40, '01a2f4dd-048c-70f5-9eb3-d291b453bfe7', 'Row', 1, 'File', 'c', 50, 'rows', NULL, 'shop', '2027-01-08 10:34:15.06138+00', NULL, NULL, NULL, NULL, '{"file":"c","number":50}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (180, 14, '01a2f4dd-0495-716c-971b-d51c3121236b', 'Row', 1, 'File', 'a', 51, 'rows', NULL, 'shop', '2027-01-08 10:34:15.073249+00', NULL, NULL, NULL, NULL, '{"file":"a","number":51}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (181, 39, '01a2f4dd-04af-7796-93b9-27237be0f940', 'Row', 1, 'File', 'b', 51, 'rows', NULL, 'shop', '2027-01-08 10:34:15.091656+00', NULL, NULL, NULL, NULL, '{"file":"b","number":51}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (182, 40, '01a2f4dd-04b6-7581-a295-11e5af7e79d1', 'Row', 1, 'File', 'c', 51, 'rows', NULL, 'shop', '2027-01-08 10:34:15.106895+00', NULL, NULL, NULL, NULL, '{"file":"c","number":51}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (183, 14, '01a2f4dd-04c9-771f-9019-1f91be3c8d74', 'Row', 1, 'File', 'a', 52, 'rows', NULL, 'shop', '2027-01-08 10:34:15.1282+00', NULL, NULL, NULL, NULL, '{"file":"a","number":52}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (184, 39, '01a2f4dd-04dd-75a0-a1c6-0db8cf93b101', 'Row', 1, 'File', 'b', 52, 'rows', NULL, 'shop', '2027-01-08 10:34:15.14795+00', NULL, NULL, NULL, NULL, '{"file":"b","number":52}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (185, 40, '01a2f4dd-04f8-71e2-b1e6-b55e051e02ef', 'Row', 1, 'File', 'c', 52, 'rows', NULL, 'shop', '2027-01-08 10:34:15.165027+00', NULL, NULL, NULL, NULL, '{"file":"c","number":52}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (186, 14, '01a2f4dd-050d-7358-a288-18c6dff497ba', 'Row', 1, 'File', 'a', 53, 'rows', NULL, 'shop', '2027-01-08 10:34:15.191129+00', NULL, NULL, NULL, NULL, '{"file":"a","number":53}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (187, 39, '01a2f4dd-0518-742a-96b9-f8fbd3d1ab15', 'Row', 1, 'File', 'b', 53, 'rows', NULL, 'shop', '2027-01-08 10:34:15.202062+00', NULL, NULL, NULL, NULL, '{"file":"b","number":53}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (188, 40, '01a2f4dd-052a-74e0-ac7a-d6e81fb29e66', 'Row', 1, 'File', 'c', 53, 'rows', NULL, 'shop', '2027-01-08 10:34:15.215182+00', NULL, NULL, NULL, NULL, '{"file":"c","number":53}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (189, 14, '01a2f4dd-0533-71c2-9844-e8c0567e1f1a', 'Row', 1, 'File', 'a', 54, 'rows', NULL, 'shop', '2027-01-08 10:34:15.221015+00', NULL, NULL, NULL, NULL, '{"file":"a","number":54}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (190, 39, '01a2f4dd-053a-72b3-8857-330fee92b8fa', 'Row', 1, 'File', 'b', 54, 'rows', NULL, 'shop', '2027-01-08 10:34:15.235411+00', NULL, NULL, NULL, NULL, '{"file":"b","number":54}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (191, 40, '01a2f4dd-0543-7688-9436-fd103de5cdde', 'Row', 1, 'File', 'c', 54, 'rows', NULL, 'shop', '2027-01-08 10:34:15.240778+00', NULL, NULL, NULL, NULL, '{"file":"c","number":54}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (192, 14, '01a2f4dd-0553-70e9-9e06-2f305eca1dc3', 'Row', 1, 'File', 'a', 55, 'rows', NULL, 'shop', '2027-01-08 10:34:15.257565+00', NULL, NULL, NULL, NULL, '{"file":"a","number":55}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (193, 39, '01a2f4dd-0560-70ba-b5e3-a5035d8feb1e', 'Row', 1, 'File', 'b', 55, 'rows', NULL, 'shop', '2027-01-08 10:34:15.271886+00', NULL, NULL, NULL, NULL, '{"file":"b","number":55}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (194, 40, '01a2f4dd-056e-7352-9106-1a82d0ea953a', 'Row', 1, 'File', 'c', 55, 'rows', NULL, 'shop', '2027-01-08 10:34:15.28299+00', NULL, NULL, NULL, NULL, '{"file":"c","number":55}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (195, 14, '01a2f4dd-0573-75e4-84ea-7a6cd5fb70e9', 'Row', 1, 'File', 'a', 56, 'rows', NULL, 'shop', '2027-01-08 10:34:15.289367+00', NULL, NULL, NULL, NULL, '{"file":"a","number":56}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (196, 39, '01a2f4dd-0589-739b-9725-dc20ce14718e', 'Row', 1, 'File', 'b', 56, 'rows', NULL, 'shop', '2027-01-08 10:34:15.313564+00', NULL, NULL, NULL, NULL, '{"file":"b","number":56}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (197, 40, '01a2f4dd-0599-75cd-9ba3-46720bf04bcf', 'Row', 1, 'File', 'c', 56, 'rows', NULL, 'shop', '2027-01-08 10:34:15.336078+00', NULL, NULL, NULL, NULL, '{"file":"c","number":56}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (198, 14, '01a2f4dd-05ba-70c4-8378-5c650041c19b', 'Row', 1, 'File', 'a', 57, 'rows', NULL, 'shop', '2027-01-08 10:34:15.356498+00', NULL, NULL, NULL, NULL, '{"file":"a","number":57}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (199, 39, '01a2f4dd-05be-7108-aa02-21946a9394fb', 'Row', 1, 'File', 'b', 57, 'rows', NULL, 'shop', '2027-01-08 10:34:15.36723+00', NULL, NULL, NULL, NULL, '{"file":"b","number":57}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (200, 40, '01a2f4dd-05c8-7415-8242-e3bf711dda64', 'Row', 1, 'File', 'c', 57, 'rows', NULL, 'shop', '2027-01-08 10:34:15.385718+00', NULL, NULL, NULL, NULL, '{"file":"c","number":57}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (201, 14, '01a2f4dd-05e7-7420-89cd-4c640cfad692', 'Row', 1, 'File', 'a', 58, 'rows', NULL, 'shop', '2027-01-08 10:34:15.404098+00', NULL, NULL, NULL, NULL, '{"file":"a","number":58}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (202, 39, '01a2f4dd-05f3-76d3-9d30-b7bdf88f842a', 'Row', 1, 'File', 'b', 58, 'rows', NULL, 'shop', '2027-01-08 10:34:15.425583+00', NULL, NULL, NULL, NULL, '{"file":"b","number":58}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (203, 40, '01a2f4dd-0603-763d-8e8a-377b35ab5691', 'Row', 1, 'File', 'c', 58, 'rows', NULL, 'shop', '2027-01-08 10:34:15.428173+00', NULL, NULL, NULL, NULL, '{"file":"c","number":58}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (204, 14, '01a2f4dd-0608-7121-b05d-5327f8868eef', 'Row', 1, 'File', 'a', 59, 'rows', NULL, 'shop', '2027-01-08 10:34:15.433375+00', NULL, NULL, NULL, NULL, '{"file":"a","number":59}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (205, 39, '01a2f4dd-060d-77b0-a19c-933008ae7591', 'Row', 1, 'File', 'b', 59, 'rows', NULL, 'shop', '2027-01-08 10:34:15.443584+00', NULL, NULL, NULL, NULL, '{"file":"b","number":59}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (206, 40, '01a2f4dd-0614-763e-9f08-23ac0862fef6', 'Row', 1, 'File', 'c', 59, 'rows', NULL, 'shop', '2027-01-08 10:34:15.448122+00', NULL, NULL, NULL, NULL, '{"file":"c","number":59}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (207, 14, '01a2f4dd-0627-720f-8447-4a79405e2e37', 'Row', 1, 'File', 'a', 60, 'rows', NULL, 'shop', '2027-01-08 10:34:15.471416+00', NULL, NULL, NULL, NULL, '{"file":"a","number":60}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (208, 39, '01a2f4dd-062f-7496-b9fb-75e6d687897c', 'Row', 1, 'File', 'b', 60, 'rows', NULL, 'shop', '2027-01-08 10:34:15.482476+00', NULL, NULL, NULL, NULL, '{"file":"b","number":60}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (209, 40, '01a2f4dd-063d-727e-b5c6-c24d06fd20c7', 'Row', 1, 'File', 'c', 60, 'rows', NULL, 'shop', '2027-01-08 10:34:15.492952+00', NULL, NULL, NULL, NULL, '{"file":"c","number":60}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (210, 14, '01a2f4dd-0645-7042-89a9-ec9836144719', 'Row', 1, 'File', 'a', 61, 'rows', NULL, 'shop', '2027-01-08 10:34:15.518673+00', NULL, NULL, NULL, NULL, '{"file":"a","number":61}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (211, 39, '01a2f4dd-067c-764b-8dce-02ca0af4afe3', 'Row', 1, 'File', 'b', 61, 'rows', NULL, 'shop', '2027-01-08 10:34:15.550266+00', NULL, NULL, NULL, NULL, '{"file":"b","number":61}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (212, 40, '01a2f4dd-069e-70c3-9976-640d41b83e10', 'Row', 1, 'File', 'c', 61, 'rows', NULL, 'shop', '2027-01-08 10:34:15.589715+00', NULL, NULL, NULL, NULL, '{"file":"c","number":61}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (213, 14, '01a2f4dd-06ae-73f8-955b-cef912183b79', 'Row', 1, 'File', 'a', 62, 'rows', NULL, 'shop', '2027-01-08 10:34:15.623135+00', NULL, NULL, NULL, NULL, '{"file":"a","number":62}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (214, 39, '01a2f4dd-06d0-74e9-b9e4-2b05a6f0b555', 'Row', 1, 'File', 'b', 62, 'rows', NULL, 'shop', '2027-01-08 10:34:15.633013+00', NULL, NULL, NULL, NULL, '{"file":"b","number":62}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (215, 40, '01a2f4dd-06d3-7755-9075-9e95c5852fd3', 'Row', 1, 'File', 'c', 62, 'rows', NULL, 'shop', '2027-01-08 10:34:15.636731+00', NULL, NULL, NULL, NULL, '{"file":"c","number":62}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (216, 14, '01a2f4dd-06d8-736c-a466-d7fcf7941999', 'Row', 1, 'File', 'a', 63, 'rows', NULL, 'shop', '2027-01-08 10:34:15.65672+00', NULL, NULL, NULL, NULL, '{"file":"a","number":63}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (217, 39, '01a2f4dd-06e9-7675-83d2-e9e46fdcfda3', 'Row', 1, 'File', 'b', 63, 'rows', NULL, 'shop', '2027-01-08 10:34:15.665209+00', NULL, NULL, NULL, NULL, '{"file":"b","number":63}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (218, 40, '01a2f4dd-06f2-76d2-bf89-1e421362b8ee', 'Row', 1, 'File', 'c', 63, 'rows', NULL, 'shop', '2027-01-08 10:34:15.676322+00', NULL, NULL, NULL, NULL, '{"file":"c","number":63}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (219, 14, '01a2f4dd-06fd-749c-a08f-a6e098ba15a2', 'Row', 1, 'File', 'a', 64, 'rows', NULL, 'shop', '2027-01-08 10:34:15.681593+00', NULL, NULL, NULL, NULL, '{"file":"a","number":64}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (220, 39, '01a2f4dd-0716-72c8-8dd1-a8068fac379d', 'Row', 1, 'File', 'b', 64, 'rows', NULL, 'shop', '2027-01-08 10:34:15.711368+00', NULL, NULL, NULL, NULL, '{"file":"b","number":64}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (221, 40, '01a2f4dd-073a-7601-b140-83bf7e88e109', 'Row', 1, 'File', 'c', 64, 'rows', NULL, 'shop', '2027-01-08 10:34:15.772193+00', NULL, NULL, NULL, NULL, '{"file":"c","number":64}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (222, 14, '01a2f4dd-0785-753b-8a35-893c15d7756c', 'Row', 1, 'File', 'a', 65, 'rows', NULL, 'shop', '2027-01-08 10:34:15.821+00', NULL, NULL, NULL, NULL, '{"file":"a","number":65}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (223, 39, '01a2f4dd-0798-7320-b071-0d65cec06018', 'Row', 1, 'File', 'b', 65, 'rows', NULL, 'shop', '2027-01-08 10:34:15.885067+00', NULL, NULL, NULL, NULL, '{"file":"b","number":65}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (224, 40, '01a2f4dd-07e9-7626-9130-d0c367f9d702', 'Row', 1, 'File', 'c', 65, 'rows', NULL, 'shop', '2027-01-08 10:34:15.945303+00', NULL, NULL, NULL, NULL, '{"file":"c","number":65}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (225, 14, '01a2f4dd-080a-705b-bc93-fcd3937f95ff', 'Row', 1, 'File', 'a', 66, 'rows', NULL, 'shop', '2027-01-08 10:34:15.968861+00', NULL, NULL, NULL, NULL, '{"file":"a","number":66}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (226, 39, '01a2f4dd-0828-7333-ba07-5e5ab6a8476d', 'Row', 1, 'File', 'b', 66, 'rows', NULL, 'shop', '2027-01-08 10:34:15.988088+00', NULL, NULL, NULL, NULL, '{"file":"b","number":66}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (227, 40, '01a2f4dd-083d-76ee-9c2e-6e9651497e1a', 'Row', 1, 'File', 'c', 66, 'rows', NULL, 'shop', '2027-01-08 10:34:16.008293+00', NULL, NULL, NULL, NULL, '{"file":"c","number":66}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (228, 14, '01a2f4dd-084a-75b6-a65f-ccb2b7922c49', 'Row', 1, 'File', 'a', 67, 'rows', NULL, 'shop', '2027-01-08 10:34:16.028718+00', NULL, NULL, NULL, NULL, '{"file":"a","number":67}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (229, 39, '01a2f4dd-0873-770a-b49d-49ad9aa029f4', 'Row', 1, 'File', 'b', 67, 'rows', NULL, 'shop', '2027-01-08 10:34:16.064165+00', NULL, NULL, NULL, NULL, '{"file":"b","number":67}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (230, 40, '01a2f4dd-0896-745f-8f35-79c8e4068af5', 'Row', 1, 'File', 'c', 67, 'rows', NULL, 'shop', '2027-01-08 10:34:16.093636+00', NULL, NULL, NULL, NULL, '{"file":"c","number":67}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (231, 14, '01a2f4dd-08af-717f-86d9-2158fdccf879', 'Row', 1, 'File', 'a', 68, 'rows', NULL, 'shop', '2027-01-08 10:34:16.119858+00', NULL, NULL, NULL, NULL, '{"file":"a","number":68}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (232, 39, '01a2f4dd-08bf-77d4-9a2f-c986ba70b5a1', 'Row', 1, 'File', 'b', 68, 'rows', NULL, 'shop', '2027-01-08 10:34:16.134824+00', NULL, NULL, NULL, NULL, '{"file":"b","number":68}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (233, 40, '01a2f4dd-08d6-74cf-b9e5-4cb003abf75c', 'Row', 1, 'File', 'c', 68, 'rows', NULL, 'shop', '2027-01-08 10:34:16.164959+00', NULL, NULL, NULL, NULL, '{"file":"c","number":68}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (234, 14, '01a2f4dd-08e8-77f9-a484-3a96177bab33', 'Row', 1, 'File', 'a', 69, 'rows', NULL, 'shop', '2027-01-08 10:34:16.181271+00', NULL, NULL, NULL, NULL, '{"file":"a","number":69}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (235, 39, '01a2f4dd-0900-724f-96a0-4d66103c0a0a', 'Row', 1, 'File', 'b', 69, 'rows', NULL, 'shop', '2027-01-08 10:34:16.200451+00', NULL, NULL, NULL, NULL, '{"file":"b","number":69}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (236, 40, '01a2f4dd-090c-753a-8247-5f28b12abc03', 'Row', 1, 'File', 'c', 69, 'rows', NULL, 'shop', '2027-01-08 10:34:16.210078+00', NULL, NULL, NULL, NULL, '{"file":"c","number":69}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (237, 14, '01a2f4dd-0915-77d4-bc1f-7ced7002a82d', 'Row', 1, 'File', 'a', 70, 'rows', NULL, 'shop', '2027-01-08 10:34:16.224288+00', NULL, NULL, NULL, NULL, '{"file":"a","number":70}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (238, 39, '01a2f4dd-0924-7104-8bd7-586d5de0c5bb', 'Row', 1, 'File', 'b', 70, 'rows', NULL, 'shop', '2027-01-08 10:34:16.235908+00', NULL, NULL, NULL, NULL, '{"file":"b","number":70}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (239, 40, '01a2f4dd-092c-758f-8914-43e2bc6fcc6f', 'Row', 1, 'File', 'c', 70, 'rows', NULL, 'shop', '2027-01-08 10:34:16.237181+00', NULL, NULL, NULL, NULL, '{"file":"c","number":70}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (240, 14, '01a2f4dd-092e-7626-963e-32d230908424', 'Row', 1, 'File', 'a', 71, 'rows', NULL, 'shop', '2027-01-08 10:34:16.241179+00', NULL, NULL, NULL, NULL, '{"file":"a","number":71}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (241, 39, '01a2f4dd-0932-771f-87e1-b66b75815515', 'Row', 1, 'File', 'b', 71, 'rows', NULL, 'shop', '2027-01-08 10:34:16.244462+00', NULL, NULL, NULL, NULL, '{"file":"b","number":71}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (242, 40, '01a2f4dd-0934-722c-a64f-8b1b913d2043', 'Row', 1, 'File', 'c', 71, 'rows', NULL, 'shop', '2027-01-08 10:34:16.24981+00', NULL, NULL, NULL, NULL, '{"file":"c","number":71}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (243, 14, '01a2f4dd-093a-7050-9de2-f3c53eba4497', 'Row', 1, 'File', 'a', 72, 'rows', NULL, 'shop', '2027-01-08 10:34:16.25095+00', NULL, NULL, NULL, NULL, '{"file":"a","number":72}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (244, 39, '01a2f4dd-093c-70c2-82da-10613cd9ca39', 'Row', 1, 'File', 'b', 72, 'rows', NULL, 'shop', '2027-01-08 10:34:16.258376+00', NULL, NULL, NULL, NULL, '{"file":"b","number":72}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (245, 40, '01a2f4dd-0942-7093-abdd-c641f188faa4', 'Row', 1, 'File', 'c', 72, 'rows', NULL, 'shop', '2027-01-08 10:34:16.264427+00', NULL, NULL, NULL, NULL, '{"file":"c","number":72}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (246, 14, '01a2f4dd-094a-7721-8b51-a0adfca57b54', 'Row', 1, 'File', 'a', 73, 'rows', NULL, 'shop', '2027-01-08 10:34:16.272085+00', NULL, NULL, NULL, NULL, '{"file":"a","number":73}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (247, 39, '01a2f4dd-0954-7629-882d-1475a4c028ce', 'Row', 1, 'File', 'b', 73, 'rows', NULL, 'shop', '2027-01-08 10:34:16.283665+00', NULL, NULL, NULL, NULL, '{"file":"b","number":73}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (248, 40, '01a2f4dd-095c-75f2-b904-73f5413c5d12', 'Row', 1, 'File', 'c', 73, 'rows', NULL, 'shop', '2027-01-08 10:34:16.289017+00', NULL, NULL, NULL, NULL, '{"file":"c","number":73}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (249, 14, '01a2f4dd-0964-7331-a9f1-c4d64a48d49b', 'Row', 1, 'File', 'a', 74, 'rows', NULL, 'shop', '2027-01-08 10:34:16.293574+00', NULL, NULL, NULL, NULL, '{"file":"a","number":74}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (250, 39, '01a2f4dd-0967-70a7-b41b-0fd5c0f45a8d', 'Row', 1, 'File', 'b', 74, 'rows', NULL, 'shop', '2027-01-08 10:34:16.29619+00', NULL, NULL, NULL, NULL, '{"file":"b","number":74}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (251, 40, '01a2f4dd-0968-7006-8d9a-0ebffa55bdf8', 'Row', 1, 'File', 'c', 74, 'rows', NULL, 'shop', '2027-01-08 10:34:16.29912+00', NULL, NULL, NULL, NULL, '{"file":"c","number":74}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (252, 14, '01a2f4dd-096f-73f0-8402-7b124f3ece24', 'Row', 1, 'File', 'a', 75, 'rows', NULL, 'shop', '2027-01-08 10:34:16.307435+00', NULL, NULL, NULL, NULL, '{"file":"a","number":75}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (253, 39, '01a2f4dd-097d-73e6-aded-13b48dc7a23e', 'Row', 1, 'File', 'b', 75, 'rows', NULL, 'shop', '2027-01-08 10:34:16.326577+00', NULL, NULL, NULL, NULL, '{"file":"b","number":75}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (254, 40, '01a2f4dd-0987-7028-b5d0-4e4d866f9f6c', 'Row', 1, 'File', 'c', 75, 'rows', NULL, 'shop', '2027-01-08 10:34:16.329787+00', NULL, NULL, NULL, NULL, '{"file":"c","number":75}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (255, 14, '01a2f4dd-098c-7437-a00a-dbd8daac53c8', 'Row', 1, 'File', 'a', 76, 'rows', NULL, 'shop', '2027-01-08 10:34:16.336553+00', NULL, NULL, NULL, NULL, '{"file":"a","number":76}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (256, 39, '01a2f4dd-0991-713e-8894-208a2bf870ad', 'Row', 1, 'File', 'b', 76, 'rows', NULL, 'shop', '2027-01-08 10:34:16.338997+00', NULL, NULL, NULL, NULL, '{"file":"b","number":76}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (257, 40, '01a2f4dd-0993-778a-b968-9e5ea6a8b03c', 'Row', 1, 'File', 'c', 76, 'rows', NULL, 'shop', '2027-01-08 10:34:16.350119+00', NULL, NULL, NULL, NULL, '{"file":"c","number":76}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (258, 14, '01a2f4dd-099e-77e6-8201-a2a17cb77d54', 'Row', 1, 'File', 'a', 77, 'rows', NULL, 'shop', '2027-01-08 10:34:16.360291+00', NULL, NULL, NULL, NULL, '{"file":"a","number":77}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (259, 39, '01a2f4dd-09ab-749c-b6c7-4ff9f98c565a', 'Row', 1, 'File', 'b', 77, 'rows', NULL, 'shop', '2027-01-08 10:34:16.366426+00', NULL, NULL, NULL, NULL, '{"file":"b","number":77}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (260, 40, '01a2f4dd-09af-7083-a85d-0db402da8cc5', 'Row', 1, 'File', 'c', 77, 'rows', NULL, 'shop', '2027-01-08 10:34:16.372403+00', NULL, NULL, NULL, NULL, '{"file":"c","number":77}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (261, 14, '01a2f4dd-09b7-70f6-9230-5968d3406670', 'Row', 1, 'File', 'a', 78, 'rows', NULL, 'shop', '2027-01-08 10:34:16.37962+00', NULL, NULL, NULL, NULL, '{"file":"a","number":78}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (262, 39, '01a2f4dd-09bf-753c-b76c-c5d54ebf1197', 'Row', 1, 'File', 'b', 78, 'rows', NULL, 'shop', '2027-01-08 10:34:16.384161+00', NULL, NULL, NULL, NULL, '{"file":"b","number":78}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (263, 40, '01a2f4dd-09c3-754d-8876-ba3d301d2fe9', 'Row', 1, 'File', 'c', 78, 'rows', NULL, 'shop', '2027-01-08 10:34:16.399424+00', NULL, NULL, NULL, NULL, '{"file":"c","number":78}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (264, 14, '01a2f4dd-09d4-74e4-ab51-8f0d02ce0db2', 'Row', 1, 'File', 'a', 79, 'rows', NULL, 'shop', '2027-01-08 10:34:16.41274+00', NULL, NULL, NULL, NULL, '{"file":"a","number":79}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (265, 39, '01a2f4dd-09de-7796-bfe2-48f833864850', 'Row', 1, 'File', 'b', 79, 'rows', NULL, 'shop', '2027-01-08 10:34:16.415728+00', NULL, NULL, NULL, NULL, '{"file":"b","number":79}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (266, 40, '01a2f4dd-09e8-77f2-b90b-f870a0f7f253', 'Row', 1, 'File', 'c', 79, 'rows', NULL, 'shop', '2027-01-08 10:34:16.439326+00', NULL, NULL, NULL, NULL, '{"file":"c","number":79}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (267, 14, '01a2f4dd-09fd-712a-8918-df4e6affe074', 'Row', 1, 'File', 'a', 80, 'rows', NULL, 'shop', '2027-01-08 10:34:16.451159+00', NULL, NULL, NULL, NULL, '{"file":"a","number":80}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (268, 39, '01a2f4dd-0a03-7136-8d22-9c1504155455', 'Row', 1, 'File', 'b', 80, 'rows', NULL, 'shop', '2027-01-08 10:34:16.455109+00', NULL, NULL, NULL, NULL, '{"file":"b","number":80}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (269, 40, '01a2f4dd-0a12-724d-a741-87b3f1872743', 'Row', 1, 'File', 'c', 80, 'rows', NULL, 'shop', '2027-01-08 10:34:16.473279+00', NULL, NULL, NULL, NULL, '{"file":"c","number":80}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (270, 14, '01a2f4dd-0a19-74a6-8455-db8577cb523b', 'Row', 1, 'File', 'a', 81, 'rows', NULL, 'shop', '2027-01-08 10:34:16.476998+00', NULL, NULL, NULL, NULL, '{"file":"a","number":81}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (271, 39, '01a2f4dd-0a1d-7456-b347-bc945bd18ba0', 'Row', 1, 'File', 'b', 81, 'rows', NULL, 'shop', '2027-01-08 10:34:16.478579+00', NULL, NULL, NULL, NULL, '{"file":"b","number":81}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (272, 40, '01a2f4dd-0a1f-7002-8ca3-1eefd4254a74', 'Row', 1, 'File', 'c', 81, 'rows', NULL, 'shop', '2027-01-08 10:34:16.481248+00', NULL, NULL, NULL, NULL, '{"file":"c","number":81}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (273, 14, '01a2f4dd-0a21-76eb-afca-103a38e4fe5c', 'Row', 1, 'File', 'a', 82, 'rows', NULL, 'shop', '2027-01-08 10:34:16.484375+00', NULL, NULL, NULL, NULL, '{"file":"a","number":82}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (274, 39, '01a2f4dd-0a24-7081-a48f-ae89813d1a1f', 'Row', 1, 'File', 'b', 82, 'rows', NULL, 'shop', '2027-01-08 10:34:16.486304+00', NULL, NULL, NULL, NULL, '{"file":"b","number":82}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (275, 40, '01a2f4dd-0a27-732e-80a2-bd39cf4c3631', 'Row', 1, 'File', 'c', 82, 'rows', NULL, 'shop', '2027-01-08 10:34:16.495426+00', NULL, NULL, NULL, NULL, '{"file":"c","number":82}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (276, 14, '01a2f4dd-0a36-73ba-acc9-0eb6c402a89a', 'Row', 1, 'File', 'a', 83, 'rows', NULL, 'shop', '2027-01-08 10:34:16.507695+00', NULL, NULL, NULL, NULL, '{"file":"a","number":83}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (277, 39, '01a2f4dd-0a3c-70fa-b5f5-3dd99c0a7b59', 'Row', 1, 'File', 'b', 83, 'rows', NULL, 'shop', '2027-01-08 10:34:16.51397+00', NULL, NULL, NULL, NULL, '{"file":"b","number":83}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (278, 40, '01a2f4dd-0a4a-7160-8fb1-5731ffcdfa3f', 'Row', 1, 'File', 'c', 83, 'rows', NULL, 'shop', '2027-01-08 10:34:16.526887+00', NULL, NULL, NULL, NULL, '{"file":"c","number":83}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (279, 14, '01a2f4dd-0a4f-7694-af6a-53c70f6f8e3a', 'Row', 1, 'File', 'a', 84, 'rows', NULL, 'shop', '2027-01-08 10:34:16.528051+00', NULL, NULL, NULL, NULL, '{"file":"a","number":84}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (280, 39, '01a2f4dd-0a50-7112-b2a5-1ec1bbc9739c', 'Row', 1, 'File', 'b', 84, 'rows', NULL, 'shop', '2027-01-08 10:34:16.529313+00', NULL, NULL, NULL, NULL, '{"file":"b","number":84}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (281, 40, '01a2f4dd-0a51-7071-bace-0f12f3603556', 'Row', 1, 'File', 'c', 84, 'rows', NULL, 'shop', '2027-01-08 10:34:16.530523+00', NULL, NULL, NULL, NULL, '{"file":"c","number":84}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (282, 14, '01a2f4dd-0a53-763f-9106-27226341b4b8', 'Row', 1, 'File', 'a', 85, 'rows', NULL, 'shop', '2027-01-08 10:34:16.531585+00', NULL, NULL, NULL, NULL, '{"file":"a","number":85}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (283, 39, '01a2f4dd-0a53-763f-9106-27233134274b', 'Row', 1, 'File', 'b', 85, 'rows', NULL, 'shop', '2027-01-08 10:34:16.532488+00', NULL, NULL, NULL, NULL, '{"file":"b","number":85}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (284, 40, '01a2f4dd-0a57-7232-ad67-c6546d1ca74c', 'Row', 1, 'File', 'c', 85, 'rows', NULL, 'shop', '2027-01-08 10:34:16.540028+00', NULL, NULL, NULL, NULL, '{"file":"c","number":85}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (285, 14, '01a2f4dd-0a5c-75bd-9789-4fe1370d173e', 'Row', 1, 'File', 'a', 86, 'rows', NULL, 'shop', '2027-01-08 10:34:16.541058+00', NULL, NULL, NULL, NULL, '{"file":"a","number":86}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (286, 39, '01a2f4dd-0a5d-7139-9cb5-099e6c7c6760', 'Row', 1, 'File', 'b', 86, 'rows', NULL, 'shop', '2027-01-08 10:34:16.541837+00', NULL, NULL, NULL, NULL, '{"file":"b","number":86}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (287, 40, '01a2f4dd-0a5e-77fb-8bc8-338dd5c0c12c', 'Row', 1, 'File', 'c', 86, 'rows', NULL, 'shop', '2027-01-08 10:34:16.542388+00', NULL, NULL, NULL, NULL, '{"file":"c","number":86}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (288, 14, '01a2f4dd-0a5e-77fb-8bc8-338e9d0e981e', 'Row', 1, 'File', 'a', 87, 'rows', NULL, 'shop', '2027-01-08 10:34:16.542926+00', NULL, NULL, NULL, NULL, '{"file":"a","number":87}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (289, 39, '01a2f4dd-0a5f-762b-866f-30a688aabee5', 'Row', 1, 'File', 'b', 87, 'rows', NULL, 'shop', '2027-01-08 10:34:16.543624+00', NULL, NULL, NULL, NULL, '{"file":"b","number":87}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (290, 40, '01a2f4dd-0a60-752d-adf6-5802adbbfebc', 'Row', 1, 'File', 'c', 87, 'rows', NULL, 'shop', '2027-01-08 10:34:16.544759+00', NULL, NULL, NULL, NULL, '{"file":"c","number":87}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (291, 14, '01a2f4dd-0a60-752d-adf6-5803e98ecbf8', 'Row', 1, 'File', 'a', 88, 'rows', NULL, 'shop', '2027-01-08 10:34:16.545279+00', NULL, NULL, NULL, NULL, '{"file":"a","number":88}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (292, 39, '01a2f4dd-0a61-7102-bbb5-b831a6b06547', 'Row', 1, 'File', 'b', 88, 'rows', NULL, 'shop', '2027-01-08 10:34:16.547882+00', NULL, NULL, NULL, NULL, '{"file":"b","number":88}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (293, 40, '01a2f4dd-0a64-73ff-a40f-2bb15908f7e2', 'Row', 1, 'File', 'c', 88, 'rows', NULL, 'shop', '2027-01-08 10:34:16.54862+00', NULL, NULL, NULL, NULL, '{"file":"c","number":88}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (294, 14, '01a2f4dd-0a64-73ff-a40f-2bb293fe5368', 'Row', 1, 'File', 'a', 89, 'rows', NULL, 'shop', '2027-01-08 10:34:16.549153+00', NULL, NULL, NULL, NULL, '{"file":"a","number":89}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (295, 39, '01a2f4dd-0a65-74c4-9d37-85328373f8b7', 'Row', 1, 'File', 'b', 89, 'rows', NULL, 'shop', '2027-01-08 10:34:16.54968+00', NULL, NULL, NULL, NULL, '{"file":"b","number":89}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (296, 40, '01a2f4dd-0a66-71a4-884d-5b0dfa034e45', 'Row', 1, 'File', 'c', 89, 'rows', NULL, 'shop', '2027-01-08 10:34:16.551287+00', NULL, NULL, NULL, NULL, '{"file":"c","number":89}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (297, 14, '01a2f4dd-0a67-74d0-92dc-d8beb4fb8962', 'Row', 1, 'File', 'a', 90, 'rows', NULL, 'shop', '2027-01-08 10:34:16.551884+00', NULL, NULL, NULL, NULL, '{"file":"a","number":90}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (298, 39, '01a2f4dd-0a68-7018-8e42-d7b3bc39b163', 'Row', 1, 'File', 'b', 90, 'rows', NULL, 'shop', '2027-01-08 10:34:16.559105+00', NULL, NULL, NULL, NULL, '{"file":"b","number":90}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (299, 40, '01a2f4dd-0a71-702d-8d7b-517fb702d47c', 'Row', 1, 'File', 'c', 90, 'rows', NULL, 'shop', '2027-01-08 10:34:16.562336+00', NULL, NULL, NULL, NULL, '{"file":"c","number":90}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (301, 52, '01a2f4dd-1327-7134-8237-fb70d0ab6691', 'Text', 1, NULL, NULL, NULL, 'text-2', NULL, 'shop', '2027-01-08 10:34:18.798871+00', NULL, NULL, NULL, NULL, '{"name":"text-2"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (302, 49, '01a2f4dd-1333-7711-a42d-3bec94384f84', 'Text', 1, NULL, NULL, NULL, 'text-3', NULL, 'shop', '2027-01-08 10:34:18.813431+00', NULL, NULL, NULL, NULL, '{"name":"text-3"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (303, 25, '01a2f4dd-1a8b-75b2-bfae-f273a290df5c', 'Charge', 1, NULL, NULL, NULL, 'killed', NULL, 'shop', '2027-01-08 10:34:20.684989+00', NULL, NULL, NULL, NULL, '{"name":"killed"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (304, 32, '01a2f4dd-1a8f-7537-8f9f-0e53a8efc769', 'Charge', 1, NULL, NULL, NULL, 'answered', NULL, 'shop', '2027-01-08 10:34:20.692032+00', NULL, NULL, NULL, NULL, '{"name":"answered"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (305, 18, '01a2f4dd-1bfe-7574-aeab-44ad6d567e0a', 'Task', 1, NULL, NULL, NULL, 'unread', NULL, 'shop', '2027-01-08 10:34:21.057136+00', NULL, NULL, NULL, NULL, '{"name":"unread"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (307, 43, '01a2f4dd-1c44-705e-ac95-ffc24c453cec', 'depot.dock-rated', 1, 'Depot', '1', 4, 'depot', NULL, 'shop', '2027-01-08 10:34:21.133222+00', NULL, NULL, NULL, NULL, '{"dock":2,"stars":3}');
INSERT INTO messaging.outbox_migration VALUES (1, 'outbox', 1, '2027-01-08 10:33:25.256782+00');
INSERT INTO messaging.outbox_migration VALUES (8, 'upgrade', 1, '2027-01-08 10:33:25.272267+00');
INSERT INTO messaging.outbox_migration VALUES (9, 'history', 1, '2027-01-08 10:33:25.302638+00');
INSERT INTO messaging.outbox_migration VALUES (11, 'attempts', 1, '2027-01-08 10:33:25.314588+00');
INSERT INTO messaging.outbox_migration VALUES (12, 'routing', 1, '2027-01-08 10:33:25.320566+00');
INSERT INTO messaging.outbox_migration VALUES (13, 'requests', 1, '2027-01-08 10:33:25.326703+00');
INSERT INTO messaging.outbox_migration VALUES (14, 'sequences', 1, '2027-01-08 10:33:25.338259+00');
INSERT INTO messaging.outbox_migration VALUES (15, 'subscriptions', 1, '2027-01-08 10:33:25.349564+00');
INSERT INTO messaging.outbox_migration VALUES (16, 'recurring', 1, '2027-01-08 10:33:25.362971+00');
INSERT INTO messaging.outbox_migration VALUES (17, 'delays', 1, '2027-01-08 10:33:25.379923+00');
INSERT INTO messaging.outbox_migration VALUES (18, 'settings', 1, '2027-01-08 10:33:25.398976+00');
INSERT INTO messaging.outbox_migration VALUES (19, 'tenancy', 1, '2027-01-08 10:33:25.401729+00');
INSERT INTO messaging.outbox_migration VALUES (21, 'rates', 1, '2027-01-08 10:33:25.425464+00');
INSERT INTO messaging.outbox_migration VALUES (22, 'jobs', 1, '2027-01-08 10:33:25.44623+00');
INSERT INTO messaging.outbox_migration VALUES (23, 'backlogs', 1, '2027-01-08 10:33:25.448057+00');
INSERT INTO messaging.outbox_migration VALUES (24, 'cancellations', 1, '2027-01-08 10:33:25.461145+00');
INSERT INTO messaging.outbox_operator_note OVERRIDING SYSTEM VALUE VALUES (1, '01a2f4dc-affc-7021-9720-5417c6f62348', 'happened', NULL, NULL, 'debit', '01a2f4dc-5ddc-7722-9121-90ec44a29564', 'Debit', 'ada', 'for the test ü', '2027-01-08 10:33:53.406623+00');
INSERT INTO messaging.outbox_operator_note OVERRIDING SYSTEM VALUE VALUES (2, '01a2f4dc-b016-758e-9448-6c171c6a2a2b', 'pause_consumer', NULL, NULL, 'report', '00000000-0000-0000-0000-000000000000', '', 'ada', 'for the test ü', '2027-01-08 10:33:53.433297+00');
INSERT INTO messaging.outbox_operator_note OVERRIDING SYSTEM VALUE VALUES (3, '01a2f4dc-b7ee-7434-866f-b988e31c77b6', 'forget_consumer', NULL, NULL, 'retired', '00000000-0000-0000-0000-000000000000', '', 'ada', 'for the test ü', '2027-01-08 10:33:55.439095+00');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (1, 1, 1, '2027-01-08 10:33:32.132165+00', 'the member is unknown');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (3, 4, 1, '2027-01-08 10:33:32.371618+00', 'the member is unknown');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (4, 3, 1, '2027-01-08 10:33:32.387317+00', 'the request was rejected: no such bucket');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (5, 6, 1, '2027-01-08 10:33:32.629721+00', 'the result of the request is unknown: no response');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (6, 7, 1, '2027-01-08 10:33:32.678601+00', 'the result of the request is unknown: no response');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (7, 8, 1, '2027-01-08 10:33:32.784291+00', 'number 1 is late, because its stream is at 1; discard the message, or move the stream with `outbox sequences set` and requeue it');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (8, 9, 1, '2027-01-08 10:33:32.834817+00', 'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (9, 9, 2, '2027-01-08 10:33:32.983382+00', 'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (10, 9, 3, '2027-01-08 10:33:33.101658+00', 'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (11, 9, 4, '2027-01-08 10:33:33.42498+00', 'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (12, 9, 5, '2027-01-08 10:33:34.014847+00', 'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (13, 9, 6, '2027-01-08 10:33:34.754603+00', 'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (14, 9, 7, '2027-01-08 10:33:36.715128+00', 'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (15, 9, 8, '2027-01-08 10:33:37.95639+00', 'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (16, 9, 9, '2027-01-08 10:33:49.323245+00', 'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (17, 9, 10, '2027-01-08 10:33:50.970032+00', 'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (18, 6, 2, '2027-01-08 10:33:52.532111+00', 'the result of external call 3 (bank.debit) is unknown; search for the key c7791be7-4e29-8503-b796-fe2d879dae62 at the provider, and settle the call');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (19, 7, 2, '2027-01-08 10:33:52.579221+00', 'the result of external call 4 (bank.debit) is unknown; search for the key c68338bb-41cb-86c7-9543-844d3b2da6dc at the provider, and settle the call');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (20, 14, 1, '2027-01-08 10:33:54.249693+00', 'a message with another id was handled under the same key, which is built from the sequence; if the producer''s database was restored, this is a new event: requeue it; if the producer has sent the same event again, discard it');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (21, 6, 1, '2027-01-08 10:33:54.689686+00', 'can''t decode the stored answer: invalid value');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (22, 15, 1, '2027-01-08 10:33:54.691232+00', 'the payload of Coded v1 can''t be deserialized: invalid value at `name`; compare the producer''s schema with this program''s type');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (23, 13, 1, '2027-01-08 10:33:55.513091+00', 'no program handles Paid for the consumer `retired` any more; discard the message, or deploy the handler and requeue it');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (24, 16, 1, '2027-01-08 10:34:12.713276+00', 'the process crashed again and again, the last 3 times while this message was the only suspect; look for an abort, a stack overflow, a lack of memory or a kill, and then requeue or discard the message');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (25, 17, 1, '2027-01-08 10:34:15.232425+00', 'the request was not sent or not accepted: the storage is busy');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (26, 9, 11, '2027-01-08 10:34:19.017674+00', 'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO messaging.outbox_parked_lane VALUES ('task', '01a2f4dc-5c84-75f1-8392-d95bc3b8f4a8', NULL, 'operator', NULL, 1, '2027-01-08 10:33:32.131878+00', 'Task', 1, NULL, 1, 1838641749208);
INSERT INTO messaging.outbox_parked_lane VALUES ('task', 'Ordermember', NULL, 'operator', NULL, 1, '2027-01-08 10:33:32.371475+00', 'Task', 1, NULL, 4, 1838641749208);
INSERT INTO messaging.outbox_parked_lane VALUES ('ledger', '01a2f4dc-5e77-7100-8089-c82d50bf5e57', NULL, 'operator', NULL, 1, '2027-01-08 10:33:32.784145+00', 'Entry', 1, NULL, 8, 236830187639630);
INSERT INTO messaging.outbox_parked_lane VALUES ('debit', 'Ordersilent', NULL, 'operator', NULL, 2, '2027-01-08 10:33:32.678569+00', 'Debit', 1, NULL, 7, 72071370512081);
INSERT INTO messaging.outbox_parked_lane VALUES ('receipt', 'Orderpaid', NULL, 'program', NULL, 0, NULL, 'Paid', 1, '', 10, NULL);
INSERT INTO messaging.outbox_parked_lane VALUES ('report', '01a2f4dc-b143-76bc-bd3a-a471a0b04e59', NULL, 'retry', '2027-01-08 10:33:54.18401+00', 0, NULL, 'Report', 1, NULL, 12, NULL);
INSERT INTO messaging.outbox_parked_lane VALUES ('fees', 'Orderfees', NULL, 'operator', NULL, 1, '2027-01-08 10:33:54.249596+00', 'Fee', 1, NULL, 14, 259863112403328);
INSERT INTO messaging.outbox_parked_lane VALUES ('debit', 'Ordergarbled', NULL, 'other_release', NULL, 1, '2027-01-08 10:33:54.689648+00', 'Debit', 1, '0a11fd1484037a6a', 6, 124058174220446);
INSERT INTO messaging.outbox_parked_lane VALUES ('decode', 'Ordercoded', NULL, 'other_release', NULL, 1, '2027-01-08 10:33:54.691139+00', 'Coded', 1, '0a11fd1484037a6a', 15, 32407030193545);
INSERT INTO messaging.outbox_parked_lane VALUES ('retired', '01a2f4dc-b139-7667-8701-f8177d20a9ba', NULL, 'operator', NULL, 1, '2027-01-08 10:33:55.51301+00', 'Paid', 1, NULL, 13, 90799698991297);
INSERT INTO messaging.outbox_parked_lane VALUES ('report', '01a2f4dc-b160-725b-aeb1-0a8b7e6893d2', NULL, 'retry', '2027-01-08 10:33:56.211281+00', 0, NULL, 'Report', 1, NULL, 11, NULL);
INSERT INTO messaging.outbox_parked_lane VALUES ('poison', 'Ordercrashed', NULL, 'operator', NULL, 1, '2027-01-08 10:34:12.713134+00', 'Poison', 1, NULL, 16, 29438365378337);
INSERT INTO messaging.outbox_parked_lane VALUES ('export', '01a2f4dd-0085-77c6-9b1a-be028d02d400', NULL, 'retry', '2027-01-08 10:36:45.232463+00', 1, '2027-01-08 10:34:15.232344+00', 'Export', 1, NULL, 17, 19468558644672);
INSERT INTO messaging.outbox_parked_lane VALUES ('export', '01a2f4dd-0049-74ac-88af-8d947882bb77', NULL, 'retry', '2027-01-08 10:34:40.262688+00', 0, NULL, 'Export', 1, NULL, 18, NULL);
INSERT INTO messaging.outbox_parked_lane VALUES ('export', '01a2f4dd-0031-7297-8c24-760462351c94', NULL, 'retry', '2027-01-08 10:34:40.117844+00', 0, NULL, 'Export', 1, NULL, 19, NULL);
INSERT INTO messaging.outbox_parked_lane VALUES ('sms.send', '01a2f4dd-1333-7711-a42d-3bec94384f84', NULL, 'retry', '2027-01-08 10:35:18.138664+00', 0, NULL, 'Text', 1, NULL, 21, NULL);
INSERT INTO messaging.outbox_parked_lane VALUES ('sms.send', '01a2f4dd-1327-7134-8237-fb70d0ab6691', NULL, 'retry', '2027-01-08 10:36:18.143145+00', 0, NULL, 'Text', 1, NULL, 22, NULL);
INSERT INTO messaging.outbox_parked_lane VALUES ('ledger', 'Entry8000000000000003', NULL, 'retry', '2027-01-08 10:34:40.93288+00', 11, '2027-01-08 10:33:32.834691+00', 'Entry', 1, NULL, 9, 103229604665886);
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (1, 'task', '01a2f4dc-5c84-75f1-8392-d95bc3b8f4a8', NULL, NULL, '01a2f4dc-5c84-75f1-8392-d95bc3b8f4a8', '2027-01-08 10:33:32.131426+00', NULL, '01a2f4dc-5c84-75f1-8392-d95bc3b8f4a8', 'Task', 1, NULL, NULL, NULL, 'dead', NULL, 'shop', '2027-01-08 10:33:32.044033+00', 44033000, NULL, NULL, NULL, NULL, '{"name":"dead"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (4, 'task', 'Ordermember', NULL, NULL, '01a2f4dc-5d1b-7024-aa4d-0bb744375e99', '2027-01-08 10:33:32.371252+00', NULL, '01a2f4dc-5d1b-7024-aa4d-0bb744375e99', 'Task', 1, 'Order', 'member', 1, 'also-dead', NULL, 'shop', '2027-01-08 10:33:32.190355+00', 190355000, NULL, NULL, NULL, NULL, '{"name":"also-dead"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (5, 'task', 'Ordermember', NULL, NULL, '01a2f4dc-5d91-7730-a397-da518f4bc2af', '2027-01-08 10:33:32.46817+00', NULL, '01a2f4dc-5d91-7730-a397-da518f4bc2af', 'Task', 1, 'Order', 'member', 2, 'behind', NULL, 'shop', '2027-01-08 10:33:32.346809+00', 346809000, NULL, NULL, NULL, NULL, '{"name":"behind"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (3, 'export', NULL, NULL, 1, '01a2f4dc-5cb5-730c-b202-6ebb826ce085', '2027-01-08 10:33:32.233074+00', '2027-01-08 10:33:32.473896+00', '01a2f4dc-5cb5-730c-b202-6ebb826ce085', 'Export', 1, NULL, NULL, NULL, 'final', NULL, 'shop', '2027-01-08 10:33:32.104109+00', 104109000, NULL, NULL, NULL, NULL, '{"name":"final"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (8, 'ledger', '01a2f4dc-5e77-7100-8089-c82d50bf5e57', NULL, NULL, '01a2f4dc-5e77-7100-8089-c82d50bf5e57', '2027-01-08 10:33:32.78393+00', NULL, '01a2f4dc-5e77-7100-8089-c82d50bf5e57', 'Entry', 1, 'Order', 'ledger', 2, 'outdated', NULL, 'shop', '2027-01-08 10:33:32.535994+00', 535994000, NULL, NULL, NULL, NULL, '{"number":1}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (9, 'ledger', 'Entry8000000000000003', NULL, NULL, '01a2f4dc-5e87-7463-a8dd-a493db5031ee', '2027-01-08 10:33:32.834529+00', NULL, '01a2f4dc-5e87-7463-a8dd-a493db5031ee', 'Entry', 1, 'Order', 'ledger', 3, 'early', NULL, 'shop', '2027-01-08 10:33:32.571211+00', 571211000, NULL, NULL, NULL, NULL, '{"number":3}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (21, 'sms.send', '01a2f4dd-1333-7711-a42d-3bec94384f84', NULL, 9, '01a2f4dd-1333-7711-a42d-3bec94384f84', '2027-01-08 10:34:18.843201+00', NULL, '01a2f4dd-1333-7711-a42d-3bec94384f84', 'Text', 1, NULL, NULL, NULL, 'text-3', NULL, 'shop', '2027-01-08 10:34:18.813431+00', 813431000, NULL, NULL, NULL, NULL, '{"name":"text-3"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (6, 'debit', 'Ordergarbled', NULL, 3, 'garbled-answer', '2027-01-08 10:33:32.504332+00', NULL, '01a2f4dc-5ddc-7722-9121-90ec44a29564', 'Debit', 1, 'Order', 'garbled', 1, 'garbled-answer', NULL, 'shop', '2027-01-08 10:33:32.390544+00', 390544000, NULL, NULL, NULL, NULL, '{"name":"garbled-answer"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (7, 'debit', 'Ordersilent', NULL, 4, 'silent', '2027-01-08 10:33:32.550068+00', NULL, '01a2f4dc-5e02-721e-b9ab-709c441c1f0f', 'Debit', 1, 'Order', 'silent', 1, 'silent', NULL, 'shop', '2027-01-08 10:33:32.422569+00', 422569000, NULL, NULL, NULL, NULL, '{"name":"silent"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (10, 'receipt', 'Orderpaid', NULL, NULL, NULL, '2027-01-08 10:33:54.168333+00', NULL, '01a2f4dc-b139-7667-8701-f8177d20a9ba', 'Paid', 1, 'Order', 'paid', 2, 'after-move', NULL, 'shop', '2027-01-08 10:33:53.725751+00', 725751000, NULL, NULL, NULL, NULL, '{"name":"after-move"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (11, 'report', '01a2f4dc-b160-725b-aeb1-0a8b7e6893d2', NULL, NULL, '01a2f4dc-b160-725b-aeb1-0a8b7e6893d2', '2027-01-08 10:33:54.169975+00', NULL, '01a2f4dc-b160-725b-aeb1-0a8b7e6893d2', 'Report', 1, NULL, NULL, NULL, 'cancelled-paused', NULL, 'shop', '2027-01-08 10:33:53.7721+00', 772100000, NULL, NULL, NULL, NULL, '{"name":"cancelled-paused"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (12, 'report', '01a2f4dc-b143-76bc-bd3a-a471a0b04e59', NULL, NULL, '01a2f4dc-b143-76bc-bd3a-a471a0b04e59', '2027-01-08 10:33:54.183826+00', NULL, '01a2f4dc-b143-76bc-bd3a-a471a0b04e59', 'Report', 1, NULL, NULL, NULL, 'paused', NULL, 'shop', '2027-01-08 10:33:53.748602+00', 748602000, NULL, NULL, NULL, NULL, '{"name":"paused"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (14, 'fees', 'Orderfees', NULL, NULL, 'fees:1:01a2f4dc-b12b-718a-a50b-e2783811315e', '2027-01-08 10:33:54.249452+00', NULL, '01a2f4dc-b12b-718a-a50b-e2783811315e', 'Fee', 1, 'Order', 'fees', 1, 'reused-key', NULL, 'shop', '2027-01-08 10:33:53.711214+00', 711214000, NULL, NULL, NULL, NULL, '{"name":"reused-key"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (15, 'decode', 'Ordercoded', NULL, NULL, '01a2f4dc-afc4-7383-9c89-b9b620314f5c', '2027-01-08 10:33:54.690978+00', NULL, '01a2f4dc-afc4-7383-9c89-b9b620314f5c', 'Coded', 1, 'Order', 'coded', 1, 'garbled-event', NULL, 'shop', '2027-01-08 10:33:53.349425+00', 349425000, NULL, NULL, NULL, NULL, '{"name":"garbled-event"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (13, 'retired', '01a2f4dc-b139-7667-8701-f8177d20a9ba', NULL, NULL, NULL, '2027-01-08 10:33:54.224387+00', NULL, '01a2f4dc-b139-7667-8701-f8177d20a9ba', 'Paid', 1, 'Order', 'paid', 2, 'after-move', NULL, 'shop', '2027-01-08 10:33:53.725751+00', 725751000, NULL, NULL, NULL, NULL, '{"name":"after-move"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (16, 'poison', 'Ordercrashed', NULL, NULL, NULL, '2027-01-08 10:34:12.712978+00', NULL, '01a2f4dc-bb67-76ff-b9ce-46a486291bd3', 'Poison', 1, 'Order', 'crashed', 1, 'crashed', NULL, 'shop', '2027-01-08 10:33:56.3335+00', 333500000, NULL, NULL, NULL, NULL, '{"name":"crashed"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (17, 'export', '01a2f4dd-0085-77c6-9b1a-be028d02d400', NULL, 5, '01a2f4dd-0085-77c6-9b1a-be028d02d400', '2027-01-08 10:34:15.137091+00', NULL, '01a2f4dd-0085-77c6-9b1a-be028d02d400', 'Export', 1, NULL, NULL, NULL, 'retrying', NULL, 'shop', '2027-01-08 10:34:14.037392+00', 37392000, NULL, NULL, NULL, NULL, '{"name":"retrying"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (18, 'export', '01a2f4dd-0049-74ac-88af-8d947882bb77', NULL, 7, '01a2f4dd-0049-74ac-88af-8d947882bb77', '2027-01-08 10:34:15.805759+00', NULL, '01a2f4dd-0049-74ac-88af-8d947882bb77', 'Export', 1, NULL, NULL, NULL, 'cancelled-running', NULL, 'shop', '2027-01-08 10:34:14.014736+00', 14736000, NULL, NULL, NULL, NULL, '{"name":"cancelled-running"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (19, 'export', '01a2f4dd-0031-7297-8c24-760462351c94', NULL, 6, '01a2f4dd-0031-7297-8c24-760462351c94', '2027-01-08 10:34:16.082937+00', NULL, '01a2f4dd-0031-7297-8c24-760462351c94', 'Export', 1, NULL, NULL, NULL, 'running', NULL, 'shop', '2027-01-08 10:34:13.954482+00', 954482000, NULL, NULL, NULL, NULL, '{"name":"running"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (22, 'sms.send', '01a2f4dd-1327-7134-8237-fb70d0ab6691', NULL, 10, '01a2f4dd-1327-7134-8237-fb70d0ab6691', '2027-01-08 10:34:18.863503+00', NULL, '01a2f4dd-1327-7134-8237-fb70d0ab6691', 'Text', 1, NULL, NULL, NULL, 'text-2', NULL, 'shop', '2027-01-08 10:34:18.798871+00', 798871000, NULL, NULL, NULL, NULL, '{"name":"text-2"}');
INSERT INTO messaging.outbox_retention VALUES ('outbox', '', 1576800000000, 0, false, '2027-01-08 10:34:13.922571+00');
INSERT INTO messaging.outbox_retention VALUES ('journal', '', 1576800000000, 0, false, '2027-01-08 10:34:13.923673+00');
INSERT INTO messaging.outbox_retention VALUES ('inbox', '', 1576800000000, 0, false, '2027-01-08 10:34:13.925216+00');
INSERT INTO messaging.outbox_retention VALUES ('requests', '', 1576800000000, 0, false, '2027-01-08 10:34:13.925495+00');
INSERT INTO messaging.outbox_retention VALUES ('dead_letters', '', 9223372036854775807, 0, false, '2027-01-08 10:34:13.926109+00');
INSERT INTO messaging.outbox_scheduled OVERRIDING SYSTEM VALUE VALUES (3, '2076-12-26 10:34:20.926398+00', 47, '01a2f4dd-1b6d-751c-8bda-9ab44c22d34f', 'Task', 1, NULL, NULL, NULL, 'far', NULL, 'shop', '2027-01-08 10:34:20.92647+00', NULL, NULL, NULL, NULL, '{"name":"far"}');
INSERT INTO messaging.outbox_scheduled OVERRIDING SYSTEM VALUE VALUES (4, '2076-12-26 10:34:20.938876+00', 6, '01a2f4dd-1b84-7626-9835-5643851fff0c', 'Task', 1, NULL, NULL, NULL, 'cancelled-far', NULL, 'shop', '2027-01-08 10:34:20.938921+00', NULL, NULL, NULL, NULL, '{"name":"cancelled-far"}');
INSERT INTO messaging.outbox_scheduled OVERRIDING SYSTEM VALUE VALUES (5, '2027-01-08 10:36:50.995704+00', 59, '01a2f4dd-1bc1-7418-94d2-22ff8e62f134', 'Task', 1, NULL, NULL, NULL, 'soon', NULL, 'shop', '2027-01-08 10:34:20.995753+00', NULL, NULL, NULL, NULL, '{"name":"soon"}');
INSERT INTO messaging.outbox_scheduled OVERRIDING SYSTEM VALUE VALUES (6, '2027-01-08 10:36:51.006447+00', 29, '01a2f4dd-1bc7-77f6-a918-5568310e79c8', 'Task', 1, NULL, NULL, NULL, 'cancelled-soon', NULL, 'shop', '2027-01-08 10:34:21.006456+00', NULL, NULL, NULL, NULL, '{"name":"cancelled-soon"}');
INSERT INTO messaging.outbox_scheduled OVERRIDING SYSTEM VALUE VALUES (7, '2076-12-26 10:34:21.116127+00', 58, '01a2f4dd-1c39-73e6-a63b-6c9c819415f3', 'Reminder', 1, NULL, NULL, NULL, 'depot', NULL, 'shop', '2027-01-08 10:34:21.116198+00', NULL, NULL, NULL, 'again-far	again', '{"name":"again-far"}');
INSERT INTO messaging.outbox_scheduled OVERRIDING SYSTEM VALUE VALUES (8, '2027-01-08 10:36:51.13315+00', 1, '01a2f4dd-1c3d-777b-84f1-df3235906453', 'Reminder', 1, NULL, NULL, NULL, 'depot', NULL, 'shop', '2027-01-08 10:34:21.133163+00', NULL, NULL, NULL, 'again-soon	again', '{"name":"again-soon"}');
INSERT INTO messaging.outbox_shard VALUES (0, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385374+00', 0);
INSERT INTO messaging.outbox_shard VALUES (1, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385443+00', 0);
INSERT INTO messaging.outbox_shard VALUES (2, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385447+00', 0);
INSERT INTO messaging.outbox_shard VALUES (3, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385449+00', 0);
INSERT INTO messaging.outbox_shard VALUES (4, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385451+00', 0);
INSERT INTO messaging.outbox_shard VALUES (5, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385453+00', 0);
INSERT INTO messaging.outbox_shard VALUES (6, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385455+00', 0);
INSERT INTO messaging.outbox_shard VALUES (7, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385456+00', 0);
INSERT INTO messaging.outbox_shard VALUES (8, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385458+00', 0);
INSERT INTO messaging.outbox_shard VALUES (9, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.38546+00', 0);
INSERT INTO messaging.outbox_shard VALUES (10, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385462+00', 0);
INSERT INTO messaging.outbox_shard VALUES (11, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385463+00', 0);
INSERT INTO messaging.outbox_shard VALUES (27, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385466+00', 0);
INSERT INTO messaging.outbox_shard VALUES (28, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385468+00', 0);
INSERT INTO messaging.outbox_shard VALUES (29, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.38547+00', 0);
INSERT INTO messaging.outbox_shard VALUES (30, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385472+00', 0);
INSERT INTO messaging.outbox_shard VALUES (60, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385475+00', 0);
INSERT INTO messaging.outbox_shard VALUES (16, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385478+00', 0);
INSERT INTO messaging.outbox_shard VALUES (17, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385479+00', 0);
INSERT INTO messaging.outbox_shard VALUES (61, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385481+00', 0);
INSERT INTO messaging.outbox_shard VALUES (62, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385483+00', 0);
INSERT INTO messaging.outbox_shard VALUES (63, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385485+00', 0);
INSERT INTO messaging.outbox_shard VALUES (18, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385486+00', 0);
INSERT INTO messaging.outbox_shard VALUES (19, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385488+00', 0);
INSERT INTO messaging.outbox_shard VALUES (20, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.38549+00', 0);
INSERT INTO messaging.outbox_shard VALUES (21, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385492+00', 0);
INSERT INTO messaging.outbox_shard VALUES (22, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385494+00', 0);
INSERT INTO messaging.outbox_shard VALUES (23, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385496+00', 0);
INSERT INTO messaging.outbox_shard VALUES (24, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385498+00', 0);
INSERT INTO messaging.outbox_shard VALUES (25, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385499+00', 0);
INSERT INTO messaging.outbox_shard VALUES (26, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385501+00', 0);
INSERT INTO messaging.outbox_shard VALUES (12, 89, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 89, 89, '01a2f4dd-0085-77c6-9b1a-be028d02d400', 1, '2027-01-08 10:34:15.364795+00', 0);
INSERT INTO messaging.outbox_shard VALUES (13, 89, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 89, 89, '01a2f4dd-0085-77c6-9b1a-be028d02d400', 1, '2027-01-08 10:34:15.364797+00', 0);
INSERT INTO messaging.outbox_shard VALUES (14, 89, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 89, 89, '01a2f4dd-0085-77c6-9b1a-be028d02d400', 1, '2027-01-08 10:34:15.364798+00', 0);
INSERT INTO messaging.outbox_shard VALUES (58, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385503+00', 0);
INSERT INTO messaging.outbox_shard VALUES (59, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385505+00', 0);
INSERT INTO messaging.outbox_shard VALUES (15, 89, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 89, 89, '01a2f4dd-0085-77c6-9b1a-be028d02d400', 1, '2027-01-08 10:34:15.3648+00', 0);
INSERT INTO messaging.outbox_shard VALUES (31, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385508+00', 0);
INSERT INTO messaging.outbox_shard VALUES (32, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.38551+00', 0);
INSERT INTO messaging.outbox_shard VALUES (33, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385512+00', 0);
INSERT INTO messaging.outbox_shard VALUES (34, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385513+00', 0);
INSERT INTO messaging.outbox_shard VALUES (35, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385515+00', 0);
INSERT INTO messaging.outbox_shard VALUES (36, 90, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 90, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385517+00', 0);
INSERT INTO messaging.outbox_shard VALUES (37, 90, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 90, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385519+00', 0);
INSERT INTO messaging.outbox_shard VALUES (38, 90, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 90, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385521+00', 0);
INSERT INTO messaging.outbox_shard VALUES (39, 90, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 90, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385524+00', 0);
INSERT INTO messaging.outbox_shard VALUES (40, 94, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 94, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385526+00', 0);
INSERT INTO messaging.outbox_shard VALUES (41, 94, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 94, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385527+00', 0);
INSERT INTO messaging.outbox_shard VALUES (42, 94, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 94, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385529+00', 0);
INSERT INTO messaging.outbox_shard VALUES (43, 94, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 94, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385531+00', 0);
INSERT INTO messaging.outbox_shard VALUES (44, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385533+00', 0);
INSERT INTO messaging.outbox_shard VALUES (45, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385535+00', 0);
INSERT INTO messaging.outbox_shard VALUES (46, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385537+00', 0);
INSERT INTO messaging.outbox_shard VALUES (47, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385539+00', 0);
INSERT INTO messaging.outbox_shard VALUES (48, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385541+00', 0);
INSERT INTO messaging.outbox_shard VALUES (49, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385542+00', 0);
INSERT INTO messaging.outbox_shard VALUES (50, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385544+00', 0);
INSERT INTO messaging.outbox_shard VALUES (51, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385546+00', 0);
INSERT INTO messaging.outbox_shard VALUES (52, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385548+00', 0);
INSERT INTO messaging.outbox_shard VALUES (53, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.38555+00', 0);
INSERT INTO messaging.outbox_shard VALUES (54, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385552+00', 0);
INSERT INTO messaging.outbox_shard VALUES (55, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385554+00', 0);
INSERT INTO messaging.outbox_shard VALUES (56, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385556+00', 0);
INSERT INTO messaging.outbox_shard VALUES (57, 302, 9, '01a2f4dd-0036-75f7-a563-0df0c7990ddf', 302, 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', 1, '2027-01-08 10:34:20.385558+00', 0);
INSERT INTO messaging.outbox_start VALUES (true, 0, 1);
INSERT INTO messaging.outbox_subscription VALUES ('shop', 'history', 0, 'joined', 89, 2, 1799404411231142, '2027-01-08 10:34:45.040347+00', 89, '01a2f4dd-0085-77c6-9b1a-be028d02d400', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', 'history', 1, 'joined', 89, 2, 1799404411231142, '2027-01-08 10:34:45.040404+00', 89, '01a2f4dd-0085-77c6-9b1a-be028d02d400', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', 'history', 2, 'joined', 89, 2, 1799404411231142, '2027-01-08 10:34:45.040419+00', 89, '01a2f4dd-0085-77c6-9b1a-be028d02d400', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', 'history', 4, 'joined', 89, 2, 1799404411231142, '2027-01-08 10:34:45.040442+00', 89, '01a2f4dd-0085-77c6-9b1a-be028d02d400', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', 'history', 5, 'joined', 89, 2, 1799404411231142, '2027-01-08 10:34:45.040453+00', 89, '01a2f4dd-0085-77c6-9b1a-be028d02d400', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', 'history', 6, 'joined', 89, 2, 1799404411231142, '2027-01-08 10:34:45.040464+00', 89, '01a2f4dd-0085-77c6-9b1a-be028d02d400', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', 'history', 7, 'joined', 89, 2, 1799404411231142, '2027-01-08 10:34:45.040475+00', 89, '01a2f4dd-0085-77c6-9b1a-be028d02d400', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', 'history', 8, 'joined', 89, 2, 1799404411231142, '2027-01-08 10:34:45.040486+00', 89, '01a2f4dd-0085-77c6-9b1a-be028d02d400', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', 'history', 11, 'joined', 89, 2, 1799404411231142, '2027-01-08 10:34:45.040542+00', 89, '01a2f4dd-0085-77c6-9b1a-be028d02d400', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', 'history', 12, 'joined', 89, 2, 1799404411231142, '2027-01-08 10:34:45.040552+00', 89, '01a2f4dd-0085-77c6-9b1a-be028d02d400', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', 'history', 3, 'reading', 20, 2, 1799404411231142, '2027-01-08 10:34:49.643096+00', 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', 'history', 13, 'joined', 89, 2, 1799404411231142, '2027-01-08 10:34:45.04056+00', 89, '01a2f4dd-0085-77c6-9b1a-be028d02d400', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', 'history', 9, 'reading', 21, 2, 1799404411231142, '2027-01-08 10:34:49.645281+00', 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', 'history', 14, 'joined', 89, 2, 1799404411231142, '2027-01-08 10:34:45.040569+00', 89, '01a2f4dd-0085-77c6-9b1a-be028d02d400', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', 'history', 10, 'reading', 22, 2, 1799404411231142, '2027-01-08 10:34:49.64532+00', 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', 'history', 15, 'joined', 89, 2, 1799404411231142, '2027-01-08 10:34:45.040577+00', 89, '01a2f4dd-0085-77c6-9b1a-be028d02d400', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 0, 'reading', 302, 11, 1799404411231142, '2027-01-08 10:34:50.44551+00', 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 1, 'reading', 302, 11, 1799404411231142, '2027-01-08 10:34:50.445541+00', 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 2, 'reading', 302, 11, 1799404411231142, '2027-01-08 10:34:50.445551+00', 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 4, 'reading', 302, 11, 1799404411231142, '2027-01-08 10:34:50.445569+00', 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 5, 'reading', 302, 11, 1799404411231142, '2027-01-08 10:34:50.445577+00', 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 6, 'reading', 302, 11, 1799404411231142, '2027-01-08 10:34:50.445584+00', 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 7, 'reading', 302, 11, 1799404411231142, '2027-01-08 10:34:50.445592+00', 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 8, 'reading', 302, 11, 1799404411231142, '2027-01-08 10:34:50.445599+00', 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 11, 'reading', 302, 11, 1799404411231142, '2027-01-08 10:34:50.44562+00', 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 12, 'reading', 302, 11, 1799404411231142, '2027-01-08 10:34:50.445627+00', 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 3, 'reading', 95, 10, 1799404411231142, '2027-01-08 10:34:50.44556+00', 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', '{"epoch":10,"anchor":[302,302,"01a2f4dd-1333-7711-a42d-3bec94384f84"],"front":254,"behind":{"import":95,"index":95},"cohorts":[0,0]}');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 9, 'reading', 96, 10, 1799404411231142, '2027-01-08 10:34:50.445606+00', 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', '{"epoch":10,"anchor":[302,302,"01a2f4dd-1333-7711-a42d-3bec94384f84"],"front":302,"behind":{"import":96,"index":96},"cohorts":[0,0]}');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 10, 'reading', 97, 10, 1799404411231142, '2027-01-08 10:34:50.445613+00', 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', '{"epoch":10,"anchor":[302,302,"01a2f4dd-1333-7711-a42d-3bec94384f84"],"front":302,"behind":{"import":97,"index":97},"cohorts":[0,0]}');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 13, 'reading', 302, 11, 1799404411231142, '2027-01-08 10:34:50.445634+00', 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 14, 'reading', 302, 11, 1799404411231142, '2027-01-08 10:34:50.44564+00', 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 15, 'reading', 302, 11, 1799404411231142, '2027-01-08 10:34:50.445646+00', 302, '01a2f4dd-1333-7711-a42d-3bec94384f84', '');
INSERT INTO public.depot VALUES (1, 4);
INSERT INTO public.dock VALUES (1, 7, 5);
INSERT INTO public.dock VALUES (1, 2, 3);
INSERT INTO public.job VALUES ('done', '{"consumer":"task","event":"Task","id":"01a2f4dc-5c6a-74c8-84ec-c56da7d947ec","key":null,"process":"done"}', 1);
INSERT INTO public.job VALUES ('dead', '{"consumer":"task","event":"Task","id":"01a2f4dc-5c84-75f1-8392-d95bc3b8f4a8","key":null,"process":"dead"}', 1);
INSERT INTO public.job VALUES ('cancelled-dead', '{"consumer":"task","event":"Task","id":"01a2f4dc-5c97-731a-8917-4983e59ed45a","key":null,"process":"cancelled-dead"}', 1);
INSERT INTO public.job VALUES ('final', '{"consumer":"export","event":"Export","id":"01a2f4dc-5cb5-730c-b202-6ebb826ce085","key":null,"process":"final"}', 1);
INSERT INTO public.job VALUES ('paid', '{"consumer":"charge","event":"Charge","id":"01a2f4dc-5cd2-76bd-b6c2-48ac8da39b24","key":"paid","process":"paid"}', 1);
INSERT INTO public.job VALUES ('paused', '{"consumer":"report","event":"Report","id":"01a2f4dc-b143-76bc-bd3a-a471a0b04e59","key":null,"process":"paused"}', 1);
INSERT INTO public.job VALUES ('cancelled-paused', '{"consumer":"report","event":"Report","id":"01a2f4dc-b160-725b-aeb1-0a8b7e6893d2","key":null,"process":"cancelled-paused"}', 1);
INSERT INTO public.job VALUES ('running', '{"consumer":"export","event":"Export","id":"01a2f4dd-0031-7297-8c24-760462351c94","key":null,"process":"running"}', 1);
INSERT INTO public.job VALUES ('cancelled-running', '{"consumer":"export","event":"Export","id":"01a2f4dd-0049-74ac-88af-8d947882bb77","key":null,"process":"cancelled-running"}', 1);
INSERT INTO public.job VALUES ('retrying', '{"consumer":"export","event":"Export","id":"01a2f4dd-0085-77c6-9b1a-be028d02d400","key":null,"process":"retrying"}', 1);
INSERT INTO public.job VALUES ('text-1', '{"consumer":"sms.send","event":"Text","id":"01a2f4dd-113c-773b-8de2-fb0ccba47eb8","key":null,"process":"text-1"}', 1);
INSERT INTO public.job VALUES ('text-2', '{"consumer":"sms.send","event":"Text","id":"01a2f4dd-1327-7134-8237-fb70d0ab6691","key":null,"process":"text-2"}', 1);
INSERT INTO public.job VALUES ('text-3', '{"consumer":"sms.send","event":"Text","id":"01a2f4dd-1333-7711-a42d-3bec94384f84","key":null,"process":"text-3"}', 1);
INSERT INTO public.job VALUES ('killed', '{"consumer":"charge","event":"Charge","id":"01a2f4dd-1a8b-75b2-bfae-f273a290df5c","key":"killed","process":"killed"}', 1);
INSERT INTO public.job VALUES ('answered', '{"consumer":"charge","event":"Charge","id":"01a2f4dd-1a8f-7537-8f9f-0e53a8efc769","key":"answered","process":"answered"}', 1);
INSERT INTO public.job VALUES ('far', '{"consumer":"task","event":"Task","id":"01a2f4dd-1b6d-751c-8bda-9ab44c22d34f","key":null,"process":"far"}', 1);
INSERT INTO public.job VALUES ('cancelled-far', '{"consumer":"task","event":"Task","id":"01a2f4dd-1b84-7626-9835-5643851fff0c","key":null,"process":"cancelled-far"}', 1);
INSERT INTO public.job VALUES ('soon', '{"consumer":"task","event":"Task","id":"01a2f4dd-1bc1-7418-94d2-22ff8e62f134","key":null,"process":"soon"}', 1);
INSERT INTO public.job VALUES ('cancelled-soon', '{"consumer":"task","event":"Task","id":"01a2f4dd-1bc7-77f6-a918-5568310e79c8","key":null,"process":"cancelled-soon"}', 1);
INSERT INTO public.job VALUES ('unread', '{"consumer":"task","event":"Task","id":"01a2f4dd-1bfe-7574-aeab-44ad6d567e0a","key":null,"process":"unread"}', 1);
INSERT INTO public.job VALUES ('cancelled-unread', '{"consumer":"task","event":"Task","id":"01a2f4dd-1c03-75e0-bbf9-b6b32dbd0965","key":null,"process":"cancelled-unread"}', 1);
INSERT INTO public.sheet VALUES ('import a', '["1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "11", "12", "13", "14", "15", "16", "17", "18", "19", "20", "21", "22", "23"]', 24);
INSERT INTO public.sheet VALUES ('import b', '["1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "11", "12", "13", "14", "15", "16", "17", "18", "19", "20", "21", "22", "23"]', 24);
INSERT INTO public.sheet VALUES ('import c', '["1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "11", "12", "13", "14", "15", "16", "17", "18", "19", "20", "21", "22", "23"]', 24);
INSERT INTO public.sheet VALUES ('history b', '["1", "2", "3", "4", "5", "6", "7"]', 8);
INSERT INTO public.sheet VALUES ('depot', '["opened 1", "dock 7 gets 5", "dock 2 gets 1"]', 4);
INSERT INTO public.sheet VALUES ('history a', '["1", "2", "3", "4", "5", "6", "7"]', 8);
INSERT INTO public.sheet VALUES ('history c', '["1", "2", "3", "4", "5", "6", "7"]', 8);
INSERT INTO public.sheet VALUES ('index a', '["1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "11", "12", "13", "14", "15", "16", "17", "18", "19", "20", "21", "22", "23"]', 24);
INSERT INTO public.sheet VALUES ('index b', '["1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "11", "12", "13", "14", "15", "16", "17", "18", "19", "20", "21", "22", "23"]', 24);
INSERT INTO public.sheet VALUES ('index c', '["1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "11", "12", "13", "14", "15", "16", "17", "18", "19", "20", "21", "22", "23"]', 24);
INSERT INTO public.sheet VALUES ('requests', '["final bd7bca38-21db-8aa5-9443-b1afaa9215f8", "paid a3166db7-c98d-8fde-8423-09d0df33caaf", "garbled-answer c7791be7-4e29-8503-b796-fe2d879dae62", "silent c68338bb-41cb-86c7-9543-844d3b2da6dc", "retrying 67084803-c47f-8d3f-b7ff-b31803f0ab1f", "running 4fbd3c03-74ce-8c5a-b027-fa8c37f18d8e", "cancelled-running 64fce056-6f11-8adb-bbca-c91a90b65cc6", "text-1 5def14d4-4d8e-8906-be94-32b1287fc52a", "answered 35e5f4a6-efff-8a32-a960-327f8e7da5ca", "killed 2062583c-2990-84ad-b02e-2becadbfbb3e"]', 2);
INSERT INTO public.sheet VALUES ('ledger', '["1"]', 2);
INSERT INTO public.sheet VALUES ('effects', '["audit replayed", "reminder again-soon", "reminder again-far", "task done", "charge paid: old answer ü", "seen cancelled-dead", "task after final", "fee first", "receipt before-move", "retired before-move"]', 11);
SELECT pg_catalog.setval('messaging.inbox_call_id_seq', 12, true);
SELECT pg_catalog.setval('messaging.inbox_consumer_id_seq', 38, true);
SELECT pg_catalog.setval('messaging.mailer_inbox_call_id_seq', 1, false);
SELECT pg_catalog.setval('messaging.mailer_inbox_consumer_id_seq', 2, true);
SELECT pg_catalog.setval('messaging.mailer_outbox_journal_id_seq', 1, true);
SELECT pg_catalog.setval('messaging.mailer_outbox_message_id_seq', 4, true);
SELECT pg_catalog.setval('messaging.mailer_outbox_operator_note_id_seq', 2, true);
SELECT pg_catalog.setval('messaging.mailer_outbox_parked_attempt_id_seq', 5, true);
SELECT pg_catalog.setval('messaging.mailer_outbox_parked_message_id_seq', 5, true);
SELECT pg_catalog.setval('messaging.mailer_outbox_recurring_id_seq', 1, false);
SELECT pg_catalog.setval('messaging.mailer_outbox_scheduled_id_seq', 1, false);
SELECT pg_catalog.setval('messaging.outbox_journal_id_seq', 11, true);
SELECT pg_catalog.setval('messaging.outbox_message_id_seq', 307, true);
SELECT pg_catalog.setval('messaging.outbox_operator_note_id_seq', 3, true);
SELECT pg_catalog.setval('messaging.outbox_parked_attempt_id_seq', 26, true);
SELECT pg_catalog.setval('messaging.outbox_parked_message_id_seq', 22, true);
SELECT pg_catalog.setval('messaging.outbox_recurring_id_seq', 1, false);
SELECT pg_catalog.setval('messaging.outbox_scheduled_id_seq', 8, true);
ALTER TABLE ONLY messaging.inbox_attempt
    ADD CONSTRAINT inbox_attempt_pkey PRIMARY KEY (consumer, message_id);
ALTER TABLE ONLY messaging.inbox_call
    ADD CONSTRAINT inbox_call_message_id_name_key UNIQUE (message_id, name);
ALTER TABLE ONLY messaging.inbox_call
    ADD CONSTRAINT inbox_call_name_event_type_idempotency_key_key UNIQUE (name, event_type, idempotency_key);
ALTER TABLE ONLY messaging.inbox_call
    ADD CONSTRAINT inbox_call_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.inbox_cancellation
    ADD CONSTRAINT inbox_cancellation_pkey PRIMARY KEY (message_id, consumer);
ALTER TABLE ONLY messaging.inbox_consumer
    ADD CONSTRAINT inbox_consumer_pkey PRIMARY KEY (consumer, event_type, oldest_version, newest_version);
ALTER TABLE ONLY messaging.inbox_delay
    ADD CONSTRAINT inbox_delay_pkey PRIMARY KEY (minute, consumer, instance);
ALTER TABLE ONLY messaging.inbox_failure
    ADD CONSTRAINT inbox_failure_pkey PRIMARY KEY (parked_id);
ALTER TABLE ONLY messaging.inbox_group
    ADD CONSTRAINT inbox_group_pkey PRIMARY KEY (only_row);
ALTER TABLE ONLY messaging.inbox_handler
    ADD CONSTRAINT inbox_handler_pkey PRIMARY KEY (instance, place);
ALTER TABLE ONLY messaging.inbox_message
    ADD CONSTRAINT inbox_message_pkey PRIMARY KEY (consumer, idempotency_key);
ALTER TABLE ONLY messaging.inbox_partition
    ADD CONSTRAINT inbox_partition_pkey PRIMARY KEY (partition);
ALTER TABLE ONLY messaging.inbox_rate
    ADD CONSTRAINT inbox_rate_pkey PRIMARY KEY (name);
ALTER TABLE ONLY messaging.inbox_rate_turn
    ADD CONSTRAINT inbox_rate_turn_name_spacing_turn_at_key UNIQUE (name, spacing, turn_at);
ALTER TABLE ONLY messaging.inbox_rate_turn
    ADD CONSTRAINT inbox_rate_turn_pkey PRIMARY KEY (parked_id);
ALTER TABLE ONLY messaging.inbox_retention
    ADD CONSTRAINT inbox_retention_pkey PRIMARY KEY (only_row);
ALTER TABLE ONLY messaging.inbox_running
    ADD CONSTRAINT inbox_running_pkey PRIMARY KEY (instance, consumer, message_id);
ALTER TABLE ONLY messaging.inbox_saga
    ADD CONSTRAINT inbox_saga_pkey PRIMARY KEY (key);
ALTER TABLE ONLY messaging.inbox_sequence
    ADD CONSTRAINT inbox_sequence_pkey PRIMARY KEY (consumer, stream);
ALTER TABLE ONLY messaging.inbox_source
    ADD CONSTRAINT inbox_source_pkey PRIMARY KEY (service);
ALTER TABLE ONLY messaging.mailer_inbox_attempt
    ADD CONSTRAINT mailer_inbox_attempt_pkey PRIMARY KEY (consumer, message_id);
ALTER TABLE ONLY messaging.mailer_inbox_call
    ADD CONSTRAINT mailer_inbox_call_message_id_name_key UNIQUE (message_id, name);
ALTER TABLE ONLY messaging.mailer_inbox_call
    ADD CONSTRAINT mailer_inbox_call_name_event_type_idempotency_key_key UNIQUE (name, event_type, idempotency_key);
ALTER TABLE ONLY messaging.mailer_inbox_call
    ADD CONSTRAINT mailer_inbox_call_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.mailer_inbox_cancellation
    ADD CONSTRAINT mailer_inbox_cancellation_pkey PRIMARY KEY (message_id, consumer);
ALTER TABLE ONLY messaging.mailer_inbox_consumer
    ADD CONSTRAINT mailer_inbox_consumer_pkey PRIMARY KEY (consumer, event_type, oldest_version, newest_version);
ALTER TABLE ONLY messaging.mailer_inbox_delay
    ADD CONSTRAINT mailer_inbox_delay_pkey PRIMARY KEY (minute, consumer, instance);
ALTER TABLE ONLY messaging.mailer_inbox_failure
    ADD CONSTRAINT mailer_inbox_failure_pkey PRIMARY KEY (parked_id);
ALTER TABLE ONLY messaging.mailer_inbox_group
    ADD CONSTRAINT mailer_inbox_group_pkey PRIMARY KEY (only_row);
ALTER TABLE ONLY messaging.mailer_inbox_handler
    ADD CONSTRAINT mailer_inbox_handler_pkey PRIMARY KEY (instance, place);
ALTER TABLE ONLY messaging.mailer_inbox_message
    ADD CONSTRAINT mailer_inbox_message_pkey PRIMARY KEY (consumer, idempotency_key);
ALTER TABLE ONLY messaging.mailer_inbox_partition
    ADD CONSTRAINT mailer_inbox_partition_pkey PRIMARY KEY (partition);
ALTER TABLE ONLY messaging.mailer_inbox_rate
    ADD CONSTRAINT mailer_inbox_rate_pkey PRIMARY KEY (name);
ALTER TABLE ONLY messaging.mailer_inbox_rate_turn
    ADD CONSTRAINT mailer_inbox_rate_turn_name_spacing_turn_at_key UNIQUE (name, spacing, turn_at);
ALTER TABLE ONLY messaging.mailer_inbox_rate_turn
    ADD CONSTRAINT mailer_inbox_rate_turn_pkey PRIMARY KEY (parked_id);
ALTER TABLE ONLY messaging.mailer_inbox_retention
    ADD CONSTRAINT mailer_inbox_retention_pkey PRIMARY KEY (only_row);
ALTER TABLE ONLY messaging.mailer_inbox_running
    ADD CONSTRAINT mailer_inbox_running_pkey PRIMARY KEY (instance, consumer, message_id);
ALTER TABLE ONLY messaging.mailer_inbox_saga
    ADD CONSTRAINT mailer_inbox_saga_pkey PRIMARY KEY (key);
ALTER TABLE ONLY messaging.mailer_inbox_sequence
    ADD CONSTRAINT mailer_inbox_sequence_pkey PRIMARY KEY (consumer, stream);
ALTER TABLE ONLY messaging.mailer_inbox_source
    ADD CONSTRAINT mailer_inbox_source_pkey PRIMARY KEY (service);
ALTER TABLE ONLY messaging.mailer_outbox_broker
    ADD CONSTRAINT mailer_outbox_broker_pkey PRIMARY KEY (only_row);
ALTER TABLE ONLY messaging.mailer_outbox_discarded_archive
    ADD CONSTRAINT mailer_outbox_discarded_archive_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.mailer_outbox_incident
    ADD CONSTRAINT mailer_outbox_incident_pkey PRIMARY KEY (kind);
ALTER TABLE ONLY messaging.mailer_outbox_journal_archive
    ADD CONSTRAINT mailer_outbox_journal_archive_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.mailer_outbox_journal
    ADD CONSTRAINT mailer_outbox_journal_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.mailer_outbox_lease
    ADD CONSTRAINT mailer_outbox_lease_pkey PRIMARY KEY (owner);
ALTER TABLE ONLY messaging.mailer_outbox_message_archive
    ADD CONSTRAINT mailer_outbox_message_archive_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.mailer_outbox_message
    ADD CONSTRAINT mailer_outbox_message_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.mailer_outbox_migration
    ADD CONSTRAINT mailer_outbox_migration_pkey PRIMARY KEY (version);
ALTER TABLE ONLY messaging.mailer_outbox_operator_note_archive
    ADD CONSTRAINT mailer_outbox_operator_note_archive_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.mailer_outbox_operator_note
    ADD CONSTRAINT mailer_outbox_operator_note_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.mailer_outbox_parked_attempt
    ADD CONSTRAINT mailer_outbox_parked_attempt_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.mailer_outbox_parked_lane
    ADD CONSTRAINT mailer_outbox_parked_lane_pkey PRIMARY KEY (consumer, lane);
ALTER TABLE ONLY messaging.mailer_outbox_parked_message
    ADD CONSTRAINT mailer_outbox_parked_message_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.mailer_outbox_recurring
    ADD CONSTRAINT mailer_outbox_recurring_id_key UNIQUE (id);
ALTER TABLE ONLY messaging.mailer_outbox_recurring
    ADD CONSTRAINT mailer_outbox_recurring_pkey PRIMARY KEY (name);
ALTER TABLE ONLY messaging.mailer_outbox_request
    ADD CONSTRAINT mailer_outbox_request_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.mailer_outbox_retention
    ADD CONSTRAINT mailer_outbox_retention_pkey PRIMARY KEY (subject, consumer, age, at_least, archives);
ALTER TABLE ONLY messaging.mailer_outbox_routing
    ADD CONSTRAINT mailer_outbox_routing_pkey PRIMARY KEY (source);
ALTER TABLE ONLY messaging.mailer_outbox_scheduled
    ADD CONSTRAINT mailer_outbox_scheduled_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.mailer_outbox_shard
    ADD CONSTRAINT mailer_outbox_shard_pkey PRIMARY KEY (shard);
ALTER TABLE ONLY messaging.mailer_outbox_start
    ADD CONSTRAINT mailer_outbox_start_pkey PRIMARY KEY (only_row);
ALTER TABLE ONLY messaging.mailer_outbox_subscription
    ADD CONSTRAINT mailer_outbox_subscription_pkey PRIMARY KEY (consumer_group, consumer, partition);
ALTER TABLE ONLY messaging.mailer_outbox_tenancy
    ADD CONSTRAINT mailer_outbox_tenancy_pkey PRIMARY KEY (only_row);
ALTER TABLE ONLY messaging.outbox_broker
    ADD CONSTRAINT outbox_broker_pkey PRIMARY KEY (only_row);
ALTER TABLE ONLY messaging.outbox_discarded_archive
    ADD CONSTRAINT outbox_discarded_archive_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.outbox_incident
    ADD CONSTRAINT outbox_incident_pkey PRIMARY KEY (kind);
ALTER TABLE ONLY messaging.outbox_journal_archive
    ADD CONSTRAINT outbox_journal_archive_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.outbox_journal
    ADD CONSTRAINT outbox_journal_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.outbox_lease
    ADD CONSTRAINT outbox_lease_pkey PRIMARY KEY (owner);
ALTER TABLE ONLY messaging.outbox_message_archive
    ADD CONSTRAINT outbox_message_archive_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.outbox_message
    ADD CONSTRAINT outbox_message_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.outbox_migration
    ADD CONSTRAINT outbox_migration_pkey PRIMARY KEY (version);
ALTER TABLE ONLY messaging.outbox_operator_note_archive
    ADD CONSTRAINT outbox_operator_note_archive_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.outbox_operator_note
    ADD CONSTRAINT outbox_operator_note_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.outbox_parked_attempt
    ADD CONSTRAINT outbox_parked_attempt_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.outbox_parked_lane
    ADD CONSTRAINT outbox_parked_lane_pkey PRIMARY KEY (consumer, lane);
ALTER TABLE ONLY messaging.outbox_parked_message
    ADD CONSTRAINT outbox_parked_message_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.outbox_recurring
    ADD CONSTRAINT outbox_recurring_id_key UNIQUE (id);
ALTER TABLE ONLY messaging.outbox_recurring
    ADD CONSTRAINT outbox_recurring_pkey PRIMARY KEY (name);
ALTER TABLE ONLY messaging.outbox_request
    ADD CONSTRAINT outbox_request_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.outbox_retention
    ADD CONSTRAINT outbox_retention_pkey PRIMARY KEY (subject, consumer, age, at_least, archives);
ALTER TABLE ONLY messaging.outbox_routing
    ADD CONSTRAINT outbox_routing_pkey PRIMARY KEY (source);
ALTER TABLE ONLY messaging.outbox_scheduled
    ADD CONSTRAINT outbox_scheduled_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.outbox_shard
    ADD CONSTRAINT outbox_shard_pkey PRIMARY KEY (shard);
ALTER TABLE ONLY messaging.outbox_start
    ADD CONSTRAINT outbox_start_pkey PRIMARY KEY (only_row);
ALTER TABLE ONLY messaging.outbox_subscription
    ADD CONSTRAINT outbox_subscription_pkey PRIMARY KEY (consumer_group, consumer, partition);
ALTER TABLE ONLY messaging.outbox_tenancy
    ADD CONSTRAINT outbox_tenancy_pkey PRIMARY KEY (only_row);
ALTER TABLE ONLY public.depot
    ADD CONSTRAINT depot_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.dock
    ADD CONSTRAINT dock_pkey PRIMARY KEY (depot_id, number);
ALTER TABLE ONLY public.job
    ADD CONSTRAINT job_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.sheet
    ADD CONSTRAINT sheet_pkey PRIMARY KEY (id);
CREATE INDEX inbox_call_finished ON messaging.inbox_call USING btree (changed_at) WHERE (state <> ALL (ARRAY['running'::text, 'unknown'::text]));
CREATE INDEX inbox_call_unsettled ON messaging.inbox_call USING btree (id) WHERE (state = ANY (ARRAY['running'::text, 'unknown'::text]));
CREATE INDEX inbox_cancellation_until ON messaging.inbox_cancellation USING btree (keep_until);
CREATE INDEX inbox_message_id ON messaging.inbox_message USING btree (message_id);
CREATE INDEX inbox_message_processed_at ON messaging.inbox_message USING btree (processed_at);
CREATE INDEX inbox_saga_due ON messaging.inbox_saga USING btree (saga, due_at) WHERE (due_at IS NOT NULL);
CREATE INDEX inbox_saga_ended ON messaging.inbox_saga USING btree (COALESCE(ended_at, started_at)) WHERE (status <> 'running'::text);
CREATE INDEX inbox_saga_running ON messaging.inbox_saga USING btree (saga, overdue_at) WHERE (status = 'running'::text);
CREATE INDEX inbox_saga_status ON messaging.inbox_saga USING btree (status, key);
CREATE INDEX mailer_inbox_call_finished ON messaging.mailer_inbox_call USING btree (changed_at) WHERE (state <> ALL (ARRAY['running'::text, 'unknown'::text]));
CREATE INDEX mailer_inbox_call_unsettled ON messaging.mailer_inbox_call USING btree (id) WHERE (state = ANY (ARRAY['running'::text, 'unknown'::text]));
CREATE INDEX mailer_inbox_cancellation_until ON messaging.mailer_inbox_cancellation USING btree (keep_until);
CREATE INDEX mailer_inbox_message_id ON messaging.mailer_inbox_message USING btree (message_id);
CREATE INDEX mailer_inbox_message_processed_at ON messaging.mailer_inbox_message USING btree (processed_at);
CREATE INDEX mailer_inbox_saga_due ON messaging.mailer_inbox_saga USING btree (saga, due_at) WHERE (due_at IS NOT NULL);
CREATE INDEX mailer_inbox_saga_ended ON messaging.mailer_inbox_saga USING btree (COALESCE(ended_at, started_at)) WHERE (status <> 'running'::text);
CREATE INDEX mailer_inbox_saga_running ON messaging.mailer_inbox_saga USING btree (saga, overdue_at) WHERE (status = 'running'::text);
CREATE INDEX mailer_inbox_saga_status ON messaging.mailer_inbox_saga USING btree (status, key);
CREATE UNIQUE INDEX mailer_outbox_message_business_key ON messaging.mailer_outbox_message USING btree (event_type COLLATE "C", business_key) WHERE (business_key IS NOT NULL);
CREATE INDEX mailer_outbox_message_correlation ON messaging.mailer_outbox_message USING btree ("left"(correlation_id, 255) COLLATE "C") WHERE (correlation_id IS NOT NULL);
CREATE INDEX mailer_outbox_message_occurred ON messaging.mailer_outbox_message USING brin (occurred_at) WITH (autosummarize='on');
CREATE INDEX mailer_outbox_operator_note_message ON messaging.mailer_outbox_operator_note USING btree (message_id);
CREATE INDEX mailer_outbox_operator_note_run ON messaging.mailer_outbox_operator_note USING btree (run, id);
CREATE INDEX mailer_outbox_parked_attempt_of ON messaging.mailer_outbox_parked_attempt USING btree (parked_id, id);
CREATE INDEX mailer_outbox_parked_lane_cause ON messaging.mailer_outbox_parked_lane USING btree (cause_id, failed_id) WHERE ((attempts > 0) AND (failed_id > 0));
CREATE INDEX mailer_outbox_parked_lane_cause_count ON messaging.mailer_outbox_parked_lane USING btree (cause_id, consumer, waits_for, failed_id) WHERE (attempts > 0);
CREATE INDEX mailer_outbox_parked_lane_dead ON messaging.mailer_outbox_parked_lane USING btree (failed_id) WHERE ((failed_id IS NOT NULL) AND (waits_for = ANY (ARRAY['operator'::text, 'other_release'::text])));
CREATE INDEX mailer_outbox_parked_lane_due ON messaging.mailer_outbox_parked_lane USING btree (consumer, waits_for, next_attempt_at);
CREATE INDEX mailer_outbox_parked_lane_program ON messaging.mailer_outbox_parked_lane USING btree (consumer, event_type, schema_version, failed_release) WHERE (failed_release IS NOT NULL);
CREATE INDEX mailer_outbox_parked_lane_retrying ON messaging.mailer_outbox_parked_lane USING btree (failed_id) WHERE ((failed_id IS NOT NULL) AND (waits_for = 'retry'::text) AND (attempts > 0));
CREATE INDEX mailer_outbox_parked_message_aggregate ON messaging.mailer_outbox_parked_message USING btree (substr(aggregate_id, 1, 200) COLLATE "C", id);
CREATE INDEX mailer_outbox_parked_message_call ON messaging.mailer_outbox_parked_message USING btree (call_id) WHERE (call_id IS NOT NULL);
CREATE INDEX mailer_outbox_parked_message_consumer ON messaging.mailer_outbox_parked_message USING btree (substr(consumer, 1, 200), id);
CREATE INDEX mailer_outbox_parked_message_correlation ON messaging.mailer_outbox_parked_message USING btree (substr(correlation_id, 1, 200) COLLATE "C", id);
CREATE INDEX mailer_outbox_parked_message_discarded ON messaging.mailer_outbox_parked_message USING btree (discarded_at) WHERE (discarded_at IS NOT NULL);
CREATE INDEX mailer_outbox_parked_message_id ON messaging.mailer_outbox_parked_message USING btree (message_id);
CREATE INDEX mailer_outbox_parked_message_key ON messaging.mailer_outbox_parked_message USING btree (consumer, idempotency_key);
CREATE INDEX mailer_outbox_parked_message_lane ON messaging.mailer_outbox_parked_message USING btree (consumer, lane, id);
CREATE UNIQUE INDEX mailer_outbox_parked_message_log ON messaging.mailer_outbox_parked_message USING btree (log_id) WHERE (log_id IS NOT NULL);
CREATE UNIQUE INDEX mailer_outbox_parked_message_once ON messaging.mailer_outbox_parked_message USING btree (message_id, consumer) WHERE ((lane IS NOT NULL) AND (log_id IS NULL));
CREATE INDEX mailer_outbox_parked_message_type ON messaging.mailer_outbox_parked_message USING btree (substr(event_type, 1, 200) COLLATE "C", id);
CREATE INDEX mailer_outbox_recurring_due ON messaging.mailer_outbox_recurring USING btree (next_at) WHERE (problem IS NULL);
CREATE INDEX mailer_outbox_recurring_invalid ON messaging.mailer_outbox_recurring USING btree (name) WHERE (problem IS NOT NULL);
CREATE INDEX mailer_outbox_request_claimed_at ON messaging.mailer_outbox_request USING btree (claimed_at);
CREATE UNIQUE INDEX mailer_outbox_scheduled_business_key ON messaging.mailer_outbox_scheduled USING btree (event_type COLLATE "C", business_key) WHERE (business_key IS NOT NULL);
CREATE INDEX mailer_outbox_scheduled_correlation ON messaging.mailer_outbox_scheduled USING btree ("left"(correlation_id, 255) COLLATE "C") WHERE (correlation_id IS NOT NULL);
CREATE INDEX mailer_outbox_scheduled_due ON messaging.mailer_outbox_scheduled USING btree (due_at, id);
CREATE UNIQUE INDEX outbox_message_business_key ON messaging.outbox_message USING btree (event_type COLLATE "C", business_key) WHERE (business_key IS NOT NULL);
CREATE INDEX outbox_message_correlation ON messaging.outbox_message USING btree ("left"(correlation_id, 255) COLLATE "C") WHERE (correlation_id IS NOT NULL);
CREATE INDEX outbox_message_occurred ON messaging.outbox_message USING brin (occurred_at) WITH (autosummarize='on');
CREATE INDEX outbox_operator_note_message ON messaging.outbox_operator_note USING btree (message_id);
CREATE INDEX outbox_operator_note_run ON messaging.outbox_operator_note USING btree (run, id);
CREATE INDEX outbox_parked_attempt_of ON messaging.outbox_parked_attempt USING btree (parked_id, id);
CREATE INDEX outbox_parked_lane_cause ON messaging.outbox_parked_lane USING btree (cause_id, failed_id) WHERE ((attempts > 0) AND (failed_id > 0));
CREATE INDEX outbox_parked_lane_cause_count ON messaging.outbox_parked_lane USING btree (cause_id, consumer, waits_for, failed_id) WHERE (attempts > 0);
CREATE INDEX outbox_parked_lane_dead ON messaging.outbox_parked_lane USING btree (failed_id) WHERE ((failed_id IS NOT NULL) AND (waits_for = ANY (ARRAY['operator'::text, 'other_release'::text])));
CREATE INDEX outbox_parked_lane_due ON messaging.outbox_parked_lane USING btree (consumer, waits_for, next_attempt_at);
CREATE INDEX outbox_parked_lane_program ON messaging.outbox_parked_lane USING btree (consumer, event_type, schema_version, failed_release) WHERE (failed_release IS NOT NULL);
CREATE INDEX outbox_parked_lane_retrying ON messaging.outbox_parked_lane USING btree (failed_id) WHERE ((failed_id IS NOT NULL) AND (waits_for = 'retry'::text) AND (attempts > 0));
CREATE INDEX outbox_parked_message_aggregate ON messaging.outbox_parked_message USING btree (substr(aggregate_id, 1, 200) COLLATE "C", id);
CREATE INDEX outbox_parked_message_call ON messaging.outbox_parked_message USING btree (call_id) WHERE (call_id IS NOT NULL);
CREATE INDEX outbox_parked_message_consumer ON messaging.outbox_parked_message USING btree (substr(consumer, 1, 200), id);
CREATE INDEX outbox_parked_message_correlation ON messaging.outbox_parked_message USING btree (substr(correlation_id, 1, 200) COLLATE "C", id);
CREATE INDEX outbox_parked_message_discarded ON messaging.outbox_parked_message USING btree (discarded_at) WHERE (discarded_at IS NOT NULL);
CREATE INDEX outbox_parked_message_id ON messaging.outbox_parked_message USING btree (message_id);
CREATE INDEX outbox_parked_message_key ON messaging.outbox_parked_message USING btree (consumer, idempotency_key);
CREATE INDEX outbox_parked_message_lane ON messaging.outbox_parked_message USING btree (consumer, lane, id);
CREATE UNIQUE INDEX outbox_parked_message_log ON messaging.outbox_parked_message USING btree (log_id) WHERE (log_id IS NOT NULL);
CREATE UNIQUE INDEX outbox_parked_message_once ON messaging.outbox_parked_message USING btree (message_id, consumer) WHERE ((lane IS NOT NULL) AND (log_id IS NULL));
CREATE INDEX outbox_parked_message_type ON messaging.outbox_parked_message USING btree (substr(event_type, 1, 200) COLLATE "C", id);
CREATE INDEX outbox_recurring_due ON messaging.outbox_recurring USING btree (next_at) WHERE (problem IS NULL);
CREATE INDEX outbox_recurring_invalid ON messaging.outbox_recurring USING btree (name) WHERE (problem IS NOT NULL);
CREATE INDEX outbox_request_claimed_at ON messaging.outbox_request USING btree (claimed_at);
CREATE UNIQUE INDEX outbox_scheduled_business_key ON messaging.outbox_scheduled USING btree (event_type COLLATE "C", business_key) WHERE (business_key IS NOT NULL);
CREATE INDEX outbox_scheduled_correlation ON messaging.outbox_scheduled USING btree ("left"(correlation_id, 255) COLLATE "C") WHERE (correlation_id IS NOT NULL);
CREATE INDEX outbox_scheduled_due ON messaging.outbox_scheduled USING btree (due_at, id);
ALTER TABLE ONLY messaging.inbox_partition
    ADD CONSTRAINT inbox_partition_owner_fkey FOREIGN KEY (owner) REFERENCES messaging.outbox_lease(owner) ON DELETE SET NULL;
ALTER TABLE ONLY messaging.mailer_inbox_partition
    ADD CONSTRAINT mailer_inbox_partition_owner_fkey FOREIGN KEY (owner) REFERENCES messaging.mailer_outbox_lease(owner) ON DELETE SET NULL;
ALTER TABLE ONLY messaging.mailer_outbox_parked_attempt
    ADD CONSTRAINT mailer_outbox_parked_attempt_parked_id_fkey FOREIGN KEY (parked_id) REFERENCES messaging.mailer_outbox_parked_message(id) ON DELETE CASCADE;
ALTER TABLE ONLY messaging.mailer_outbox_parked_message
    ADD CONSTRAINT mailer_outbox_parked_message_consumer_lane_fkey FOREIGN KEY (consumer, lane) REFERENCES messaging.mailer_outbox_parked_lane(consumer, lane);
ALTER TABLE ONLY messaging.mailer_outbox_shard
    ADD CONSTRAINT mailer_outbox_shard_owner_fkey FOREIGN KEY (owner) REFERENCES messaging.mailer_outbox_lease(owner) ON DELETE SET NULL;
ALTER TABLE ONLY messaging.outbox_parked_attempt
    ADD CONSTRAINT outbox_parked_attempt_parked_id_fkey FOREIGN KEY (parked_id) REFERENCES messaging.outbox_parked_message(id) ON DELETE CASCADE;
ALTER TABLE ONLY messaging.outbox_parked_message
    ADD CONSTRAINT outbox_parked_message_consumer_lane_fkey FOREIGN KEY (consumer, lane) REFERENCES messaging.outbox_parked_lane(consumer, lane);
ALTER TABLE ONLY messaging.outbox_shard
    ADD CONSTRAINT outbox_shard_owner_fkey FOREIGN KEY (owner) REFERENCES messaging.outbox_lease(owner) ON DELETE SET NULL;
ALTER TABLE ONLY public.dock
    ADD CONSTRAINT dock_depot_id_fkey FOREIGN KEY (depot_id) REFERENCES public.depot(id);
