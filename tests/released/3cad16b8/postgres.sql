-- A PostgreSQL database that "v6_program write" filled on main 3cad16b8. "v6_program read" must pass on a copy of it.
-- Restore into an empty database: psql -f this file. It is plain SQL from pg_dump 15, without comments and psql commands.
-- The tables of the runtime are in the schema `messaging`.
-- It holds what a process left when it died: 210 events of 3 aggregates, in whose middle two consumers have positions of their
-- own, and a handled and a discarded message that have passed them; 2 final failures (refused, and unknown); a dead letter with
-- its failure event, and one whose call may be repeated; a claimed and an answered call, whose messages were never parked;
-- a running job with a short claim; 3 messages of a rate limit that Retry-After holds back; the leases and the retention.
-- STORED in program.rs has the exact list.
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
CREATE TABLE public.sheet (
    id text NOT NULL,
    entries jsonb NOT NULL,
    version bigint NOT NULL
);
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (3, 'bank.charge', 'charge', 'paid', '01a2e0db-8422-731d-bf7c-f844cd8addb8', 'Charge', '44214344-a34e-8d73-bde0-e8116648cebf', 'answered', 1, '2027-01-04 13:20:12.718212+00', NULL, '"old answer ü"', NULL, '2027-01-04 13:20:12.754315+00');
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (5, 'mail.send', 'mail', 'bounced', '01a2e0db-8451-7653-9fda-c78a0df18934', 'Mail', '83ad13d0-b2c5-8066-8a43-3b08bf7e9ead', 'not_sent', 1, NULL, NULL, NULL, 'the request was rejected: no such account', '2027-01-04 13:20:12.800562+00');
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (6, 'ping', 'ping', '01a2e0db-8444-714b-96c6-5b50b804f42f', '01a2e0db-8444-714b-96c6-5b50b804f42f', 'Ping', 'e34b6a78-3177-88c6-ab7c-cee2e343b876', 'unknown', 1, '2027-01-04 13:20:12.718252+00', NULL, NULL, 'the result of the request is unknown: no response', '2027-01-04 13:20:12.816515+00');
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (2, 'bank.charge', 'charge', 'declined', '01a2e0db-842a-7232-b940-8cdfa4d50b02', 'Charge', '5ae88445-d7de-8696-bc64-0e962eae9e5a', 'not_sent', 1, NULL, NULL, NULL, 'the request was rejected: no such account', '2027-01-04 13:20:12.82045+00');
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (7, 'mail.send', 'mail', 'behind', '01a2e0db-8456-777c-a053-f2168ee440c7', 'Mail', '52392dac-7f0c-8c8c-ae3f-91e0049d3e8e', 'answered', 1, '2027-01-04 13:20:13.270061+00', NULL, '"old answer ü"', NULL, '2027-01-04 13:20:13.298277+00');
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (8, 'sms.send', 'sms.send', '01a2e0db-9c81-71b2-87e6-069d82c0f313', '01a2e0db-9c81-71b2-87e6-069d82c0f313', 'Text', 'a7bcd1da-42e7-8855-8730-f8fe1d9ef249', 'not_sent', 1, NULL, NULL, NULL, 'the request was not sent or not accepted: busy', '2027-01-04 13:20:18.706269+00');
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (9, 'sms.send', 'sms.send', '01a2e0db-a300-73f2-a66e-55a18fbda920', '01a2e0db-a300-73f2-a66e-55a18fbda920', 'Text', '1cfe91f2-b6b3-8f38-b8ef-e30848d814fa', 'not_sent', 0, NULL, NULL, NULL, NULL, '2027-01-04 13:20:20.367015+00');
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (10, 'sms.send', 'sms.send', '01a2e0db-a2fe-7606-a7ad-3d59c514257d', '01a2e0db-a2fe-7606-a7ad-3d59c514257d', 'Text', '90ea4d43-e6ca-87ef-b328-f4ddb637d4ca', 'not_sent', 0, NULL, NULL, NULL, NULL, '2027-01-04 13:20:20.439962+00');
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (4, 'export', 'export', '01a2e0db-8407-773b-83a6-32b051534cd4', '01a2e0db-8407-773b-83a6-32b051534cd4', 'Export', '5b9890f0-c046-83df-b2c9-fb9cb8d2d88a', 'running', 1, '2027-01-04 13:20:12.71823+00', '2027-01-04 13:20:55.173381+00', NULL, NULL, '2027-01-04 13:20:12.718231+00');
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (12, 'bank.charge', 'charge', 'killed', '01a2e0db-d83e-7078-a2ab-5df42d279ffe', 'Charge', '2344b3e3-4bb5-8f44-8efc-436c6a9c310b', 'running', 1, '2027-01-04 13:20:33.97203+00', '2027-01-04 13:21:13.97203+00', NULL, NULL, '2027-01-04 13:20:33.972052+00');
INSERT INTO messaging.inbox_call OVERRIDING SYSTEM VALUE VALUES (11, 'bank.charge', 'charge', 'answered', '01a2e0db-d843-7469-a351-c068a9d51130', 'Charge', '9f20dee0-d15f-8362-a196-dbc09c0f9639', 'answered', 1, '2027-01-04 13:20:33.945977+00', NULL, '"old answer ü"', NULL, '2027-01-04 13:20:33.995064+00');
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (1, 'charge', 'Charge', 1, 1, '2027-01-04 13:20:12.207355+00', '2027-01-04 13:20:12.207646+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (2, 'export', 'Export', 1, 1, '2027-01-04 13:20:12.207355+00', '2027-01-04 13:20:12.207742+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (3, 'import', 'Row', 1, 1, '2027-01-04 13:20:12.207355+00', '2027-01-04 13:20:12.207749+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (4, 'index', 'Row', 1, 1, '2027-01-04 13:20:12.207355+00', '2027-01-04 13:20:12.207754+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (5, 'mail', 'Mail', 1, 1, '2027-01-04 13:20:12.207355+00', '2027-01-04 13:20:12.207758+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (6, 'note', 'Noted', 1, 1, '2027-01-04 13:20:12.207355+00', '2027-01-04 13:20:12.207762+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (7, 'ping', 'Ping', 1, 1, '2027-01-04 13:20:12.207355+00', '2027-01-04 13:20:12.207766+00', NULL);
INSERT INTO messaging.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (8, 'sms.send', 'Text', 1, 1, '2027-01-04 13:20:12.207355+00', '2027-01-04 13:20:12.20777+00', NULL);
INSERT INTO messaging.inbox_delay VALUES (29984480, 'note', '01a2e0db-84ba-77c5-9258-05f1d28cf5e3', '2027-01-04 13:20:29.114831+00', 0, 3105);
INSERT INTO messaging.inbox_delay VALUES (29984480, 'import', '01a2e0db-84ba-77c5-9258-05f1d28cf5e3', '2027-01-04 13:20:33.234272+00', 11066, 11066);
INSERT INTO messaging.inbox_delay VALUES (29984480, 'index', '01a2e0db-84ba-77c5-9258-05f1d28cf5e3', '2027-01-04 13:20:33.234272+00', 11004, 11004);
INSERT INTO messaging.inbox_failure VALUES (2, 'Noted', true, false);
INSERT INTO messaging.inbox_failure VALUES (4, NULL, false, true);
INSERT INTO messaging.inbox_failure VALUES (3, 'Noted', false, false);
INSERT INTO messaging.inbox_failure VALUES (1, 'Noted', true, true);
INSERT INTO messaging.inbox_group VALUES (true, 'shop', '2027-01-04 13:20:12.207406+00', 1);
INSERT INTO messaging.inbox_message VALUES ('charge', 'paid', '01a2e0db-8422-731d-bf7c-f844cd8addb8', 'Charge', '2027-01-04 13:20:12.772011+00');
INSERT INTO messaging.inbox_message VALUES ('mail', 'bounced', '01a2e0db-8451-7653-9fda-c78a0df18934', 'Mail', '2027-01-04 13:20:12.821802+00');
INSERT INTO messaging.inbox_message VALUES ('note', '01a2e0db-8623-75d6-9d12-d378ef1493e8', '01a2e0db-8623-75d6-9d12-d378ef1493e8', 'Noted', '2027-01-04 13:20:12.971828+00');
INSERT INTO messaging.inbox_message VALUES ('note', '01a2e0db-8646-753d-b60a-2fe1fae8e235', '01a2e0db-8646-753d-b60a-2fe1fae8e235', 'Noted', '2027-01-04 13:20:13.025725+00');
INSERT INTO messaging.inbox_message VALUES ('mail', 'silent', '01a2e0db-845e-70d9-a2b4-481a5c829c3f', 'Mail', '2027-01-04 13:20:13.041854+00');
INSERT INTO messaging.inbox_message VALUES ('note', '01a2e0db-86f6-7274-85e6-564ebee64d5f', '01a2e0db-86f6-7274-85e6-564ebee64d5f', 'Noted', '2027-01-04 13:20:13.143464+00');
INSERT INTO messaging.inbox_message VALUES ('mail', 'behind', '01a2e0db-8456-777c-a053-f2168ee440c7', 'Mail', '2027-01-04 13:20:13.324671+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-a9d2-73d8-81ea-02d88305630c', '01a2e0db-a9d2-73d8-81ea-02d88305630c', 'Row', '2027-01-04 13:20:23.839439+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-a9d8-70fc-b236-7bbfe17425b3', '01a2e0db-a9d8-70fc-b236-7bbfe17425b3', 'Row', '2027-01-04 13:20:23.867734+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-a9dc-7762-bcf9-06e2cb736c4b', '01a2e0db-a9dc-7762-bcf9-06e2cb736c4b', 'Row', '2027-01-04 13:20:23.87858+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-a9d2-73d8-81ea-02d88305630c', '01a2e0db-a9d2-73d8-81ea-02d88305630c', 'Row', '2027-01-04 13:20:24.685221+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-a9d8-70fc-b236-7bbfe17425b3', '01a2e0db-a9d8-70fc-b236-7bbfe17425b3', 'Row', '2027-01-04 13:20:25.167838+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-a9dc-7762-bcf9-06e2cb736c4b', '01a2e0db-a9dc-7762-bcf9-06e2cb736c4b', 'Row', '2027-01-04 13:20:25.309064+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-a9f2-73f6-aac8-a2df2ff170ae', '01a2e0db-a9f2-73f6-aac8-a2df2ff170ae', 'Row', '2027-01-04 13:20:25.435093+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa00-702f-b618-b21d418eb109', '01a2e0db-aa00-702f-b618-b21d418eb109', 'Row', '2027-01-04 13:20:25.502547+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-a9e6-76d4-9147-7d4163d24117', '01a2e0db-a9e6-76d4-9147-7d4163d24117', 'Row', '2027-01-04 13:20:25.504254+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-a9f2-73f6-aac8-a2df2ff170ae', '01a2e0db-a9f2-73f6-aac8-a2df2ff170ae', 'Row', '2027-01-04 13:20:25.678137+00');
INSERT INTO messaging.inbox_message VALUES ('note', '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 'Noted', '2027-01-04 13:20:26.597223+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-a9e6-76d4-9147-7d4163d24117', '01a2e0db-a9e6-76d4-9147-7d4163d24117', 'Row', '2027-01-04 13:20:26.656165+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa26-72d4-abe7-c776539c8520', '01a2e0db-aa26-72d4-abe7-c776539c8520', 'Row', '2027-01-04 13:20:26.860953+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa16-75e8-89b1-99aff7ea7050', '01a2e0db-aa16-75e8-89b1-99aff7ea7050', 'Row', '2027-01-04 13:20:26.884304+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa16-75e8-89b1-99aff7ea7050', '01a2e0db-aa16-75e8-89b1-99aff7ea7050', 'Row', '2027-01-04 13:20:26.931367+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa00-702f-b618-b21d418eb109', '01a2e0db-aa00-702f-b618-b21d418eb109', 'Row', '2027-01-04 13:20:27.107725+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa0f-70e5-8cbf-fe461c9e43f3', '01a2e0db-aa0f-70e5-8cbf-fe461c9e43f3', 'Row', '2027-01-04 13:20:27.110057+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa0f-70e5-8cbf-fe461c9e43f3', '01a2e0db-aa0f-70e5-8cbf-fe461c9e43f3', 'Row', '2027-01-04 13:20:27.414558+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa5d-74e3-97aa-a4b7546a0690', '01a2e0db-aa5d-74e3-97aa-a4b7546a0690', 'Row', '2027-01-04 13:20:27.697145+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa68-74fd-85f1-5e3b091e1c06', '01a2e0db-aa68-74fd-85f1-5e3b091e1c06', 'Row', '2027-01-04 13:20:27.703654+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa26-72d4-abe7-c776539c8520', '01a2e0db-aa26-72d4-abe7-c776539c8520', 'Row', '2027-01-04 13:20:27.966739+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa5d-74e3-97aa-a4b7546a0690', '01a2e0db-aa5d-74e3-97aa-a4b7546a0690', 'Row', '2027-01-04 13:20:28.116872+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa49-7264-bff8-0e73606e56b0', '01a2e0db-aa49-7264-bff8-0e73606e56b0', 'Row', '2027-01-04 13:20:28.267645+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa49-7264-bff8-0e73606e56b0', '01a2e0db-aa49-7264-bff8-0e73606e56b0', 'Row', '2027-01-04 13:20:28.379345+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa6f-703e-be9f-0cc0af34a612', '01a2e0db-aa6f-703e-be9f-0cc0af34a612', 'Row', '2027-01-04 13:20:28.548006+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa75-76ad-a85a-914b0978907e', '01a2e0db-aa75-76ad-a85a-914b0978907e', 'Row', '2027-01-04 13:20:28.645529+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa68-74fd-85f1-5e3b091e1c06', '01a2e0db-aa68-74fd-85f1-5e3b091e1c06', 'Row', '2027-01-04 13:20:28.764913+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa6d-7442-a121-5eadfe00a56b', '01a2e0db-aa6d-7442-a121-5eadfe00a56b', 'Row', '2027-01-04 13:20:29.051361+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa6f-703e-be9f-0cc0af34a612', '01a2e0db-aa6f-703e-be9f-0cc0af34a612', 'Row', '2027-01-04 13:20:29.117549+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa76-71d4-8a34-aee214077436', '01a2e0db-aa76-71d4-8a34-aee214077436', 'Row', '2027-01-04 13:20:29.125877+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa6d-7442-a121-5eadfe00a56b', '01a2e0db-aa6d-7442-a121-5eadfe00a56b', 'Row', '2027-01-04 13:20:29.228609+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa75-76ad-a85a-914b0978907e', '01a2e0db-aa75-76ad-a85a-914b0978907e', 'Row', '2027-01-04 13:20:29.435075+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa77-70d3-a698-afd2bc0e664f', '01a2e0db-aa77-70d3-a698-afd2bc0e664f', 'Row', '2027-01-04 13:20:29.489698+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa76-71d4-8a34-aee19560c4f9', '01a2e0db-aa76-71d4-8a34-aee19560c4f9', 'Row', '2027-01-04 13:20:29.558325+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa81-7058-8215-e5b6eaa361da', '01a2e0db-aa81-7058-8215-e5b6eaa361da', 'Row', '2027-01-04 13:20:29.85843+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa76-71d4-8a34-aee214077436', '01a2e0db-aa76-71d4-8a34-aee214077436', 'Row', '2027-01-04 13:20:29.884335+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa77-70d3-a698-afd2bc0e664f', '01a2e0db-aa77-70d3-a698-afd2bc0e664f', 'Row', '2027-01-04 13:20:30.002306+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa76-71d4-8a34-aee19560c4f9', '01a2e0db-aa76-71d4-8a34-aee19560c4f9', 'Row', '2027-01-04 13:20:30.009332+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa78-7313-95aa-dc09e7c37a92', '01a2e0db-aa78-7313-95aa-dc09e7c37a92', 'Row', '2027-01-04 13:20:30.304739+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa84-73e0-8f97-186d6b2746b3', '01a2e0db-aa84-73e0-8f97-186d6b2746b3', 'Row', '2027-01-04 13:20:30.321263+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa89-774b-9a08-9cd43e1e2261', '01a2e0db-aa89-774b-9a08-9cd43e1e2261', 'Row', '2027-01-04 13:20:30.442503+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa84-73e0-8f97-186d6b2746b3', '01a2e0db-aa84-73e0-8f97-186d6b2746b3', 'Row', '2027-01-04 13:20:30.608284+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa81-7058-8215-e5b6eaa361da', '01a2e0db-aa81-7058-8215-e5b6eaa361da', 'Row', '2027-01-04 13:20:30.725124+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa89-774b-9a08-9cd3839fbdd2', '01a2e0db-aa89-774b-9a08-9cd3839fbdd2', 'Row', '2027-01-04 13:20:30.776737+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa78-7313-95aa-dc09e7c37a92', '01a2e0db-aa78-7313-95aa-dc09e7c37a92', 'Row', '2027-01-04 13:20:30.864005+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa90-76d7-9df6-5c3c90faed1a', '01a2e0db-aa90-76d7-9df6-5c3c90faed1a', 'Row', '2027-01-04 13:20:31.045424+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa8b-77ff-b7db-a2e80a093e77', '01a2e0db-aa8b-77ff-b7db-a2e80a093e77', 'Row', '2027-01-04 13:20:31.07636+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa8b-77ff-b7db-a2e80a093e77', '01a2e0db-aa8b-77ff-b7db-a2e80a093e77', 'Row', '2027-01-04 13:20:31.232339+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa8c-756d-99c1-3be4d311279e', '01a2e0db-aa8c-756d-99c1-3be4d311279e', 'Row', '2027-01-04 13:20:31.470573+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa89-774b-9a08-9cd43e1e2261', '01a2e0db-aa89-774b-9a08-9cd43e1e2261', 'Row', '2027-01-04 13:20:31.480917+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa9c-70ef-9ad4-5fed33db9ca2', '01a2e0db-aa9c-70ef-9ad4-5fed33db9ca2', 'Row', '2027-01-04 13:20:31.50592+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa93-7786-a75b-6a1acadd85c3', '01a2e0db-aa93-7786-a75b-6a1acadd85c3', 'Row', '2027-01-04 13:20:31.610247+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa89-774b-9a08-9cd3839fbdd2', '01a2e0db-aa89-774b-9a08-9cd3839fbdd2', 'Row', '2027-01-04 13:20:31.911032+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aa93-7786-a75b-6a1b58eb4248', '01a2e0db-aa93-7786-a75b-6a1b58eb4248', 'Row', '2027-01-04 13:20:31.91586+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aab1-72ab-a9c5-4313e1f5452c', '01a2e0db-aab1-72ab-a9c5-4313e1f5452c', 'Row', '2027-01-04 13:20:31.962708+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa93-7786-a75b-6a1acadd85c3', '01a2e0db-aa93-7786-a75b-6a1acadd85c3', 'Row', '2027-01-04 13:20:32.030028+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aaa7-751e-bd42-91add6faf249', '01a2e0db-aaa7-751e-bd42-91add6faf249', 'Row', '2027-01-04 13:20:32.207699+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa90-76d7-9df6-5c3c90faed1a', '01a2e0db-aa90-76d7-9df6-5c3c90faed1a', 'Row', '2027-01-04 13:20:32.333735+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aaab-736a-9064-3eeb146e107f', '01a2e0db-aaab-736a-9064-3eeb146e107f', 'Row', '2027-01-04 13:20:32.394511+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aad1-7397-b72e-9564bf760791', '01a2e0db-aad1-7397-b72e-9564bf760791', 'Row', '2027-01-04 13:20:32.621501+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aac4-70a1-9ce7-6e08c545f4bb', '01a2e0db-aac4-70a1-9ce7-6e08c545f4bb', 'Row', '2027-01-04 13:20:32.635857+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa8c-756d-99c1-3be4d311279e', '01a2e0db-aa8c-756d-99c1-3be4d311279e', 'Row', '2027-01-04 13:20:32.82822+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aaa7-751e-bd42-91add6faf249', '01a2e0db-aaa7-751e-bd42-91add6faf249', 'Row', '2027-01-04 13:20:32.86471+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aaca-7027-bf13-3f4bbfe4700f', '01a2e0db-aaca-7027-bf13-3f4bbfe4700f', 'Row', '2027-01-04 13:20:33.073196+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aadc-7519-9565-874e44c5cdc7', '01a2e0db-aadc-7519-9565-874e44c5cdc7', 'Row', '2027-01-04 13:20:33.081331+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aad3-74b7-96e3-1d2d894e7e56', '01a2e0db-aad3-74b7-96e3-1d2d894e7e56', 'Row', '2027-01-04 13:20:33.105059+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa9c-70ef-9ad4-5fed33db9ca2', '01a2e0db-aa9c-70ef-9ad4-5fed33db9ca2', 'Row', '2027-01-04 13:20:33.513421+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aad9-7584-98f2-ef89b71ebb2b', '01a2e0db-aad9-7584-98f2-ef89b71ebb2b', 'Row', '2027-01-04 13:20:33.513559+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aae8-7454-95b7-c1cf3e2e2288', '01a2e0db-aae8-7454-95b7-c1cf3e2e2288', 'Row', '2027-01-04 13:20:33.520866+00');
INSERT INTO messaging.inbox_message VALUES ('index', '01a2e0db-aae2-7422-8f64-71c732c67911', '01a2e0db-aae2-7422-8f64-71c732c67911', 'Row', '2027-01-04 13:20:33.542674+00');
INSERT INTO messaging.inbox_message VALUES ('import', '01a2e0db-aa93-7786-a75b-6a1b58eb4248', '01a2e0db-aa93-7786-a75b-6a1b58eb4248', 'Row', '2027-01-04 13:20:33.592995+00');
INSERT INTO messaging.inbox_partition VALUES (0, '01a2e0db-84ba-77c5-9258-05f1d28cf5e3');
INSERT INTO messaging.inbox_partition VALUES (1, '01a2e0db-84ba-77c5-9258-05f1d28cf5e3');
INSERT INTO messaging.inbox_partition VALUES (2, '01a2e0db-84ba-77c5-9258-05f1d28cf5e3');
INSERT INTO messaging.inbox_partition VALUES (3, '01a2e0db-84ba-77c5-9258-05f1d28cf5e3');
INSERT INTO messaging.inbox_partition VALUES (4, '01a2e0db-84ba-77c5-9258-05f1d28cf5e3');
INSERT INTO messaging.inbox_partition VALUES (5, '01a2e0db-84ba-77c5-9258-05f1d28cf5e3');
INSERT INTO messaging.inbox_partition VALUES (6, '01a2e0db-84ba-77c5-9258-05f1d28cf5e3');
INSERT INTO messaging.inbox_partition VALUES (7, '01a2e0db-84ba-77c5-9258-05f1d28cf5e3');
INSERT INTO messaging.inbox_partition VALUES (8, '01a2e0db-84ba-77c5-9258-05f1d28cf5e3');
INSERT INTO messaging.inbox_partition VALUES (9, '01a2e0db-84ba-77c5-9258-05f1d28cf5e3');
INSERT INTO messaging.inbox_partition VALUES (10, '01a2e0db-84ba-77c5-9258-05f1d28cf5e3');
INSERT INTO messaging.inbox_partition VALUES (11, '01a2e0db-84ba-77c5-9258-05f1d28cf5e3');
INSERT INTO messaging.inbox_partition VALUES (12, '01a2e0db-84ba-77c5-9258-05f1d28cf5e3');
INSERT INTO messaging.inbox_partition VALUES (13, '01a2e0db-84ba-77c5-9258-05f1d28cf5e3');
INSERT INTO messaging.inbox_partition VALUES (14, '01a2e0db-84ba-77c5-9258-05f1d28cf5e3');
INSERT INTO messaging.inbox_partition VALUES (15, '01a2e0db-84ba-77c5-9258-05f1d28cf5e3');
INSERT INTO messaging.inbox_rate VALUES ('sms.send', 1799068908686641);
INSERT INTO messaging.inbox_rate_turn VALUES (8, 'sms.send', 0, 'sms.send', 1000000, 1799068909936641);
INSERT INTO messaging.inbox_rate_turn VALUES (9, 'sms.send', 0, 'sms.send', 1000000, 1799068910936641);
INSERT INTO messaging.inbox_running VALUES ('01a2e0db-84ba-77c5-9258-05f1d28cf5e3', 'export', '01a2e0db-8407-773b-83a6-32b051534cd4', 'Export', 'export', true, NULL, '2027-01-04 13:20:12.734359+00');
INSERT INTO messaging.outbox_broker VALUES (true, 'database');
INSERT INTO messaging.outbox_incident VALUES ('address', NULL, '', 0, '("127.0.0.1", None, 32500)/shop');
INSERT INTO messaging.outbox_incident VALUES ('lost_commits', NULL, '', 0, '41010 00000001');
INSERT INTO messaging.outbox_journal OVERRIDING SYSTEM VALUE VALUES (1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 1, 7, 7, '2027-01-04 13:20:12.627254+00');
INSERT INTO messaging.outbox_journal OVERRIDING SYSTEM VALUE VALUES (2, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 8, 8, 1, '2027-01-04 13:20:12.957293+00');
INSERT INTO messaging.outbox_journal OVERRIDING SYSTEM VALUE VALUES (3, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 9, 10, 2, '2027-01-04 13:20:18.192064+00');
INSERT INTO messaging.outbox_journal OVERRIDING SYSTEM VALUE VALUES (4, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 11, 13, 3, '2027-01-04 13:20:23.207425+00');
INSERT INTO messaging.outbox_journal OVERRIDING SYSTEM VALUE VALUES (5, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 14, 225, 212, '2027-01-04 13:20:28.3142+00');
INSERT INTO messaging.outbox_lease VALUES ('01a2e0db-84ba-77c5-9258-05f1d28cf5e3', 'consumer', '2027-01-04 13:20:12.496473+00', '2027-01-04 13:20:47.607421+00', '2026-12-05 13:20:32.607421+00', NULL, 1, '{1,2,3,4,5,6,7,8,0}', 'worker:16560', '');
INSERT INTO messaging.outbox_lease VALUES ('01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 'relay', '2027-01-04 13:20:12.400715+00', '2027-01-04 13:20:48.159348+00', NULL, NULL, NULL, NULL, 'worker:16560', '');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (1, 61, '01a2e0db-8407-773b-83a6-32b051534cd4', 'Export', 1, 'Order', 'long', 1, '01a2e0db-8407-773b-83a6-32b051534cd4', NULL, 'shop', '2027-01-04 13:20:12.303519+00', NULL, NULL, NULL, NULL, '{"order":"long"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (2, 32, '01a2e0db-8422-731d-bf7c-f844cd8addb8', 'Charge', 1, 'Order', 'paid', 1, '01a2e0db-8422-731d-bf7c-f844cd8addb8', NULL, 'shop', '2027-01-04 13:20:12.329734+00', NULL, NULL, NULL, NULL, '{"order":"paid"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (3, 50, '01a2e0db-842a-7232-b940-8cdfa4d50b02', 'Charge', 1, 'Order', 'declined', 1, '01a2e0db-842a-7232-b940-8cdfa4d50b02', NULL, 'shop', '2027-01-04 13:20:12.340361+00', NULL, NULL, NULL, NULL, '{"order":"declined"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (4, 40, '01a2e0db-8444-714b-96c6-5b50b804f42f', 'Ping', 1, 'Order', 'no-pong', 1, '01a2e0db-8444-714b-96c6-5b50b804f42f', NULL, 'shop', '2027-01-04 13:20:12.361074+00', NULL, NULL, NULL, NULL, '{"order":"no-pong"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (5, 46, '01a2e0db-8451-7653-9fda-c78a0df18934', 'Mail', 1, 'Order', 'bounced', 1, '01a2e0db-8451-7653-9fda-c78a0df18934', NULL, 'shop', '2027-01-04 13:20:12.374269+00', NULL, NULL, NULL, NULL, '{"order":"bounced"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (6, 46, '01a2e0db-8456-777c-a053-f2168ee440c7', 'Mail', 1, 'Order', 'bounced', 2, '01a2e0db-8456-777c-a053-f2168ee440c7', NULL, 'shop', '2027-01-04 13:20:12.381349+00', NULL, NULL, NULL, NULL, '{"order":"behind"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (7, 25, '01a2e0db-845e-70d9-a2b4-481a5c829c3f', 'Mail', 1, 'Order', 'silent', 1, '01a2e0db-845e-70d9-a2b4-481a5c829c3f', NULL, 'shop', '2027-01-04 13:20:12.383005+00', NULL, NULL, NULL, NULL, '{"order":"silent"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (8, 33, '01a2e0db-8623-75d6-9d12-d378ef1493e8', 'Noted', 1, NULL, NULL, NULL, '01a2e0db-8451-7653-9fda-c78a0df18934', '01a2e0db-8451-7653-9fda-c78a0df18934', 'shop', '2027-01-04 13:20:12.837403+00', NULL, NULL, '{"eventchain":"[[\"Mail -> mail (failed)\",1]]"}', NULL, '{"text":"final failure of bounced"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (9, 36, '01a2e0db-8646-753d-b60a-2fe1fae8e235', 'Noted', 1, NULL, NULL, NULL, '01a2e0db-842a-7232-b940-8cdfa4d50b02', '01a2e0db-842a-7232-b940-8cdfa4d50b02', 'shop', '2027-01-04 13:20:12.87202+00', NULL, NULL, '{"eventchain":"[[\"Charge -> charge (failed)\",1]]"}', NULL, '{"text":"failure of declined"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (10, 4, '01a2e0db-86f6-7274-85e6-564ebee64d5f', 'Noted', 1, NULL, NULL, NULL, '01a2e0db-845e-70d9-a2b4-481a5c829c3f', '01a2e0db-845e-70d9-a2b4-481a5c829c3f', 'shop', '2027-01-04 13:20:13.046556+00', NULL, NULL, '{"eventchain":"[[\"Mail -> mail (failed)\",1]]"}', NULL, '{"text":"final failure of silent"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (11, 43, '01a2e0db-9c81-71b2-87e6-069d82c0f313', 'Text', 1, 'Order', 'too-many', 1, '01a2e0db-9c81-71b2-87e6-069d82c0f313', NULL, 'shop', '2027-01-04 13:20:18.562873+00', NULL, NULL, NULL, NULL, '{"order":"too-many"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (12, 28, '01a2e0db-a2fe-7606-a7ad-3d59c514257d', 'Text', 1, 'Order', 'turn-1', 1, '01a2e0db-a2fe-7606-a7ad-3d59c514257d', NULL, 'shop', '2027-01-04 13:20:20.224088+00', NULL, NULL, NULL, NULL, '{"order":"turn-1"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (13, 53, '01a2e0db-a300-73f2-a66e-55a18fbda920', 'Text', 1, 'Order', 'turn-2', 1, '01a2e0db-a300-73f2-a66e-55a18fbda920', NULL, 'shop', '2027-01-04 13:20:20.227201+00', NULL, NULL, NULL, NULL, '{"order":"turn-2"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (14, 7, '01a2e0db-a9d2-73d8-81ea-02d88305630c', 'Row', 1, 'Order', 'a', 1, '01a2e0db-a9d2-73d8-81ea-02d88305630c', NULL, 'shop', '2027-01-04 13:20:21.973594+00', NULL, NULL, NULL, NULL, '{"file":"a","number":1}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (15, 46, '01a2e0db-a9d8-70fc-b236-7bbfe17425b3', 'Row', 1, 'Order', 'b', 1, '01a2e0db-a9d8-70fc-b236-7bbfe17425b3', NULL, 'shop', '2027-01-04 13:20:21.978377+00', NULL, NULL, NULL, NULL, '{"file":"b","number":1}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (16, 25, '01a2e0db-a9dc-7762-bcf9-06e2cb736c4b', 'Row', 1, 'Order', 'c', 1, '01a2e0db-a9dc-7762-bcf9-06e2cb736c4b', NULL, 'shop', '2027-01-04 13:20:21.985581+00', NULL, NULL, NULL, NULL, '{"file":"c","number":1}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (17, 7, '01a2e0db-a9e6-76d4-9147-7d4163d24117', 'Row', 1, 'Order', 'a', 2, '01a2e0db-a9e6-76d4-9147-7d4163d24117', NULL, 'shop', '2027-01-04 13:20:21.996939+00', NULL, NULL, NULL, NULL, '{"file":"a","number":2}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (18, 46, '01a2e0db-a9f2-73f6-aac8-a2df2ff170ae', 'Row', 1, 'Order', 'b', 2, '01a2e0db-a9f2-73f6-aac8-a2df2ff170ae', NULL, 'shop', '2027-01-04 13:20:22.012876+00', NULL, NULL, NULL, NULL, '{"file":"b","number":2}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (19, 25, '01a2e0db-aa00-702f-b618-b21d418eb109', 'Row', 1, 'Order', 'c', 2, '01a2e0db-aa00-702f-b618-b21d418eb109', NULL, 'shop', '2027-01-04 13:20:22.028871+00', NULL, NULL, NULL, NULL, '{"file":"c","number":2}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (20, 7, '01a2e0db-aa0f-70e5-8cbf-fe461c9e43f3', 'Row', 1, 'Order', 'a', 3, '01a2e0db-aa0f-70e5-8cbf-fe461c9e43f3', NULL, 'shop', '2027-01-04 13:20:22.035029+00', NULL, NULL, NULL, NULL, '{"file":"a","number":3}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (21, 46, '01a2e0db-aa16-75e8-89b1-99aff7ea7050', 'Row', 1, 'Order', 'b', 3, '01a2e0db-aa16-75e8-89b1-99aff7ea7050', NULL, 'shop', '2027-01-04 13:20:22.048252+00', NULL, NULL, NULL, NULL, '{"file":"b","number":3}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (22, 25, '01a2e0db-aa26-72d4-abe7-c776539c8520', 'Row', 1, 'Order', 'c', 3, '01a2e0db-aa26-72d4-abe7-c776539c8520', NULL, 'shop', '2027-01-04 13:20:22.067109+00', NULL, NULL, NULL, NULL, '{"file":"c","number":3}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (23, 7, '01a2e0db-aa49-7264-bff8-0e73606e56b0', 'Row', 1, 'Order', 'a', 4, '01a2e0db-aa49-7264-bff8-0e73606e56b0', NULL, 'shop', '2027-01-04 13:20:22.099542+00', NULL, NULL, NULL, NULL, '{"file":"a","number":4}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (24, 46, '01a2e0db-aa5d-74e3-97aa-a4b7546a0690', 'Row', 1, 'Order', 'b', 4, '01a2e0db-aa5d-74e3-97aa-a4b7546a0690', NULL, 'shop', '2027-01-04 13:20:22.118542+00', NULL, NULL, NULL, NULL, '{"file":"b","number":4}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (25, 25, '01a2e0db-aa68-74fd-85f1-5e3b091e1c06', 'Row', 1, 'Order', 'c', 4, '01a2e0db-aa68-74fd-85f1-5e3b091e1c06', NULL, 'shop', '2027-01-04 13:20:22.121409+00', NULL, NULL, NULL, NULL, '{"file":"c","number":4}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (26, 7, '01a2e0db-aa6d-7442-a121-5eadfe00a56b', 'Row', 1, 'Order', 'a', 5, '01a2e0db-aa6d-7442-a121-5eadfe00a56b', NULL, 'shop', '2027-01-04 13:20:22.127529+00', NULL, NULL, NULL, NULL, '{"file":"a","number":5}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (27, 46, '01a2e0db-aa6f-703e-be9f-0cc0af34a612', 'Row', 1, 'Order', 'b', 5, '01a2e0db-aa6f-703e-be9f-0cc0af34a612', NULL, 'shop', '2027-01-04 13:20:22.128963+00', NULL, NULL, NULL, NULL, '{"file":"b","number":5}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (28, 25, '01a2e0db-aa75-76ad-a85a-914b0978907e', 'Row', 1, 'Order', 'c', 5, '01a2e0db-aa75-76ad-a85a-914b0978907e', NULL, 'shop', '2027-01-04 13:20:22.133972+00', NULL, NULL, NULL, NULL, '{"file":"c","number":5}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (29, 7, '01a2e0db-aa76-71d4-8a34-aee19560c4f9', 'Row', 1, 'Order', 'a', 6, '01a2e0db-aa76-71d4-8a34-aee19560c4f9', NULL, 'shop', '2027-01-04 13:20:22.134688+00', NULL, NULL, NULL, NULL, '{"file":"a","number":6}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (30, 46, '01a2e0db-aa76-71d4-8a34-aee214077436', 'Row', 1, 'Order', 'b', 6, '01a2e0db-aa76-71d4-8a34-aee214077436', NULL, 'shop', '2027-01-04 13:20:22.135719+00', NULL, NULL, NULL, NULL, '{"file":"b","number":6}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (31, 25, '01a2e0db-aa77-70d3-a698-afd2bc0e664f', 'Row', 1, 'Order', 'c', 6, '01a2e0db-aa77-70d3-a698-afd2bc0e664f', NULL, 'shop', '2027-01-04 13:20:22.136183+00', NULL, NULL, NULL, NULL, '{"file":"c","number":6}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (32, 7, '01a2e0db-aa78-7313-95aa-dc09e7c37a92', 'Row', 1, 'Order', 'a', 7, '01a2e0db-aa78-7313-95aa-dc09e7c37a92', NULL, 'shop', '2027-01-04 13:20:22.145036+00', NULL, NULL, NULL, NULL, '{"file":"a","number":7}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (33, 46, '01a2e0db-aa81-7058-8215-e5b6eaa361da', 'Row', 1, 'Order', 'b', 7, '01a2e0db-aa81-7058-8215-e5b6eaa361da', NULL, 'shop', '2027-01-04 13:20:22.146902+00', NULL, NULL, NULL, NULL, '{"file":"b","number":7}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (34, 25, '01a2e0db-aa84-73e0-8f97-186d6b2746b3', 'Row', 1, 'Order', 'c', 7, '01a2e0db-aa84-73e0-8f97-186d6b2746b3', NULL, 'shop', '2027-01-04 13:20:22.153201+00', NULL, NULL, NULL, NULL, '{"file":"c","number":7}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (35, 7, '01a2e0db-aa89-774b-9a08-9cd3839fbdd2', 'Row', 1, 'Order', 'a', 8, '01a2e0db-aa89-774b-9a08-9cd3839fbdd2', NULL, 'shop', '2027-01-04 13:20:22.153786+00', NULL, NULL, NULL, NULL, '{"file":"a","number":8}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (36, 46, '01a2e0db-aa89-774b-9a08-9cd43e1e2261', 'Row', 1, 'Order', 'b', 8, '01a2e0db-aa89-774b-9a08-9cd43e1e2261', NULL, 'shop', '2027-01-04 13:20:22.154226+00', NULL, NULL, NULL, NULL, '{"file":"b","number":8}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (37, 25, '01a2e0db-aa8b-77ff-b7db-a2e80a093e77', 'Row', 1, 'Order', 'c', 8, '01a2e0db-aa8b-77ff-b7db-a2e80a093e77', NULL, 'shop', '2027-01-04 13:20:22.155901+00', NULL, NULL, NULL, NULL, '{"file":"c","number":8}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (38, 7, '01a2e0db-aa8c-756d-99c1-3be4d311279e', 'Row', 1, 'Order', 'a', 9, '01a2e0db-aa8c-756d-99c1-3be4d311279e', NULL, 'shop', '2027-01-04 13:20:22.160138+00', NULL, NULL, NULL, NULL, '{"file":"a","number":9}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (39, 46, '01a2e0db-aa90-76d7-9df6-5c3c90faed1a', 'Row', 1, 'Order', 'b', 9, '01a2e0db-aa90-76d7-9df6-5c3c90faed1a', NULL, 'shop', '2027-01-04 13:20:22.162811+00', NULL, NULL, NULL, NULL, '{"file":"b","number":9}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (40, 25, '01a2e0db-aa93-7786-a75b-6a1acadd85c3', 'Row', 1, 'Order', 'c', 9, '01a2e0db-aa93-7786-a75b-6a1acadd85c3', NULL, 'shop', '2027-01-04 13:20:22.163263+00', NULL, NULL, NULL, NULL, '{"file":"c","number":9}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (41, 7, '01a2e0db-aa93-7786-a75b-6a1b58eb4248', 'Row', 1, 'Order', 'a', 10, '01a2e0db-aa93-7786-a75b-6a1b58eb4248', NULL, 'shop', '2027-01-04 13:20:22.169115+00', NULL, NULL, NULL, NULL, '{"file":"a","number":10}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (42, 46, '01a2e0db-aa9c-70ef-9ad4-5fed33db9ca2', 'Row', 1, 'Order', 'b', 10, '01a2e0db-aa9c-70ef-9ad4-5fed33db9ca2', NULL, 'shop', '2027-01-04 13:20:22.180597+00', NULL, NULL, NULL, NULL, '{"file":"b","number":10}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (43, 25, '01a2e0db-aaa7-751e-bd42-91add6faf249', 'Row', 1, 'Order', 'c', 10, '01a2e0db-aaa7-751e-bd42-91add6faf249', NULL, 'shop', '2027-01-04 13:20:22.18531+00', NULL, NULL, NULL, NULL, '{"file":"c","number":10}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (44, 7, '01a2e0db-aaab-736a-9064-3eeb146e107f', 'Row', 1, 'Order', 'a', 11, '01a2e0db-aaab-736a-9064-3eeb146e107f', NULL, 'shop', '2027-01-04 13:20:22.189233+00', NULL, NULL, NULL, NULL, '{"file":"a","number":11}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (45, 46, '01a2e0db-aab1-72ab-a9c5-4313e1f5452c', 'Row', 1, 'Order', 'b', 11, '01a2e0db-aab1-72ab-a9c5-4313e1f5452c', NULL, 'shop', '2027-01-04 13:20:22.204551+00', NULL, NULL, NULL, NULL, '{"file":"b","number":11}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (46, 25, '01a2e0db-aac4-70a1-9ce7-6e08c545f4bb', 'Row', 1, 'Order', 'c', 11, '01a2e0db-aac4-70a1-9ce7-6e08c545f4bb', NULL, 'shop', '2027-01-04 13:20:22.217625+00', NULL, NULL, NULL, NULL, '{"file":"c","number":11}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (47, 7, '01a2e0db-aaca-7027-bf13-3f4bbfe4700f', 'Row', 1, 'Order', 'a', 12, '01a2e0db-aaca-7027-bf13-3f4bbfe4700f', NULL, 'shop', '2027-01-04 13:20:22.222009+00', NULL, NULL, NULL, NULL, '{"file":"a","number":12}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (48, 46, '01a2e0db-aad1-7397-b72e-9564bf760791', 'Row', 1, 'Order', 'b', 12, '01a2e0db-aad1-7397-b72e-9564bf760791', NULL, 'shop', '2027-01-04 13:20:22.226456+00', NULL, NULL, NULL, NULL, '{"file":"b","number":12}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (49, 25, '01a2e0db-aad3-74b7-96e3-1d2d894e7e56', 'Row', 1, 'Order', 'c', 12, '01a2e0db-aad3-74b7-96e3-1d2d894e7e56', NULL, 'shop', '2027-01-04 13:20:22.227882+00', NULL, NULL, NULL, NULL, '{"file":"c","number":12}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (50, 7, '01a2e0db-aad9-7584-98f2-ef89b71ebb2b', 'Row', 1, 'Order', 'a', 13, '01a2e0db-aad9-7584-98f2-ef89b71ebb2b', NULL, 'shop', '2027-01-04 13:20:22.236212+00', NULL, NULL, NULL, NULL, '{"file":"a","number":13}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (51, 46, '01a2e0db-aadc-7519-9565-874e44c5cdc7', 'Row', 1, 'Order', 'b', 13, '01a2e0db-aadc-7519-9565-874e44c5cdc7', NULL, 'shop', '2027-01-04 13:20:22.2418+00', NULL, NULL, NULL, NULL, '{"file":"b","number":13}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (52, 25, '01a2e0db-aae2-7422-8f64-71c732c67911', 'Row', 1, 'Order', 'c', 13, '01a2e0db-aae2-7422-8f64-71c732c67911', NULL, 'shop', '2027-01-04 13:20:22.242975+00', NULL, NULL, NULL, NULL, '{"file":"c","number":13}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (53, 7, '01a2e0db-aae4-7112-bb37-ee74b717eb5e', 'Row', 1, 'Order', 'a', 14, '01a2e0db-aae4-7112-bb37-ee74b717eb5e', NULL, 'shop', '2027-01-04 13:20:22.247604+00', NULL, NULL, NULL, NULL, '{"file":"a","number":14}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (54, 46, '01a2e0db-aae8-7454-95b7-c1cf3e2e2288', 'Row', 1, 'Order', 'b', 14, '01a2e0db-aae8-7454-95b7-c1cf3e2e2288', NULL, 'shop', '2027-01-04 13:20:22.249258+00', NULL, NULL, NULL, NULL, '{"file":"b","number":14}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (55, 25, '01a2e0db-aaeb-7677-8af9-99842ca4f693', 'Row', 1, 'Order', 'c', 14, '01a2e0db-aaeb-7677-8af9-99842ca4f693', NULL, 'shop', '2027-01-04 13:20:22.25339+00', NULL, NULL, NULL, NULL, '{"file":"c","number":14}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (56, 7, '01a2e0db-aaed-74ad-a8f7-b26196a941a0', 'Row', 1, 'Order', 'a', 15, '01a2e0db-aaed-74ad-a8f7-b26196a941a0', NULL, 'shop', '2027-01-04 13:20:22.255936+00', NULL, NULL, NULL, NULL, '{"file":"a","number":15}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (57, 46, '01a2e0db-aaf0-702e-9daa-c9acda8f5940', 'Row', 1, 'Order', 'b', 15, '01a2e0db-aaf0-702e-9daa-c9acda8f5940', NULL, 'shop', '2027-01-04 13:20:22.258549+00', NULL, NULL, NULL, NULL, '{"file":"b","number":15}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (58, 25, '01a2e0db-aaf4-734e-a50d-e5f20c3559e0', 'Row', 1, 'Order', 'c', 15, '01a2e0db-aaf4-734e-a50d-e5f20c3559e0', NULL, 'shop', '2027-01-04 13:20:22.261109+00', NULL, NULL, NULL, NULL, '{"file":"c","number":15}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (59, 7, '01a2e0db-aaf5-7222-aea6-463a96e9bb58', 'Row', 1, 'Order', 'a', 16, '01a2e0db-aaf5-7222-aea6-463a96e9bb58', NULL, 'shop', '2027-01-04 13:20:22.267115+00', NULL, NULL, NULL, NULL, '{"file":"a","number":16}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (60, 46, '01a2e0db-aafd-735b-b9bf-122e7aa2205f', 'Row', 1, 'Order', 'b', 16, '01a2e0db-aafd-735b-b9bf-122e7aa2205f', NULL, 'shop', '2027-01-04 13:20:22.269776+00', NULL, NULL, NULL, NULL, '{"file":"b","number":16}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (61, 25, '01a2e0db-ab01-766d-b34d-87b4bfe834b8', 'Row', 1, 'Order', 'c', 16, '01a2e0db-ab01-766d-b34d-87b4bfe834b8', NULL, 'shop', '2027-01-04 13:20:22.277682+00', NULL, NULL, NULL, NULL, '{"file":"c","number":16}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (62, 7, '01a2e0db-ab06-72d7-9ea5-d97a78f823f8', 'Row', 1, 'Order', 'a', 17, '01a2e0db-ab06-72d7-9ea5-d97a78f823f8', NULL, 'shop', '2027-01-04 13:20:22.278723+00', NULL, NULL, NULL, NULL, '{"file":"a","number":17}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (63, 46, '01a2e0db-ab07-73d3-8acd-50fe3552a6c4', 'Row', 1, 'Order', 'b', 17, '01a2e0db-ab07-73d3-8acd-50fe3552a6c4', NULL, 'shop', '2027-01-04 13:20:22.284009+00', NULL, NULL, NULL, NULL, '{"file":"b","number":17}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (64, 25, '01a2e0db-ab0c-71a1-8fc8-6c5cc1ddfedc', 'Row', 1, 'Order', 'c', 17, '01a2e0db-ab0c-71a1-8fc8-6c5cc1ddfedc', NULL, 'shop', '2027-01-04 13:20:22.285277+00', NULL, NULL, NULL, NULL, '{"file":"c","number":17}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (65, 7, '01a2e0db-ab0d-71b6-ba3e-c184b4777437', 'Row', 1, 'Order', 'a', 18, '01a2e0db-ab0d-71b6-ba3e-c184b4777437', NULL, 'shop', '2027-01-04 13:20:22.286179+00', NULL, NULL, NULL, NULL, '{"file":"a","number":18}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (66, 46, '01a2e0db-ab0e-74d3-99e8-e19039ed76db', 'Row', 1, 'Order', 'b', 18, '01a2e0db-ab0e-74d3-99e8-e19039ed76db', NULL, 'shop', '2027-01-04 13:20:22.289423+00', NULL, NULL, NULL, NULL, '{"file":"b","number":18}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (67, 25, '01a2e0db-ab11-75be-ada7-ee001ed25b06', 'Row', 1, 'Order', 'c', 18, '01a2e0db-ab11-75be-ada7-ee001ed25b06', NULL, 'shop', '2027-01-04 13:20:22.292557+00', NULL, NULL, NULL, NULL, '{"file":"c","number":18}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (68, 7, '01a2e0db-ab1a-721e-b246-65ebea3094dd', 'Row', 1, 'Order', 'a', 19, '01a2e0db-ab1a-721e-b246-65ebea3094dd', NULL, 'shop', '2027-01-04 13:20:22.298844+00', NULL, NULL, NULL, NULL, '{"file":"a","number":19}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (69, 46, '01a2e0db-ab1b-7500-be09-96a8e0a75481', 'Row', 1, 'Order', 'b', 19, '01a2e0db-ab1b-7500-be09-96a8e0a75481', NULL, 'shop', '2027-01-04 13:20:22.30039+00', NULL, NULL, NULL, NULL, '{"file":"b","number":19}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (70, 25, '01a2e0db-ab1d-775f-ae5c-91000d7c665d', 'Row', 1, 'Order', 'c', 19, '01a2e0db-ab1d-775f-ae5c-91000d7c665d', NULL, 'shop', '2027-01-04 13:20:22.306253+00', NULL, NULL, NULL, NULL, '{"file":"c","number":19}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (71, 7, '01a2e0db-ab22-72fc-a529-915917d55234', 'Row', 1, 'Order', 'a', 20, '01a2e0db-ab22-72fc-a529-915917d55234', NULL, 'shop', '2027-01-04 13:20:22.307854+00', NULL, NULL, NULL, NULL, '{"file":"a","number":20}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (72, 46, '01a2e0db-ab24-7665-a8c3-16e5cf0c6b5a', 'Row', 1, 'Order', 'b', 20, '01a2e0db-ab24-7665-a8c3-16e5cf0c6b5a', NULL, 'shop', '2027-01-04 13:20:22.312149+00', NULL, NULL, NULL, NULL, '{"file":"b","number":20}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (73, 25, '01a2e0db-ab28-7022-b9f7-b1af10935b0b', 'Row', 1, 'Order', 'c', 20, '01a2e0db-ab28-7022-b9f7-b1af10935b0b', NULL, 'shop', '2027-01-04 13:20:22.315081+00', NULL, NULL, NULL, NULL, '{"file":"c","number":20}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (74, 7, '01a2e0db-ab30-7140-b804-bd06e9890e30', 'Row', 1, 'Order', 'a', 21, '01a2e0db-ab30-7140-b804-bd06e9890e30', NULL, 'shop', '2027-01-04 13:20:22.322006+00', NULL, NULL, NULL, NULL, '{"file":"a","number":21}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (75, 46, '01a2e0db-ab36-70ab-a072-34df5cfb1712', 'Row', 1, 'Order', 'b', 21, '01a2e0db-ab36-70ab-a072-34df5cfb1712', NULL, 'shop', '2027-01-04 13:20:22.329587+00', NULL, NULL, NULL, NULL, '{"file":"b","number":21}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (76, 25, '01a2e0db-ab3c-71ee-8d4a-2e5614b41d6d', 'Row', 1, 'Order', 'c', 21, '01a2e0db-ab3c-71ee-8d4a-2e5614b41d6d', NULL, 'shop', '2027-01-04 13:20:22.334224+00', NULL, NULL, NULL, NULL, '{"file":"c","number":21}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (77, 7, '01a2e0db-ab3e-7780-a955-e29905a06244', 'Row', 1, 'Order', 'a', 22, '01a2e0db-ab3e-7780-a955-e29905a06244', NULL, 'shop', '2027-01-04 13:20:22.334948+00', NULL, NULL, NULL, NULL, '{"file":"a","number":22}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (78, 46, '01a2e0db-ab44-720d-aacd-9dfa5627b6d2', 'Row', 1, 'Order', 'b', 22, '01a2e0db-ab44-720d-aacd-9dfa5627b6d2', NULL, 'shop', '2027-01-04 13:20:22.347543+00', NULL, NULL, NULL, NULL, '{"file":"b","number":22}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (79, 25, '01a2e0db-ab4c-7112-80d1-7a1b5eccdaa2', 'Row', 1, 'Order', 'c', 22, '01a2e0db-ab4c-7112-80d1-7a1b5eccdaa2', NULL, 'shop', '2027-01-04 13:20:22.349331+00', NULL, NULL, NULL, NULL, '{"file":"c","number":22}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (80, 7, '01a2e0db-ab4d-74cb-a8c6-3358199668a4', 'Row', 1, 'Order', 'a', 23, '01a2e0db-ab4d-74cb-a8c6-3358199668a4', NULL, 'shop', '2027-01-04 13:20:22.352749+00', NULL, NULL, NULL, NULL, '{"file":"a","number":23}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (81, 46, '01a2e0db-ab51-70f5-b2db-709939282f28', 'Row', 1, 'Order', 'b', 23, '01a2e0db-ab51-70f5-b2db-709939282f28', NULL, 'shop', '2027-01-04 13:20:22.354112+00', NULL, NULL, NULL, NULL, '{"file":"b","number":23}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (82, 25, '01a2e0db-ab52-74d2-8ec4-ff66163a51d6', 'Row', 1, 'Order', 'c', 23, '01a2e0db-ab52-74d2-8ec4-ff66163a51d6', NULL, 'shop', '2027-01-04 13:20:22.35663+00', NULL, NULL, NULL, NULL, '{"file":"c","number":23}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (83, 7, '01a2e0db-ab59-71b8-80a7-4ac181d7b92b', 'Row', 1, 'Order', 'a', 24, '01a2e0db-ab59-71b8-80a7-4ac181d7b92b', NULL, 'shop', '2027-01-04 13:20:22.361939+00', NULL, NULL, NULL, NULL, '{"file":"a","number":24}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (84, 46, '01a2e0db-ab5d-7670-9343-4ad20f13bd43', 'Row', 1, 'Order', 'b', 24, '01a2e0db-ab5d-7670-9343-4ad20f13bd43', NULL, 'shop', '2027-01-04 13:20:22.366263+00', NULL, NULL, NULL, NULL, '{"file":"b","number":24}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (85, 25, '01a2e0db-ab61-72fb-95c5-36d5a0e0bd99', 'Row', 1, 'Order', 'c', 24, '01a2e0db-ab61-72fb-95c5-36d5a0e0bd99', NULL, 'shop', '2027-01-04 13:20:22.372712+00', NULL, NULL, NULL, NULL, '{"file":"c","number":24}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (86, 7, '01a2e0db-ab65-752d-a56b-86b44cf2343b', 'Row', 1, 'Order', 'a', 25, '01a2e0db-ab65-752d-a56b-86b44cf2343b', NULL, 'shop', '2027-01-04 13:20:22.373486+00', NULL, NULL, NULL, NULL, '{"file":"a","number":25}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (87, 46, '01a2e0db-ab66-75f3-976f-0b303ecc6bb3', 'Row', 1, 'Order', 'b', 25, '01a2e0db-ab66-75f3-976f-0b303ecc6bb3', NULL, 'shop', '2027-01-04 13:20:22.377121+00', NULL, NULL, NULL, NULL, '{"file":"b","number":25}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (88, 25, '01a2e0db-ab70-729b-90c7-af6232147dfe', 'Row', 1, 'Order', 'c', 25, '01a2e0db-ab70-729b-90c7-af6232147dfe', NULL, 'shop', '2027-01-04 13:20:22.386181+00', NULL, NULL, NULL, NULL, '{"file":"c","number":25}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (89, 7, '01a2e0db-ab74-73f5-b805-26f8ffcb407f', 'Row', 1, 'Order', 'a', 26, '01a2e0db-ab74-73f5-b805-26f8ffcb407f', NULL, 'shop', '2027-01-04 13:20:22.394312+00', NULL, NULL, NULL, NULL, '{"file":"a","number":26}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (90, 46, '01a2e0db-ab7c-7775-8265-81afea21547c', 'Row', 1, 'Order', 'b', 26, '01a2e0db-ab7c-7775-8265-81afea21547c', NULL, 'shop', '2027-01-04 13:20:22.397928+00', NULL, NULL, NULL, NULL, '{"file":"b","number":26}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (91, 25, '01a2e0db-ab81-7186-aabf-0f45e766820a', 'Row', 1, 'Order', 'c', 26, '01a2e0db-ab81-7186-aabf-0f45e766820a', NULL, 'shop', '2027-01-04 13:20:22.402209+00', NULL, NULL, NULL, NULL, '{"file":"c","number":26}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (92, 7, '01a2e0db-ab86-7318-8120-4c24b9a42ee9', 'Row', 1, 'Order', 'a', 27, '01a2e0db-ab86-7318-8120-4c24b9a42ee9', NULL, 'shop', '2027-01-04 13:20:22.407105+00', NULL, NULL, NULL, NULL, '{"file":"a","number":27}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (93, 46, '01a2e0db-ab8a-7375-9c80-6edda994a767', 'Row', 1, 'Order', 'b', 27, '01a2e0db-ab8a-7375-9c80-6edda994a767', NULL, 'shop', '2027-01-04 13:20:22.415813+00', NULL, NULL, NULL, NULL, '{"file":"b","number":27}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (94, 25, '01a2e0db-ab90-7403-82ee-9faa55261d80', 'Row', 1, 'Order', 'c', 27, '01a2e0db-ab90-7403-82ee-9faa55261d80', NULL, 'shop', '2027-01-04 13:20:22.42158+00', NULL, NULL, NULL, NULL, '{"file":"c","number":27}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (95, 7, '01a2e0db-ab96-76ee-b022-5f2e099cd839', 'Row', 1, 'Order', 'a', 28, '01a2e0db-ab96-76ee-b022-5f2e099cd839', NULL, 'shop', '2027-01-04 13:20:22.427339+00', NULL, NULL, NULL, NULL, '{"file":"a","number":28}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (96, 46, '01a2e0db-ab9d-7713-bba2-92470b27a2a8', 'Row', 1, 'Order', 'b', 28, '01a2e0db-ab9d-7713-bba2-92470b27a2a8', NULL, 'shop', '2027-01-04 13:20:22.437138+00', NULL, NULL, NULL, NULL, '{"file":"b","number":28}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (97, 25, '01a2e0db-aba6-703d-b934-ceec2728bb83', 'Row', 1, 'Order', 'c', 28, '01a2e0db-aba6-703d-b934-ceec2728bb83', NULL, 'shop', '2027-01-04 13:20:22.442921+00', NULL, NULL, NULL, NULL, '{"file":"c","number":28}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (98, 7, '01a2e0db-abab-772f-9000-00d7130881ca', 'Row', 1, 'Order', 'a', 29, '01a2e0db-abab-772f-9000-00d7130881ca', NULL, 'shop', '2027-01-04 13:20:22.443835+00', NULL, NULL, NULL, NULL, '{"file":"a","number":29}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (99, 46, '01a2e0db-abb1-74cb-83c8-a79a154a91ad', 'Row', 1, 'Order', 'b', 29, '01a2e0db-abb1-74cb-83c8-a79a154a91ad', NULL, 'shop', '2027-01-04 13:20:22.452803+00', NULL, NULL, NULL, NULL, '{"file":"b","number":29}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (100, 25, '01a2e0db-abb5-75ab-b3d7-29b7673068bf', 'Row', 1, 'Order', 'c', 29, '01a2e0db-abb5-75ab-b3d7-29b7673068bf', NULL, 'shop', '2027-01-04 13:20:22.454452+00', NULL, NULL, NULL, NULL, '{"file":"c","number":29}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (101, 7, '01a2e0db-abb7-7377-9dce-b8ef12f42391', 'Row', 1, 'Order', 'a', 30, '01a2e0db-abb7-7377-9dce-b8ef12f42391', NULL, 'shop', '2027-01-04 13:20:22.46123+00', NULL, NULL, NULL, NULL, '{"file":"a","number":30}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (102, 46, '01a2e0db-abbd-71f4-ac08-ca0368ab3859', 'Row', 1, 'Order', 'b', 30, '01a2e0db-abbd-71f4-ac08-ca0368ab3859', NULL, 'shop', '2027-01-04 13:20:22.465292+00', NULL, NULL, NULL, NULL, '{"file":"b","number":30}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (103, 25, '01a2e0db-abc3-7412-910a-227caf9ebbc0', 'Row', 1, 'Order', 'c', 30, '01a2e0db-abc3-7412-910a-227caf9ebbc0', NULL, 'shop', '2027-01-04 13:20:22.467909+00', NULL, NULL, NULL, NULL, '{"file":"c","number":30}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (104, 7, '01a2e0db-abc8-7314-b96a-b0d784804fb8', 'Row', 1, 'Order', 'a', 31, '01a2e0db-abc8-7314-b96a-b0d784804fb8', NULL, 'shop', '2027-01-04 13:20:22.47526+00', NULL, NULL, NULL, NULL, '{"file":"a","number":31}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (105, 46, '01a2e0db-abcc-72bd-9695-ed141235a6f4', 'Row', 1, 'Order', 'b', 31, '01a2e0db-abcc-72bd-9695-ed141235a6f4', NULL, 'shop', '2027-01-04 13:20:22.478068+00', NULL, NULL, NULL, NULL, '{"file":"b","number":31}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (106, 25, '01a2e0db-abce-744a-bbd9-8451560ba95a', 'Row', 1, 'Order', 'c', 31, '01a2e0db-abce-744a-bbd9-8451560ba95a', NULL, 'shop', '2027-01-04 13:20:22.480687+00', NULL, NULL, NULL, NULL, '{"file":"c","number":31}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (107, 7, '01a2e0db-abd1-72d6-b492-123cbd57a1de', 'Row', 1, 'Order', 'a', 32, '01a2e0db-abd1-72d6-b492-123cbd57a1de', NULL, 'shop', '2027-01-04 13:20:22.485402+00', NULL, NULL, NULL, NULL, '{"file":"a","number":32}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (108, 46, '01a2e0db-abd8-7766-ad13-62a4957edf91', 'Row', 1, 'Order', 'b', 32, '01a2e0db-abd8-7766-ad13-62a4957edf91', NULL, 'shop', '2027-01-04 13:20:22.490073+00', NULL, NULL, NULL, NULL, '{"file":"b","number":32}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (109, 25, '01a2e0db-abda-735b-a534-dcafcd10d90a', 'Row', 1, 'Order', 'c', 32, '01a2e0db-abda-735b-a534-dcafcd10d90a', NULL, 'shop', '2027-01-04 13:20:22.494+00', NULL, NULL, NULL, NULL, '{"file":"c","number":32}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (110, 7, '01a2e0db-abde-750d-aa2a-ecb82a23f8a9', 'Row', 1, 'Order', 'a', 33, '01a2e0db-abde-750d-aa2a-ecb82a23f8a9', NULL, 'shop', '2027-01-04 13:20:22.495163+00', NULL, NULL, NULL, NULL, '{"file":"a","number":33}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (111, 46, '01a2e0db-abdf-707c-94b6-d3e68e1619a4', 'Row', 1, 'Order', 'b', 33, '01a2e0db-abdf-707c-94b6-d3e68e1619a4', NULL, 'shop', '2027-01-04 13:20:22.506589+00', NULL, NULL, NULL, NULL, '{"file":"b","number":33}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (112, 25, '01a2e0db-abeb-723c-b2dd-40b34f8e1c2d', 'Row', 1, 'Order', 'c', 33, '01a2e0db-abeb-723c-b2dd-40b34f8e1c2d', NULL, 'shop', '2027-01-04 13:20:22.517058+00', NULL, NULL, NULL, NULL, '{"file":"c","number":33}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (113, 7, '01a2e0db-abf9-7663-915b-77b8a09b4fe7', 'Row', 1, 'Order', 'a', 34, '01a2e0db-abf9-7663-915b-77b8a09b4fe7', NULL, 'shop', '2027-01-04 13:20:22.523285+00', NULL, NULL, NULL, NULL, '{"file":"a","number":34}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (114, 46, '01a2e0db-abfb-73e3-8f1a-f228033e7bfd', 'Row', 1, 'Order', 'b', 34, '01a2e0db-abfb-73e3-8f1a-f228033e7bfd', NULL, 'shop', '2027-01-04 13:20:22.524782+00', NULL, NULL, NULL, NULL, '{"file":"b","number":34}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (115, 25, '01a2e0db-abfd-70ec-9294-092dab20a457', 'Row', 1, 'Order', 'c', 34, '01a2e0db-abfd-70ec-9294-092dab20a457', NULL, 'shop', '2027-01-04 13:20:22.525454+00', NULL, NULL, NULL, NULL, '{"file":"c","number":34}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (116, 7, '01a2e0db-abfd-70ec-9294-092e823b38c8', 'Row', 1, 'Order', 'a', 35, '01a2e0db-abfd-70ec-9294-092e823b38c8', NULL, 'shop', '2027-01-04 13:20:22.531721+00', NULL, NULL, NULL, NULL, '{"file":"a","number":35}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (117, 46, '01a2e0db-ac05-71ee-8018-307378c58f81', 'Row', 1, 'Order', 'b', 35, '01a2e0db-ac05-71ee-8018-307378c58f81', NULL, 'shop', '2027-01-04 13:20:22.54142+00', NULL, NULL, NULL, NULL, '{"file":"b","number":35}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (118, 25, '01a2e0db-ac14-70ec-9511-86923e7c22ab', 'Row', 1, 'Order', 'c', 35, '01a2e0db-ac14-70ec-9511-86923e7c22ab', NULL, 'shop', '2027-01-04 13:20:22.555054+00', NULL, NULL, NULL, NULL, '{"file":"c","number":35}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (119, 7, '01a2e0db-ac1e-7081-9058-137cf7593c54', 'Row', 1, 'Order', 'a', 36, '01a2e0db-ac1e-7081-9058-137cf7593c54', NULL, 'shop', '2027-01-04 13:20:22.562122+00', NULL, NULL, NULL, NULL, '{"file":"a","number":36}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (120, 46, '01a2e0db-ac22-73e2-98d2-cb9d87be429e', 'Row', 1, 'Order', 'b', 36, '01a2e0db-ac22-73e2-98d2-cb9d87be429e', NULL, 'shop', '2027-01-04 13:20:22.565856+00', NULL, NULL, NULL, NULL, '{"file":"b","number":36}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (121, 25, '01a2e0db-ac26-770e-9128-3c09d59f3a45', 'Row', 1, 'Order', 'c', 36, '01a2e0db-ac26-770e-9128-3c09d59f3a45', NULL, 'shop', '2027-01-04 13:20:22.574537+00', NULL, NULL, NULL, NULL, '{"file":"c","number":36}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (122, 7, '01a2e0db-ac2f-755c-abae-1a391a4bf130', 'Row', 1, 'Order', 'a', 37, '01a2e0db-ac2f-755c-abae-1a391a4bf130', NULL, 'shop', '2027-01-04 13:20:22.580886+00', NULL, NULL, NULL, NULL, '{"file":"a","number":37}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (123, 46, '01a2e0db-ac36-73dd-a2b9-7f084aa59256', 'Row', 1, 'Order', 'b', 37, '01a2e0db-ac36-73dd-a2b9-7f084aa59256', NULL, 'shop', '2027-01-04 13:20:22.589595+00', NULL, NULL, NULL, NULL, '{"file":"b","number":37}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (124, 25, '01a2e0db-ac3e-7016-9024-9f54791a118a', 'Row', 1, 'Order', 'c', 37, '01a2e0db-ac3e-7016-9024-9f54791a118a', NULL, 'shop', '2027-01-04 13:20:22.599492+00', NULL, NULL, NULL, NULL, '{"file":"c","number":37}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (125, 7, '01a2e0db-ac48-773a-95e0-b6f284d3e0da', 'Row', 1, 'Order', 'a', 38, '01a2e0db-ac48-773a-95e0-b6f284d3e0da', NULL, 'shop', '2027-01-04 13:20:22.60204+00', NULL, NULL, NULL, NULL, '{"file":"a","number":38}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (126, 46, '01a2e0db-ac51-71f7-9e61-6eda73fbcb89', 'Row', 1, 'Order', 'b', 38, '01a2e0db-ac51-71f7-9e61-6eda73fbcb89', NULL, 'shop', '2027-01-04 13:20:22.618059+00', NULL, NULL, NULL, NULL, '{"file":"b","number":38}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (127, 25, '01a2e0db-ac61-7495-b3d3-69e7082fb2ae', 'Row', 1, 'Order', 'c', 38, '01a2e0db-ac61-7495-b3d3-69e7082fb2ae', NULL, 'shop', '2027-01-04 13:20:22.633161+00', NULL, NULL, NULL, NULL, '{"file":"c","number":38}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (128, 7, '01a2e0db-ac7a-74ff-aef1-df8cef0db934', 'Row', 1, 'Order', 'a', 39, '01a2e0db-ac7a-74ff-aef1-df8cef0db934', NULL, 'shop', '2027-01-04 13:20:22.656874+00', NULL, NULL, NULL, NULL, '{"file":"a","number":39}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (129, 46, '01a2e0db-ac89-72e5-becb-02f69837bb89', 'Row', 1, 'Order', 'b', 39, '01a2e0db-ac89-72e5-becb-02f69837bb89', NULL, 'shop', '2027-01-04 13:20:22.670037+00', NULL, NULL, NULL, NULL, '{"file":"b","number":39}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (130, 25, '01a2e0db-ac90-70dd-b82d-5d512785447a', 'Row', 1, 'Order', 'c', 39, '01a2e0db-ac90-70dd-b82d-5d512785447a', NULL, 'shop', '2027-01-04 13:20:22.675162+00', NULL, NULL, NULL, NULL, '{"file":"c","number":39}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (131, 7, '01a2e0db-ac95-742c-aa85-ee38218c9395', 'Row', 1, 'Order', 'a', 40, '01a2e0db-ac95-742c-aa85-ee38218c9395', NULL, 'shop', '2027-01-04 13:20:22.683919+00', NULL, NULL, NULL, NULL, '{"file":"a","number":40}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (132, 46, '01a2e0db-ac9e-7727-864e-bd5bc0cabea8', 'Row', 1, 'Order', 'b', 40, '01a2e0db-ac9e-7727-864e-bd5bc0cabea8', NULL, 'shop', '2027-01-04 13:20:22.689164+00', NULL, NULL, NULL, NULL, '{"file":"b","number":40}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (133, 25, '01a2e0db-aca2-7665-b160-0c894cfdf63c', 'Row', 1, 'Order', 'c', 40, '01a2e0db-aca2-7665-b160-0c894cfdf63c', NULL, 'shop', '2027-01-04 13:20:22.693681+00', NULL, NULL, NULL, NULL, '{"file":"c","number":40}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (134, 7, '01a2e0db-aca9-72a5-9a5d-331a6ef81c90', 'Row', 1, 'Order', 'a', 41, '01a2e0db-aca9-72a5-9a5d-331a6ef81c90', NULL, 'shop', '2027-01-04 13:20:22.698799+00', NULL, NULL, NULL, NULL, '{"file":"a","number":41}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (135, 46, '01a2e0db-acad-745c-aeec-9d032bce46fb', 'Row', 1, 'Order', 'b', 41, '01a2e0db-acad-745c-aeec-9d032bce46fb', NULL, 'shop', '2027-01-04 13:20:22.705992+00', NULL, NULL, NULL, NULL, '{"file":"b","number":41}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (136, 25, '01a2e0db-acb2-76bb-bec7-b457c0dc3ba8', 'Row', 1, 'Order', 'c', 41, '01a2e0db-acb2-76bb-bec7-b457c0dc3ba8', NULL, 'shop', '2027-01-04 13:20:22.708993+00', NULL, NULL, NULL, NULL, '{"file":"c","number":41}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (137, 7, '01a2e0db-acb9-756a-9038-3bcaff3a8864', 'Row', 1, 'Order', 'a', 42, '01a2e0db-acb9-756a-9038-3bcaff3a8864', NULL, 'shop', '2027-01-04 13:20:22.721352+00', NULL, NULL, NULL, NULL, '{"file":"a","number":42}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (138, 46, '01a2e0db-acc2-7304-b45d-0b1831897c19', 'Row', 1, 'Order', 'b', 42, '01a2e0db-acc2-7304-b45d-0b1831897c19', NULL, 'shop', '2027-01-04 13:20:22.722531+00', NULL, NULL, NULL, NULL, '{"file":"b","number":42}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (139, 25, '01a2e0db-acc3-75d5-952e-18584db033a8', 'Row', 1, 'Order', 'c', 42, '01a2e0db-acc3-75d5-952e-18584db033a8', NULL, 'shop', '2027-01-04 13:20:22.725708+00', NULL, NULL, NULL, NULL, '{"file":"c","number":42}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (140, 7, '01a2e0db-acca-75b1-9654-8897d96ef236', 'Row', 1, 'Order', 'a', 43, '01a2e0db-acca-75b1-9654-8897d96ef236', NULL, 'shop', '2027-01-04 13:20:22.736235+00', NULL, NULL, NULL, NULL, '{"file":"a","number":43}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (141, 46, '01a2e0db-acd5-73de-a62a-dd05a5d893d8', 'Row', 1, 'Order', 'b', 43, '01a2e0db-acd5-73de-a62a-dd05a5d893d8', NULL, 'shop', '2027-01-04 13:20:22.751495+00', NULL, NULL, NULL, NULL, '{"file":"b","number":43}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (142, 25, '01a2e0db-ace5-70d3-b061-08be75ab5093', 'Row', 1, 'Order', 'c', 43, '01a2e0db-ace5-70d3-b061-08be75ab5093', NULL, 'shop', '2027-01-04 13:20:22.767322+00', NULL, NULL, NULL, NULL, '{"file":"c","number":43}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (143, 7, '01a2e0db-acf6-7117-b597-2e9d7cc191fd', 'Row', 1, 'Order', 'a', 44, '01a2e0db-acf6-7117-b597-2e9d7cc191fd', NULL, 'shop', '2027-01-04 13:20:22.803261+00', NULL, NULL, NULL, NULL, '{"file":"a","number":44}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (144, 46, '01a2e0db-ad19-73fe-92ef-30f087b61615', 'Row', 1, 'Order', 'b', 44, '01a2e0db-ad19-73fe-92ef-30f087b61615', NULL, 'shop', '2027-01-04 13:20:22.813665+00', NULL, NULL, NULL, NULL, '{"file":"b","number":44}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (145, 25, '01a2e0db-ad20-73b6-b364-debbbeebbcd9', 'Row', 1, 'Order', 'c', 44, '01a2e0db-ad20-73b6-b364-debbbeebbcd9', NULL, 'shop', '2027-01-04 13:20:22.821477+00', NULL, NULL, NULL, NULL, '{"file":"c","number":44}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (146, 7, '01a2e0db-ad28-7703-8099-bef6fe49d417', 'Row', 1, 'Order', 'a', 45, '01a2e0db-ad28-7703-8099-bef6fe49d417', NULL, 'shop', '2027-01-04 13:20:22.857179+00', NULL, NULL, NULL, NULL, '{"file":"a","number":45}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (147, 46, '01a2e0db-ad4c-7491-8844-064c47088b28', 'Row', 1, 'Order', 'b', 45, '01a2e0db-ad4c-7491-8844-064c47088b28', NULL, 'shop', '2027-01-04 13:20:22.878181+00', NULL, NULL, NULL, NULL, '{"file":"b","number":45}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (148, 25, '01a2e0db-ad60-7588-b6eb-070ecfbb5614', 'Row', 1, 'Order', 'c', 45, '01a2e0db-ad60-7588-b6eb-070ecfbb5614', NULL, 'shop', '2027-01-04 13:20:22.885515+00', NULL, NULL, NULL, NULL, '{"file":"c","number":45}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (149, 7, '01a2e0db-ad6b-76c4-a0d0-859321ff6c0b', 'Row', 1, 'Order', 'a', 46, '01a2e0db-ad6b-76c4-a0d0-859321ff6c0b', NULL, 'shop', '2027-01-04 13:20:22.901866+00', NULL, NULL, NULL, NULL, '{"file":"a","number":46}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (150, 46, '01a2e0db-ad87-77b9-ba50-de209eeb9f2b', 'Row', 1, 'Order', 'b', 46, '01a2e0db-ad87-77b9-ba50-de209eeb9f2b', NULL, 'shop', '2027-01-04 13:20:22.934511+00', NULL, NULL, NULL, NULL, '{"file":"b","number":46}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (151, 25, '01a2e0db-ada7-7514-84b3-b40fc8a02f67', 'Row', 1, 'Order', 'c', 46, '01a2e0db-ada7-7514-84b3-b40fc8a02f67', NULL, 'shop', '2027-01-04 13:20:22.961851+00', NULL, NULL, NULL, NULL, '{"file":"c","number":46}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (152, 7, '01a2e0db-adcc-7718-8785-ac2d5711341d', 'Row', 1, 'Order', 'a', 47, '01a2e0db-adcc-7718-8785-ac2d5711341d', NULL, 'shop', '2027-01-04 13:20:22.994221+00', NULL, NULL, NULL, NULL, '{"file":"a","number":47}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (153, 46, '01a2e0db-add2-767a-ba68-12ecb8dfbc1a', 'Row', 1, 'Order', 'b', 47, '01a2e0db-add2-767a-ba68-12ecb8dfbc1a', NULL, 'shop', '2027-01-04 13:20:23.001198+00', NULL, NULL, NULL, NULL, '{"file":"b","number":47}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (154, 25, '01a2e0db-addb-727d-911c-a397d32d0d95', 'Row', 1, 'Order', 'c', 47, '01a2e0db-addb-727d-911c-a397d32d0d95', NULL, 'shop', '2027-01-04 13:20:23.010576+00', NULL, NULL, NULL, NULL, '{"file":"c","number":47}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (155, 7, '01a2e0db-ade3-73c5-bce4-0e613cd901b0', 'Row', 1, 'Order', 'a', 48, '01a2e0db-ade3-73c5-bce4-0e613cd901b0', NULL, 'shop', '2027-01-04 13:20:23.017027+00', NULL, NULL, NULL, NULL, '{"file":"a","number":48}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (156, 46, '01a2e0db-ade9-743a-a823-022205ccf1fc', 'Row', 1, 'Order', 'b', 48, '01a2e0db-ade9-743a-a823-022205ccf1fc', NULL, 'shop', '2027-01-04 13:20:23.021408+00', NULL, NULL, NULL, NULL, '{"file":"b","number":48}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (157, 25, '01a2e0db-adf2-70f5-9fe0-d361b3a39ed1', 'Row', 1, 'Order', 'c', 48, '01a2e0db-adf2-70f5-9fe0-d361b3a39ed1', NULL, 'shop', '2027-01-04 13:20:23.04095+00', NULL, NULL, NULL, NULL, '{"file":"c","number":48}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (158, 7, '01a2e0db-ae0b-7673-a2eb-49c7ffa31d7a', 'Row', 1, 'Order', 'a', 49, '01a2e0db-ae0b-7673-a2eb-49c7ffa31d7a', NULL, 'shop', '2027-01-04 13:20:23.068517+00', NULL, NULL, NULL, NULL, '{"file":"a","number":49}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (159, 46, '01a2e0db-ae26-7094-a589-327c0dda3746', 'Row', 1, 'Order', 'b', 49, '01a2e0db-ae26-7094-a589-327c0dda3746', NULL, 'shop', '2027-01-04 13:20:23.083085+00', NULL, NULL, NULL, NULL, '{"file":"b","number":49}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (160, 25, '01a2e0db-ae2d-71aa-898e-12a0423386f4', 'Row', 1, 'Order', 'c', 49, '01a2e0db-ae2d-71aa-898e-12a0423386f4', NULL, 'shop', '2027-01-04 13:20:23.087875+00', NULL, NULL, NULL, NULL, '{"file":"c","number":49}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (161, 7, '01a2e0db-ae30-760b-b7a5-821442d99329', 'Row', 1, 'Order', 'a', 50, '01a2e0db-ae30-760b-b7a5-821442d99329', NULL, 'shop', '2027-01-04 13:20:23.103126+00', NULL, NULL, NULL, NULL, '{"file":"a","number":50}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (162, 46, '01a2e0db-ae41-722b-b772-f113f479dc57', 'Row', 1, 'Order', 'b', 50, '01a2e0db-ae41-722b-b772-f113f479dc57', NULL, 'shop', '2027-01-04 13:20:23.130533+00', NULL, NULL, NULL, NULL, '{"file":"b","number":50}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (163, 25, '01a2e0db-ae64-7219-b95d-d1de07789e1d', 'Row', 1, 'Order', 'c', 50, '01a2e0db-ae64-7219-b95d-d1de07789e1d', NULL, 'shop', '2027-01-04 13:20:23.148541+00', NULL, NULL, NULL, NULL, '{"file":"c","number":50}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (164, 7, '01a2e0db-ae7a-706f-951b-2ca11552f3fc', 'Row', 1, 'Order', 'a', 51, '01a2e0db-ae7a-706f-951b-2ca11552f3fc', NULL, 'shop', '2027-01-04 13:20:23.176334+00', NULL, NULL, NULL, NULL, '{"file":"a","number":51}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (165, 46, '01a2e0db-ae90-706e-93b6-893e72efe694', 'Row', 1, 'Order', 'b', 51, '01a2e0db-ae90-706e-93b6-893e72efe694', NULL, 'shop', '2027-01-04 13:20:23.191225+00', NULL, NULL, NULL, NULL, '{"file":"b","number":51}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (166, 25, '01a2e0db-ae97-73d9-8d60-81a14411cef1', 'Row', 1, 'Order', 'c', 51, '01a2e0db-ae97-73d9-8d60-81a14411cef1', NULL, 'shop', '2027-01-04 13:20:23.193288+00', NULL, NULL, NULL, NULL, '{"file":"c","number":51}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (167, 7, '01a2e0db-ae99-70fa-9749-1c731cc6fb0e', 'Row', 1, 'Order', 'a', 52, '01a2e0db-ae99-70fa-9749-1c731cc6fb0e', NULL, 'shop', '2027-01-04 13:20:23.194704+00', NULL, NULL, NULL, NULL, '{"file":"a","number":52}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (168, 46, '01a2e0db-ae9b-7535-8431-53524e3c6f1a', 'Row', 1, 'Order', 'b', 52, '01a2e0db-ae9b-7535-8431-53524e3c6f1a', NULL, 'shop', '2027-01-04 13:20:23.199341+00', NULL, NULL, NULL, NULL, '{"file":"b","number":52}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (169, 25, '01a2e0db-aea1-721a-94b5-1a935928bd01', 'Row', 1, 'Order', 'c', 52, '01a2e0db-aea1-721a-94b5-1a935928bd01', NULL, 'shop', '2027-01-04 13:20:23.204149+00', NULL, NULL, NULL, NULL, '{"file":"c","number":52}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (170, 7, '01a2e0db-aea5-7512-aa8f-804942fb1fe5', 'Row', 1, 'Order', 'a', 53, '01a2e0db-aea5-7512-aa8f-804942fb1fe5', NULL, 'shop', '2027-01-04 13:20:23.211014+00', NULL, NULL, NULL, NULL, '{"file":"a","number":53}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (171, 46, '01a2e0db-aeb1-7411-a049-8c33c4265d79', 'Row', 1, 'Order', 'b', 53, '01a2e0db-aeb1-7411-a049-8c33c4265d79', NULL, 'shop', '2027-01-04 13:20:23.218376+00', NULL, NULL, NULL, NULL, '{"file":"b","number":53}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (172, 25, '01a2e0db-aeb3-761e-a6e8-949194fdd26b', 'Row', 1, 'Order', 'c', 53, '01a2e0db-aeb3-761e-a6e8-949194fdd26b', NULL, 'shop', '2027-01-04 13:20:23.220577+00', NULL, NULL, NULL, NULL, '{"file":"c","number":53}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (173, 7, '01a2e0db-aeb7-7106-a90c-8db106864a4e', 'Row', 1, 'Order', 'a', 54, '01a2e0db-aeb7-7106-a90c-8db106864a4e', NULL, 'shop', '2027-01-04 13:20:23.223869+00', NULL, NULL, NULL, NULL, '{"file":"a","number":54}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (174, 46, '01a2e0db-aeb8-723c-a44f-d0828a655a88', 'Row', 1, 'Order', 'b', 54, '01a2e0db-aeb8-723c-a44f-d0828a655a88', NULL, 'shop', '2027-01-04 13:20:23.225331+00', NULL, NULL, NULL, NULL, '{"file":"b","number":54}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (175, 25, '01a2e0db-aeba-715b-a2a7-596c7dde6d17', 'Row', 1, 'Order', 'c', 54, '01a2e0db-aeba-715b-a2a7-596c7dde6d17', NULL, 'shop', '2027-01-04 13:20:23.227487+00', NULL, NULL, NULL, NULL, '{"file":"c","number":54}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (176, 7, '01a2e0db-aebf-7656-bdb2-2ba48a4e0e58', 'Row', 1, 'Order', 'a', 55, '01a2e0db-aebf-7656-bdb2-2ba48a4e0e58', NULL, 'shop', '2027-01-04 13:20:23.233631+00', NULL, NULL, NULL, NULL, '{"file":"a","number":55}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (177, 46, '01a2e0db-aec1-7053-9572-61368ec05425', 'Row', 1, 'Order', 'b', 55, '01a2e0db-aec1-7053-9572-61368ec05425', NULL, 'shop', '2027-01-04 13:20:23.235085+00', NULL, NULL, NULL, NULL, '{"file":"b","number":55}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (178, 25, '01a2e0db-aec3-7568-a1fe-b7ddba432fbb', 'Row', 1, 'Order', 'c', 55, '01a2e0db-aec3-7568-a1fe-b7ddba432fbb', NULL, 'shop', '2027-01-04 13:20:23.236637+00', NULL, NULL, NULL, NULL, '{"file":"c","number":55}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (179, 7, '01a2e0db-aec5-7073-a709-253998094b0b', 'Row', 1, 'Order', 'a', 56, '01a2e0db-aec5-7073-a709-253998094b0b', NULL, 'shop', '2027-01-04 13:20:23.23889+00', NULL, NULL, NULL, NULL, '{"file":"a","number":56}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (180, 46, '01a2e0db-aec8-752e-89d1-ab8695a62508', 'Row', 1, 'Order', 'b', 56, '01a2e0db-aec8-752e-89d1-ab8695a62508', NULL, 'shop', '2027-01-04 13:20:23.242369+00', NULL, NULL, NULL, NULL, '{"file":"b","number":56}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (181, 25, '01a2e0db-aecb-75f2-a0ff-c4ded7ae4c9e', 'Row', 1, 'Order', 'c', 56, '01a2e0db-aecb-75f2-a0ff-c4ded7ae4c9e', NULL, 'shop', '2027-01-04 13:20:23.244779+00', NULL, NULL, NULL, NULL, '{"file":"c","number":56}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (182, 7, '01a2e0db-aed0-7697-8125-88b26338b4fc', 'Row', 1, 'Order', 'a', 57, '01a2e0db-aed0-7697-8125-88b26338b4fc', NULL, 'shop', '2027-01-04 13:20:23.252558+00', NULL, NULL, NULL, NULL, '{"file":"a","number":57}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (183, 46, '01a2e0db-aed6-706f-a072-3f9c822e31ab', 'Row', 1, 'Order', 'b', 57, '01a2e0db-aed6-706f-a072-3f9c822e31ab', NULL, 'shop', '2027-01-04 13:20:23.255374+00', NULL, NULL, NULL, NULL, '{"file":"b","number":57}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (184, 25, '01a2e0db-aed7-720d-8795-ea409b38d038', 'Row', 1, 'Order', 'c', 57, '01a2e0db-aed7-720d-8795-ea409b38d038', NULL, 'shop', '2027-01-04 13:20:23.25665+00', NULL, NULL, NULL, NULL, '{"file":"c","number":57}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (185, 7, '01a2e0db-aedc-76aa-97c4-11b9cb9d594a', 'Row', 1, 'Order', 'a', 58, '01a2e0db-aedc-76aa-97c4-11b9cb9d594a', NULL, 'shop', '2027-01-04 13:20:23.261218+00', NULL, NULL, NULL, NULL, '{"file":"a","number":58}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (186, 46, '01a2e0db-aee3-70a3-9648-f565356e7bf8', 'Row', 1, 'Order', 'b', 58, '01a2e0db-aee3-70a3-9648-f565356e7bf8', NULL, 'shop', '2027-01-04 13:20:23.28287+00', NULL, NULL, NULL, NULL, '{"file":"b","number":58}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (187, 25, '01a2e0db-aefa-75de-a204-babdcf0400ba', 'Row', 1, 'Order', 'c', 58, '01a2e0db-aefa-75de-a204-babdcf0400ba', NULL, 'shop', '2027-01-04 13:20:23.299559+00', NULL, NULL, NULL, NULL, '{"file":"c","number":58}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (188, 7, '01a2e0db-af0e-76db-86ea-0348c3d6c88e', 'Row', 1, 'Order', 'a', 59, '01a2e0db-af0e-76db-86ea-0348c3d6c88e', NULL, 'shop', '2027-01-04 13:20:23.325513+00', NULL, NULL, NULL, NULL, '{"file":"a","number":59}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (189, 46, '01a2e0db-af24-7548-9455-0a27a0cf4780', 'Row', 1, 'Order', 'b', 59, '01a2e0db-af24-7548-9455-0a27a0cf4780', NULL, 'shop', '2027-01-04 13:20:23.338415+00', NULL, NULL, NULL, NULL, '{"file":"b","number":59}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (190, 25, '01a2e0db-af2f-7072-9695-1891b8b3d660', 'Row', 1, 'Order', 'c', 59, '01a2e0db-af2f-7072-9695-1891b8b3d660', NULL, 'shop', '2027-01-04 13:20:23.345594+00', NULL, NULL, NULL, NULL, '{"file":"c","number":59}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (191, 7, '01a2e0db-af39-76b4-b443-cc5f07f03473', 'Row', 1, 'Order', 'a', 60, '01a2e0db-af39-76b4-b443-cc5f07f03473', NULL, 'shop', '2027-01-04 13:20:23.358408+00', NULL, NULL, NULL, NULL, '{"file":"a","number":60}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (192, 46, '01a2e0db-af41-74af-a681-f36475271c8d', 'Row', 1, 'Order', 'b', 60, '01a2e0db-af41-74af-a681-f36475271c8d', NULL, 'shop', '2027-01-04 13:20:23.365327+00', NULL, NULL, NULL, NULL, '{"file":"b","number":60}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (193, 25, '01a2e0db-af4a-75b4-87a1-a718192ebaa3', 'Row', 1, 'Order', 'c', 60, '01a2e0db-af4a-75b4-87a1-a718192ebaa3', NULL, 'shop', '2027-01-04 13:20:23.37296+00', NULL, NULL, NULL, NULL, '{"file":"c","number":60}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (194, 7, '01a2e0db-af4d-7207-90cf-f503bd9eb0f4', 'Row', 1, 'Order', 'a', 61, '01a2e0db-af4d-7207-90cf-f503bd9eb0f4', NULL, 'shop', '2027-01-04 13:20:23.37887+00', NULL, NULL, NULL, NULL, '{"file":"a","number":61}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (195, 46, '01a2e0db-af5b-721d-975b-eb1494eb24be', 'Row', 1, 'Order', 'b', 61, '01a2e0db-af5b-721d-975b-eb1494eb24be', NULL, 'shop', '2027-01-04 13:20:23.391832+00', NULL, NULL, NULL, NULL, '{"file":"b","number":61}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (196, 25, '01a2e0db-af61-7440-a08e-64d764ed939f', 'Row', 1, 'Order', 'c', 61, '01a2e0db-af61-7440-a08e-64d764ed939f', NULL, 'shop', '2027-01-04 13:20:23.395556+00', NULL, NULL, NULL, NULL, '{"file":"c","number":61}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (197, 7, '01a2e0db-af66-72d8-bfac-f57deb0859bd', 'Row', 1, 'Order', 'a', 62, '01a2e0db-af66-72d8-bfac-f57deb0859bd', NULL, 'shop', '2027-01-04 13:20:23.401921+00', NULL, NULL, NULL, NULL, '{"file":"a","number":62}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (198, 46, '01a2e0db-af74-73b6-b783-2ade09946192', 'Row', 1, 'Order', 'b', 62, '01a2e0db-af74-73b6-b783-2ade09946192', NULL, 'shop', '2027-01-04 13:20:23.420622+00', NULL, NULL, NULL, NULL, '{"file":"b","number":62}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (199, 25, '01a2e0db-af7f-759b-992f-c1d0eb130b8e', 'Row', 1, 'Order', 'c', 62, '01a2e0db-af7f-759b-992f-c1d0eb130b8e', NULL, 'shop', '2027-01-04 13:20:23.426628+00', NULL, NULL, NULL, NULL, '{"file":"c","number":62}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (200, 7, '01a2e0db-af89-72c0-bc35-6d42f212acee', 'Row', 1, 'Order', 'a', 63, '01a2e0db-af89-72c0-bc35-6d42f212acee', NULL, 'shop', '2027-01-04 13:20:23.445895+00', NULL, NULL, NULL, NULL, '{"file":"a","number":63}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (201, 46, '01a2e0db-af9c-72c4-bf42-cdc8d158b8a2', 'Row', 1, 'Order', 'b', 63, '01a2e0db-af9c-72c4-bf42-cdc8d158b8a2', NULL, 'shop', '2027-01-04 13:20:23.454663+00', NULL, NULL, NULL, NULL, '{"file":"b","number":63}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (202, 25, '01a2e0db-afa7-70c4-bb84-b769027b67c9', 'Row', 1, 'Order', 'c', 63, '01a2e0db-afa7-70c4-bb84-b769027b67c9', NULL, 'shop', '2027-01-04 13:20:23.472326+00', NULL, NULL, NULL, NULL, '{"file":"c","number":63}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (203, 7, '01a2e0db-afb6-7686-b227-869eea11fd84', 'Row', 1, 'Order', 'a', 64, '01a2e0db-afb6-7686-b227-869eea11fd84', NULL, 'shop', '2027-01-04 13:20:23.482074+00', NULL, NULL, NULL, NULL, '{"file":"a","number":64}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (204, 46, '01a2e0db-afc6-742b-a94b-7b9eb94930a2', 'Row', 1, 'Order', 'b', 64, '01a2e0db-afc6-742b-a94b-7b9eb94930a2', NULL, 'shop', '2027-01-04 13:20:23.502015+00', NULL, NULL, NULL, NULL, '{"file":"b","number":64}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (205, 25, '01a2e0db-afd5-71fe-90b8-f0354077f5f9', 'Row', 1, 'Order', 'c', 64, '01a2e0db-afd5-71fe-90b8-f0354077f5f9', NULL, 'shop', '2027-01-04 13:20:23.518778+00', NULL, NULL, NULL, NULL, '{"file":"c","number":64}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (206, 7, '01a2e0db-afe0-743e-af6d-cbc9dba2303b', 'Row', 1, 'Order', 'a', 65, '01a2e0db-afe0-743e-af6d-cbc9dba2303b', NULL, 'shop', '2027-01-04 13:20:23.530212+00', NULL, NULL, NULL, NULL, '{"file":"a","number":65}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (207, 46, '01a2e0db-afed-76a8-adee-98c5b4914b77', 'Row', 1, 'Order', 'b', 65, '01a2e0db-afed-76a8-adee-98c5b4914b77', NULL, 'shop', '2027-01-04 13:20:23.534151+00', NULL, NULL, NULL, NULL, '{"file":"b","number":65}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (208, 25, '01a2e0db-aff2-7577-a8b9-ee6c33fc9559', 'Row', 1, 'Order', 'c', 65, '01a2e0db-aff2-7577-a8b9-ee6c33fc9559', NULL, 'shop', '2027-01-04 13:20:23.553015+00', NULL, NULL, NULL, NULL, '{"file":"c","number":65}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (209, 7, '01a2e0db-b008-71ea-9523-729cccb722d0', 'Row', 1, 'Order', 'a', 66, '01a2e0db-b008-71ea-9523-729cccb722d0', NULL, 'shop', '2027-01-04 13:20:23.570306+00', NULL, NULL, NULL, NULL, '{"file":"a","number":66}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (210, 46, '01a2e0db-b01d-74a7-adc5-75d469e7dd55', 'Row', 1, 'Order', 'b', 66, '01a2e0db-b01d-74a7-adc5-75d469e7dd55', NULL, 'shop', '2027-01-04 13:20:23.593548+00', NULL, NULL, NULL, NULL, '{"file":"b","number":66}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (211, 25, '01a2e0db-b02f-75c7-aad4-cdc010507054', 'Row', 1, 'Order', 'c', 66, '01a2e0db-b02f-75c7-aad4-cdc010507054', NULL, 'shop', '2027-01-04 13:20:23.602719+00', NULL, NULL, NULL, NULL, '{"file":"c","number":66}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (212, 7, '01a2e0db-b03a-758e-b798-db7c33fb4e8e', 'Row', 1, 'Order', 'a', 67, '01a2e0db-b03a-758e-b798-db7c33fb4e8e', NULL, 'shop', '2027-01-04 13:20:23.625301+00', NULL, NULL, NULL, NULL, '{"file":"a","number":67}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (213, 46, '01a2e0db-b04d-70ab-a97d-ab3f78f6cfba', 'Row', 1, 'Order', 'b', 67, '01a2e0db-b04d-70ab-a97d-ab3f78f6cfba', NULL, 'shop', '2027-01-04 13:20:23.63358+00', NULL, NULL, NULL, NULL, '{"file":"b","number":67}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (214, 25, '01a2e0db-b054-7394-bbd7-47c0932c80fb', 'Row', 1, 'Order', 'c', 67, '01a2e0db-b054-7394-bbd7-47c0932c80fb', NULL, 'shop', '2027-01-04 13:20:23.638305+00', NULL, NULL, NULL, NULL, '{"file":"c","number":67}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (215, 7, '01a2e0db-b058-76e7-b2f8-a8d0ec923370', 'Row', 1, 'Order', 'a', 68, '01a2e0db-b058-76e7-b2f8-a8d0ec923370', NULL, 'shop', '2027-01-04 13:20:23.650838+00', NULL, NULL, NULL, NULL, '{"file":"a","number":68}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (216, 46, '01a2e0db-b066-7715-a67a-be0de2d7bd24', 'Row', 1, 'Order', 'b', 68, '01a2e0db-b066-7715-a67a-be0de2d7bd24', NULL, 'shop', '2027-01-04 13:20:23.661239+00', NULL, NULL, NULL, NULL, '{"file":"b","number":68}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (217, 25, '01a2e0db-b073-768e-903b-6b5f089c3fa2', 'Row', 1, 'Order', 'c', 68, '01a2e0db-b073-768e-903b-6b5f089c3fa2', NULL, 'shop', '2027-01-04 13:20:23.669282+00', NULL, NULL, NULL, NULL, '{"file":"c","number":68}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (218, 7, '01a2e0db-b079-731b-b173-f52e4ea6fca8', 'Row', 1, 'Order', 'a', 69, '01a2e0db-b079-731b-b173-f52e4ea6fca8', NULL, 'shop', '2027-01-04 13:20:23.674315+00', NULL, NULL, NULL, NULL, '{"file":"a","number":69}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (219, 46, '01a2e0db-b07a-70bb-b60e-990897da1883', 'Row', 1, 'Order', 'b', 69, '01a2e0db-b07a-70bb-b60e-990897da1883', NULL, 'shop', '2027-01-04 13:20:23.67906+00', NULL, NULL, NULL, NULL, '{"file":"b","number":69}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (220, 25, '01a2e0db-b085-7450-9e9d-64fb8b8c2c33', 'Row', 1, 'Order', 'c', 69, '01a2e0db-b085-7450-9e9d-64fb8b8c2c33', NULL, 'shop', '2027-01-04 13:20:23.691233+00', NULL, NULL, NULL, NULL, '{"file":"c","number":69}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (221, 7, '01a2e0db-b08d-76bf-a585-a4e94f3dbcbc', 'Row', 1, 'Order', 'a', 70, '01a2e0db-b08d-76bf-a585-a4e94f3dbcbc', NULL, 'shop', '2027-01-04 13:20:23.696749+00', NULL, NULL, NULL, NULL, '{"file":"a","number":70}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (222, 46, '01a2e0db-b091-70f2-a89e-53fe0ba8ba85', 'Row', 1, 'Order', 'b', 70, '01a2e0db-b091-70f2-a89e-53fe0ba8ba85', NULL, 'shop', '2027-01-04 13:20:23.707567+00', NULL, NULL, NULL, NULL, '{"file":"b","number":70}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (223, 25, '01a2e0db-b09e-7242-aa54-a628feb28d24', 'Row', 1, 'Order', 'c', 70, '01a2e0db-b09e-7242-aa54-a628feb28d24', NULL, 'shop', '2027-01-04 13:20:23.714589+00', NULL, NULL, NULL, NULL, '{"file":"c","number":70}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (224, 7, '01a2e0db-b0b6-77f1-b6e5-bef424a47747', 'Noted', 1, 'Order', 'a', 71, '01a2e0db-b0b6-77f1-b6e5-bef424a47747', NULL, 'shop', '2027-01-04 13:20:23.735147+00', NULL, NULL, NULL, NULL, '{"text":"spam"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (225, 46, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 'Noted', 1, 'Order', 'b', 71, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', NULL, 'shop', '2027-01-04 13:20:23.745237+00', NULL, NULL, NULL, NULL, '{"text":"ahead"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (226, 50, '01a2e0db-d83e-7078-a2ab-5df42d279ffe', 'Charge', 1, 'Order', 'killed', 1, '01a2e0db-d83e-7078-a2ab-5df42d279ffe', NULL, 'shop', '2027-01-04 13:20:33.856722+00', NULL, NULL, NULL, NULL, '{"order":"killed"}');
INSERT INTO messaging.outbox_message OVERRIDING SYSTEM VALUE VALUES (227, 19, '01a2e0db-d843-7469-a351-c068a9d51130', 'Charge', 1, 'Order', 'answered', 1, '01a2e0db-d843-7469-a351-c068a9d51130', NULL, 'shop', '2027-01-04 13:20:33.864014+00', NULL, NULL, NULL, NULL, '{"order":"answered"}');
INSERT INTO messaging.outbox_migration VALUES (1, 'outbox', 1, '2027-01-04 13:20:11.227111+00');
INSERT INTO messaging.outbox_migration VALUES (8, 'upgrade', 1, '2027-01-04 13:20:11.231298+00');
INSERT INTO messaging.outbox_migration VALUES (9, 'history', 1, '2027-01-04 13:20:11.262013+00');
INSERT INTO messaging.outbox_migration VALUES (11, 'attempts', 1, '2027-01-04 13:20:11.28257+00');
INSERT INTO messaging.outbox_migration VALUES (12, 'routing', 1, '2027-01-04 13:20:11.301475+00');
INSERT INTO messaging.outbox_migration VALUES (13, 'requests', 1, '2027-01-04 13:20:11.324674+00');
INSERT INTO messaging.outbox_migration VALUES (14, 'sequences', 1, '2027-01-04 13:20:11.334363+00');
INSERT INTO messaging.outbox_migration VALUES (15, 'subscriptions', 1, '2027-01-04 13:20:11.345362+00');
INSERT INTO messaging.outbox_migration VALUES (16, 'recurring', 1, '2027-01-04 13:20:11.397129+00');
INSERT INTO messaging.outbox_migration VALUES (17, 'delays', 1, '2027-01-04 13:20:11.413482+00');
INSERT INTO messaging.outbox_migration VALUES (18, 'settings', 1, '2027-01-04 13:20:11.467662+00');
INSERT INTO messaging.outbox_migration VALUES (19, 'tenancy', 1, '2027-01-04 13:20:11.482293+00');
INSERT INTO messaging.outbox_migration VALUES (21, 'rates', 1, '2027-01-04 13:20:11.517954+00');
INSERT INTO messaging.outbox_migration VALUES (22, 'jobs', 1, '2027-01-04 13:20:11.549775+00');
INSERT INTO messaging.outbox_migration VALUES (23, 'backlogs', 1, '2027-01-04 13:20:11.551856+00');
INSERT INTO messaging.outbox_operator_note OVERRIDING SYSTEM VALUE VALUES (1, '01a2e0db-c081-70a3-895d-e6e0749ed9e9', 'discard', 10, NULL, 'note', '01a2e0db-b0b6-77f1-b6e5-bef424a47747', 'Noted', 'eve', 'not needed', '2027-01-04 13:20:28.635866+00');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (1, 1, 1, '2027-01-04 13:20:12.80238+00', 'the result of the request is unknown: no response');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (2, 2, 1, '2027-01-04 13:20:12.809979+00', 'the request was rejected: no such account');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (3, 3, 1, '2027-01-04 13:20:12.840167+00', 'the request was rejected: no such account');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (4, 4, 1, '2027-01-04 13:20:12.840897+00', 'the result of the request is unknown: no response');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (5, 1, 2, '2027-01-04 13:20:13.027015+00', 'the result of the request is unknown: no response');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (6, 7, 1, '2027-01-04 13:20:18.711526+00', 'the request was not sent or not accepted: busy');
INSERT INTO messaging.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (7, 10, 1, '2027-01-04 13:20:26.990376+00', 'unwanted');
INSERT INTO messaging.outbox_parked_lane VALUES ('charge', 'Orderdeclined', NULL, 'operator', NULL, 1, '2027-01-04 13:20:12.840078+00', 'Charge', 1, NULL, 3, 161233542322910);
INSERT INTO messaging.outbox_parked_lane VALUES ('ping', 'Orderno-pong', NULL, 'operator', NULL, 1, '2027-01-04 13:20:12.840801+00', 'Ping', 1, NULL, 4, 80262868691404);
INSERT INTO messaging.outbox_parked_lane VALUES ('sms.send', 'Ordertoo-many', NULL, 'retry', '2027-01-04 13:21:48.711568+00', 1, '2027-01-04 13:20:18.711433+00', 'Text', 1, NULL, 7, 168900450140709);
INSERT INTO messaging.outbox_parked_lane VALUES ('sms.send', 'Orderturn-2', NULL, 'retry', '2027-01-04 13:21:49.975228+00', 0, NULL, 'Text', 1, NULL, 8, NULL);
INSERT INTO messaging.outbox_parked_lane VALUES ('sms.send', 'Orderturn-1', NULL, 'retry', '2027-01-04 13:21:50.96134+00', 0, NULL, 'Text', 1, NULL, 9, NULL);
INSERT INTO messaging.outbox_parked_lane VALUES ('export', 'Orderlong', NULL, 'retry', '2027-01-04 13:20:55.173381+00', 0, NULL, 'Export', 1, NULL, 6, NULL);
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (3, 'charge', 'Orderdeclined', NULL, 2, 'declined', '2027-01-04 13:20:12.767082+00', NULL, '01a2e0db-842a-7232-b940-8cdfa4d50b02', 'Charge', 1, 'Order', 'declined', 1, '01a2e0db-842a-7232-b940-8cdfa4d50b02', NULL, 'shop', '2027-01-04 13:20:12.340361+00', 340361000, NULL, NULL, NULL, NULL, '{"order":"declined"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (4, 'ping', 'Orderno-pong', NULL, 6, '01a2e0db-8444-714b-96c6-5b50b804f42f', '2027-01-04 13:20:12.776943+00', NULL, '01a2e0db-8444-714b-96c6-5b50b804f42f', 'Ping', 1, 'Order', 'no-pong', 1, '01a2e0db-8444-714b-96c6-5b50b804f42f', NULL, 'shop', '2027-01-04 13:20:12.361074+00', 361074000, NULL, NULL, NULL, NULL, '{"order":"no-pong"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (2, 'mail', NULL, NULL, 5, 'bounced', '2027-01-04 13:20:12.763686+00', '2027-01-04 13:20:12.871539+00', '01a2e0db-8451-7653-9fda-c78a0df18934', 'Mail', 1, 'Order', 'bounced', 1, '01a2e0db-8451-7653-9fda-c78a0df18934', NULL, 'shop', '2027-01-04 13:20:12.374269+00', 374269000, NULL, NULL, NULL, NULL, '{"order":"bounced"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (1, 'mail', NULL, NULL, 1, 'silent', '2027-01-04 13:20:12.722278+00', '2027-01-04 13:20:13.086539+00', '01a2e0db-845e-70d9-a2b4-481a5c829c3f', 'Mail', 1, 'Order', 'silent', 1, '01a2e0db-845e-70d9-a2b4-481a5c829c3f', NULL, 'shop', '2027-01-04 13:20:12.383005+00', 383005000, NULL, NULL, NULL, NULL, '{"order":"silent"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (6, 'export', 'Orderlong', NULL, 4, '01a2e0db-8407-773b-83a6-32b051534cd4', '2027-01-04 13:20:13.760547+00', NULL, '01a2e0db-8407-773b-83a6-32b051534cd4', 'Export', 1, 'Order', 'long', 1, '01a2e0db-8407-773b-83a6-32b051534cd4', NULL, 'shop', '2027-01-04 13:20:12.303519+00', 303519000, NULL, NULL, NULL, NULL, '{"order":"long"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (7, 'sms.send', 'Ordertoo-many', NULL, 8, '01a2e0db-9c81-71b2-87e6-069d82c0f313', '2027-01-04 13:20:18.578029+00', NULL, '01a2e0db-9c81-71b2-87e6-069d82c0f313', 'Text', 1, 'Order', 'too-many', 1, '01a2e0db-9c81-71b2-87e6-069d82c0f313', NULL, 'shop', '2027-01-04 13:20:18.562873+00', 562873000, NULL, NULL, NULL, NULL, '{"order":"too-many"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (8, 'sms.send', 'Orderturn-2', NULL, 9, '01a2e0db-a300-73f2-a66e-55a18fbda920', '2027-01-04 13:20:20.253332+00', NULL, '01a2e0db-a300-73f2-a66e-55a18fbda920', 'Text', 1, 'Order', 'turn-2', 1, '01a2e0db-a300-73f2-a66e-55a18fbda920', NULL, 'shop', '2027-01-04 13:20:20.227201+00', 227201000, NULL, NULL, NULL, NULL, '{"order":"turn-2"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (9, 'sms.send', 'Orderturn-1', NULL, 10, '01a2e0db-a2fe-7606-a7ad-3d59c514257d', '2027-01-04 13:20:20.273037+00', NULL, '01a2e0db-a2fe-7606-a7ad-3d59c514257d', 'Text', 1, 'Order', 'turn-1', 1, '01a2e0db-a2fe-7606-a7ad-3d59c514257d', NULL, 'shop', '2027-01-04 13:20:20.224088+00', 224088000, NULL, NULL, NULL, NULL, '{"order":"turn-1"}');
INSERT INTO messaging.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (10, 'note', NULL, NULL, NULL, '01a2e0db-b0b6-77f1-b6e5-bef424a47747', '2027-01-04 13:20:26.990115+00', '2027-01-04 13:20:28.635708+00', '01a2e0db-b0b6-77f1-b6e5-bef424a47747', 'Noted', 1, 'Order', 'a', 71, '01a2e0db-b0b6-77f1-b6e5-bef424a47747', NULL, 'shop', '2027-01-04 13:20:23.735147+00', 735147000, NULL, NULL, NULL, NULL, '{"text":"spam"}');
INSERT INTO messaging.outbox_retention VALUES ('outbox', '', 1576800000000, 0, false, '2027-01-04 13:20:12.264641+00');
INSERT INTO messaging.outbox_retention VALUES ('journal', '', 1576800000000, 0, false, '2027-01-04 13:20:12.265228+00');
INSERT INTO messaging.outbox_retention VALUES ('inbox', '', 1576800000000, 0, false, '2027-01-04 13:20:12.268878+00');
INSERT INTO messaging.outbox_retention VALUES ('requests', '', 1576800000000, 0, false, '2027-01-04 13:20:12.269369+00');
INSERT INTO messaging.outbox_retention VALUES ('dead_letters', '', 9223372036854775807, 0, false, '2027-01-04 13:20:12.271557+00');
INSERT INTO messaging.outbox_shard VALUES (4, 34, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 34, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:33.345533+00', 0);
INSERT INTO messaging.outbox_shard VALUES (5, 34, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 34, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:33.345551+00', 0);
INSERT INTO messaging.outbox_shard VALUES (6, 34, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 34, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:33.345555+00', 0);
INSERT INTO messaging.outbox_shard VALUES (7, 34, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 34, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:33.345558+00', 0);
INSERT INTO messaging.outbox_shard VALUES (24, 39, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 39, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:33.345561+00', 0);
INSERT INTO messaging.outbox_shard VALUES (25, 39, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 39, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:33.345564+00', 0);
INSERT INTO messaging.outbox_shard VALUES (0, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314007+00', 0);
INSERT INTO messaging.outbox_shard VALUES (1, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314026+00', 0);
INSERT INTO messaging.outbox_shard VALUES (2, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.31403+00', 0);
INSERT INTO messaging.outbox_shard VALUES (3, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314033+00', 0);
INSERT INTO messaging.outbox_shard VALUES (8, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314046+00', 0);
INSERT INTO messaging.outbox_shard VALUES (9, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314049+00', 0);
INSERT INTO messaging.outbox_shard VALUES (10, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314051+00', 0);
INSERT INTO messaging.outbox_shard VALUES (11, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314054+00', 0);
INSERT INTO messaging.outbox_shard VALUES (12, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314057+00', 0);
INSERT INTO messaging.outbox_shard VALUES (13, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314059+00', 0);
INSERT INTO messaging.outbox_shard VALUES (14, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314062+00', 0);
INSERT INTO messaging.outbox_shard VALUES (15, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314064+00', 0);
INSERT INTO messaging.outbox_shard VALUES (16, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314067+00', 0);
INSERT INTO messaging.outbox_shard VALUES (17, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.31407+00', 0);
INSERT INTO messaging.outbox_shard VALUES (18, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314072+00', 0);
INSERT INTO messaging.outbox_shard VALUES (19, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314075+00', 0);
INSERT INTO messaging.outbox_shard VALUES (20, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314077+00', 0);
INSERT INTO messaging.outbox_shard VALUES (21, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.31408+00', 0);
INSERT INTO messaging.outbox_shard VALUES (22, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314083+00', 0);
INSERT INTO messaging.outbox_shard VALUES (23, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314085+00', 0);
INSERT INTO messaging.outbox_shard VALUES (28, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314099+00', 0);
INSERT INTO messaging.outbox_shard VALUES (29, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314102+00', 0);
INSERT INTO messaging.outbox_shard VALUES (30, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314105+00', 0);
INSERT INTO messaging.outbox_shard VALUES (31, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314107+00', 0);
INSERT INTO messaging.outbox_shard VALUES (32, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.31411+00', 0);
INSERT INTO messaging.outbox_shard VALUES (33, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314112+00', 0);
INSERT INTO messaging.outbox_shard VALUES (34, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314115+00', 0);
INSERT INTO messaging.outbox_shard VALUES (35, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314118+00', 0);
INSERT INTO messaging.outbox_shard VALUES (36, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.31412+00', 0);
INSERT INTO messaging.outbox_shard VALUES (37, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314123+00', 0);
INSERT INTO messaging.outbox_shard VALUES (26, 39, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 39, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:33.345567+00', 0);
INSERT INTO messaging.outbox_shard VALUES (27, 39, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 39, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:33.34557+00', 0);
INSERT INTO messaging.outbox_shard VALUES (44, 38, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 38, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:33.345573+00', 0);
INSERT INTO messaging.outbox_shard VALUES (45, 38, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 38, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:33.345576+00', 0);
INSERT INTO messaging.outbox_shard VALUES (46, 38, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 38, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:33.345578+00', 0);
INSERT INTO messaging.outbox_shard VALUES (38, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314125+00', 0);
INSERT INTO messaging.outbox_shard VALUES (39, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314128+00', 0);
INSERT INTO messaging.outbox_shard VALUES (40, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314131+00', 0);
INSERT INTO messaging.outbox_shard VALUES (41, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314133+00', 0);
INSERT INTO messaging.outbox_shard VALUES (42, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314136+00', 0);
INSERT INTO messaging.outbox_shard VALUES (43, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314139+00', 0);
INSERT INTO messaging.outbox_shard VALUES (48, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314152+00', 0);
INSERT INTO messaging.outbox_shard VALUES (49, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314155+00', 0);
INSERT INTO messaging.outbox_shard VALUES (50, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314158+00', 0);
INSERT INTO messaging.outbox_shard VALUES (51, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314161+00', 0);
INSERT INTO messaging.outbox_shard VALUES (52, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314163+00', 0);
INSERT INTO messaging.outbox_shard VALUES (53, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314166+00', 0);
INSERT INTO messaging.outbox_shard VALUES (54, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314169+00', 0);
INSERT INTO messaging.outbox_shard VALUES (55, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314171+00', 0);
INSERT INTO messaging.outbox_shard VALUES (56, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314174+00', 0);
INSERT INTO messaging.outbox_shard VALUES (57, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314177+00', 0);
INSERT INTO messaging.outbox_shard VALUES (58, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.31418+00', 0);
INSERT INTO messaging.outbox_shard VALUES (59, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314182+00', 0);
INSERT INTO messaging.outbox_shard VALUES (60, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314185+00', 0);
INSERT INTO messaging.outbox_shard VALUES (61, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314188+00', 0);
INSERT INTO messaging.outbox_shard VALUES (62, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.31419+00', 0);
INSERT INTO messaging.outbox_shard VALUES (63, 225, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 225, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:28.314193+00', 0);
INSERT INTO messaging.outbox_shard VALUES (47, 38, 1, '01a2e0db-83f6-7702-9f73-b8b5e919d4e2', 38, 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', 1, '2027-01-04 13:20:33.345581+00', 0);
INSERT INTO messaging.outbox_start VALUES (true, 0, 1);
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 0, 'reading', 225, 1, 1799068812207406, '2027-01-04 13:21:02.407255+00', 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 2, 'reading', 225, 1, 1799068812207406, '2027-01-04 13:21:02.407293+00', 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 3, 'reading', 225, 1, 1799068812207406, '2027-01-04 13:21:02.407304+00', 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 4, 'reading', 225, 1, 1799068812207406, '2027-01-04 13:21:02.407313+00', 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 5, 'reading', 225, 1, 1799068812207406, '2027-01-04 13:21:02.407322+00', 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 7, 'reading', 225, 1, 1799068812207406, '2027-01-04 13:21:02.40734+00', 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 8, 'reading', 225, 1, 1799068812207406, '2027-01-04 13:21:02.407349+00', 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 9, 'reading', 225, 1, 1799068812207406, '2027-01-04 13:21:02.407357+00', 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 10, 'reading', 225, 1, 1799068812207406, '2027-01-04 13:21:02.407365+00', 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 12, 'reading', 225, 1, 1799068812207406, '2027-01-04 13:21:02.40738+00', 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 13, 'reading', 225, 1, 1799068812207406, '2027-01-04 13:21:02.407387+00', 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 14, 'reading', 225, 1, 1799068812207406, '2027-01-04 13:21:02.407394+00', 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 15, 'reading', 225, 1, 1799068812207406, '2027-01-04 13:21:02.407401+00', 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', '');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 1, 'reading', 34, 3, 1799068812207406, '2027-01-04 13:21:02.407281+00', 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', '{"epoch":3,"anchor":[225,225,"01a2e0db-b0bd-77b1-8c65-13b2f5bd616a"],"front":225,"behind":{"import":34,"index":43}}');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 6, 'reading', 39, 3, 1799068812207406, '2027-01-04 13:21:02.407331+00', 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', '{"epoch":3,"anchor":[225,225,"01a2e0db-b0bd-77b1-8c65-13b2f5bd616a"],"front":225,"behind":{"import":39,"index":42}}');
INSERT INTO messaging.outbox_subscription VALUES ('shop', '', 11, 'reading', 38, 3, 1799068812207406, '2027-01-04 13:21:02.407373+00', 225, '01a2e0db-b0bd-77b1-8c65-13b2f5bd616a', '{"epoch":3,"anchor":[225,225,"01a2e0db-b0bd-77b1-8c65-13b2f5bd616a"],"front":225,"behind":{"import":38,"index":47}}');
INSERT INTO public.sheet VALUES ('effects', '["paid: old answer ü", "note final failure of bounced", "note failure of declined", "note final failure of silent", "behind: old answer ü", "note ahead"]', 7);
INSERT INTO public.sheet VALUES ('import c', '["1", "2", "3", "4", "5", "6", "7", "8", "9", "10"]', 11);
INSERT INTO public.sheet VALUES ('index a', '["1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "11", "12", "13"]', 14);
INSERT INTO public.sheet VALUES ('index b', '["1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "11", "12", "13", "14"]', 15);
INSERT INTO public.sheet VALUES ('index c', '["1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "11", "12", "13"]', 14);
INSERT INTO public.sheet VALUES ('import b', '["1", "2", "3", "4", "5", "6", "7", "8", "9", "10"]', 11);
INSERT INTO public.sheet VALUES ('import a', '["1", "2", "3", "4", "5", "6", "7", "8", "9", "10"]', 11);
INSERT INTO public.sheet VALUES ('requests', '["silent 28ecb397-7f9a-84fb-a921-e1ba1efabb49", "declined 5ae88445-d7de-8696-bc64-0e962eae9e5a", "long 5b9890f0-c046-83df-b2c9-fb9cb8d2d88a", "no-pong e34b6a78-3177-88c6-ab7c-cee2e343b876", "paid 44214344-a34e-8d73-bde0-e8116648cebf", "bounced 83ad13d0-b2c5-8066-8a43-3b08bf7e9ead", "silent 28ecb397-7f9a-84fb-a921-e1ba1efabb49", "behind 52392dac-7f0c-8c8c-ae3f-91e0049d3e8e", "too-many none", "answered 9f20dee0-d15f-8362-a196-dbc09c0f9639", "killed 2344b3e3-4bb5-8f44-8efc-436c6a9c310b"]', 2);
SELECT pg_catalog.setval('messaging.inbox_call_id_seq', 12, true);
SELECT pg_catalog.setval('messaging.inbox_consumer_id_seq', 8, true);
SELECT pg_catalog.setval('messaging.outbox_journal_id_seq', 5, true);
SELECT pg_catalog.setval('messaging.outbox_message_id_seq', 227, true);
SELECT pg_catalog.setval('messaging.outbox_operator_note_id_seq', 1, true);
SELECT pg_catalog.setval('messaging.outbox_parked_attempt_id_seq', 7, true);
SELECT pg_catalog.setval('messaging.outbox_parked_message_id_seq', 10, true);
SELECT pg_catalog.setval('messaging.outbox_recurring_id_seq', 1, false);
SELECT pg_catalog.setval('messaging.outbox_scheduled_id_seq', 1, false);
ALTER TABLE ONLY messaging.inbox_attempt
    ADD CONSTRAINT inbox_attempt_pkey PRIMARY KEY (consumer, message_id);
ALTER TABLE ONLY messaging.inbox_call
    ADD CONSTRAINT inbox_call_message_id_name_key UNIQUE (message_id, name);
ALTER TABLE ONLY messaging.inbox_call
    ADD CONSTRAINT inbox_call_name_event_type_idempotency_key_key UNIQUE (name, event_type, idempotency_key);
ALTER TABLE ONLY messaging.inbox_call
    ADD CONSTRAINT inbox_call_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.inbox_consumer
    ADD CONSTRAINT inbox_consumer_pkey PRIMARY KEY (consumer, event_type, oldest_version, newest_version);
ALTER TABLE ONLY messaging.inbox_delay
    ADD CONSTRAINT inbox_delay_pkey PRIMARY KEY (minute, consumer, instance);
ALTER TABLE ONLY messaging.inbox_failure
    ADD CONSTRAINT inbox_failure_pkey PRIMARY KEY (parked_id);
ALTER TABLE ONLY messaging.inbox_group
    ADD CONSTRAINT inbox_group_pkey PRIMARY KEY (only_row);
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
ALTER TABLE ONLY public.sheet
    ADD CONSTRAINT sheet_pkey PRIMARY KEY (id);
CREATE INDEX inbox_call_finished ON messaging.inbox_call USING btree (changed_at) WHERE (state <> ALL (ARRAY['running'::text, 'unknown'::text]));
CREATE INDEX inbox_call_unsettled ON messaging.inbox_call USING btree (id) WHERE (state = ANY (ARRAY['running'::text, 'unknown'::text]));
CREATE INDEX inbox_message_id ON messaging.inbox_message USING btree (message_id);
CREATE INDEX inbox_message_processed_at ON messaging.inbox_message USING btree (processed_at);
CREATE INDEX inbox_saga_due ON messaging.inbox_saga USING btree (saga, due_at) WHERE (due_at IS NOT NULL);
CREATE INDEX inbox_saga_ended ON messaging.inbox_saga USING btree (COALESCE(ended_at, started_at)) WHERE (status <> 'running'::text);
CREATE INDEX inbox_saga_running ON messaging.inbox_saga USING btree (saga, overdue_at) WHERE (status = 'running'::text);
CREATE INDEX inbox_saga_status ON messaging.inbox_saga USING btree (status, key);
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
ALTER TABLE ONLY messaging.outbox_parked_attempt
    ADD CONSTRAINT outbox_parked_attempt_parked_id_fkey FOREIGN KEY (parked_id) REFERENCES messaging.outbox_parked_message(id) ON DELETE CASCADE;
ALTER TABLE ONLY messaging.outbox_parked_message
    ADD CONSTRAINT outbox_parked_message_consumer_lane_fkey FOREIGN KEY (consumer, lane) REFERENCES messaging.outbox_parked_lane(consumer, lane);
ALTER TABLE ONLY messaging.outbox_shard
    ADD CONSTRAINT outbox_shard_owner_fkey FOREIGN KEY (owner) REFERENCES messaging.outbox_lease(owner) ON DELETE SET NULL;
