-- A PostgreSQL database that "v5_program write" filled on main 47008b59. "v5_program read" must pass on a copy of it.
-- Restore into an empty database: psql -f this file. It is plain SQL from pg_dump 15, without comments and psql commands.
-- It holds: 2 shops of two tenants, with an integer enum and two lists in one table; the stored retention, broker and header
-- of the tenants; 16 external calls or messages for them: done (3), not claimed, claimed, not sent, unknown (to be retried,
-- looked up, and settled), refused with its failure event and a message behind it, answered with a failed handler, settled,
-- given a new key, and waiting for a turn of a rate limit (2); 3 unread events, of which one is a tick and one is tracked;
-- 2 scheduled events (due, and in 50 years). STORED in program.rs has the exact list.
SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE FUNCTION public.outbox_hides_rows(checked regclass) RETURNS boolean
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
CREATE FUNCTION public.outbox_require_log(log regclass, up_to bigint, top_id bigint, top_message_id uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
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
$$;
CREATE FUNCTION public.outbox_require_primary() RETURNS boolean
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
CREATE TABLE public.inbox_attempt (
    consumer text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    has_crashed boolean DEFAULT false NOT NULL,
    runs_alone integer DEFAULT 0 NOT NULL,
    started_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE public.inbox_call (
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
ALTER TABLE public.inbox_call ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.inbox_call_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.inbox_consumer (
    id bigint NOT NULL,
    consumer text NOT NULL COLLATE pg_catalog."C",
    event_type text NOT NULL COLLATE pg_catalog."C",
    oldest_version bigint NOT NULL,
    newest_version bigint NOT NULL,
    registered_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    seen_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    ended_at timestamp with time zone
);
ALTER TABLE public.inbox_consumer ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.inbox_consumer_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.inbox_delay (
    minute bigint NOT NULL,
    consumer text NOT NULL COLLATE pg_catalog."C",
    instance uuid NOT NULL,
    sampled_at timestamp with time zone NOT NULL,
    at_broker bigint NOT NULL,
    longest bigint NOT NULL
);
CREATE TABLE public.inbox_group (
    only_row boolean DEFAULT true NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    registered_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    consumer_list bigint DEFAULT 1 NOT NULL,
    CONSTRAINT inbox_group_only_row_check CHECK (only_row)
);
CREATE TABLE public.inbox_message (
    consumer text NOT NULL COLLATE pg_catalog."C",
    idempotency_key text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    event_type text NOT NULL,
    processed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE public.inbox_message_archive (
    consumer text NOT NULL COLLATE pg_catalog."C",
    idempotency_key text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    event_type text NOT NULL,
    processed_at timestamp with time zone NOT NULL,
    archived_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE public.inbox_partition (
    partition integer NOT NULL,
    owner uuid,
    CONSTRAINT inbox_partition_partition_check CHECK ((partition >= 0))
);
CREATE TABLE public.inbox_rate (
    name text NOT NULL,
    token_at bigint NOT NULL
);
CREATE TABLE public.inbox_rate_turn (
    parked_id bigint NOT NULL,
    consumer text NOT NULL,
    attempts bigint NOT NULL,
    name text NOT NULL,
    spacing bigint NOT NULL,
    turn_at bigint NOT NULL
);
CREATE TABLE public.inbox_retention (
    only_row boolean DEFAULT true NOT NULL,
    removed_until timestamp with time zone NOT NULL,
    CONSTRAINT inbox_retention_only_row_check CHECK (only_row)
);
CREATE TABLE public.inbox_saga (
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
CREATE TABLE public.inbox_sequence (
    consumer text NOT NULL COLLATE pg_catalog."C",
    stream text NOT NULL COLLATE pg_catalog."C",
    number bigint,
    aggregate text,
    occurred_at timestamp with time zone,
    highest_early bigint,
    changed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE public.inbox_source (
    service text NOT NULL COLLATE pg_catalog."C",
    last_id bigint NOT NULL
);
CREATE TABLE public.line (
    shop_id text NOT NULL,
    kind character varying(255) NOT NULL,
    place bigint NOT NULL,
    what text NOT NULL,
    row_id bigint NOT NULL
);
ALTER TABLE public.line ALTER COLUMN row_id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.line_row_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.outbox_broker (
    only_row boolean DEFAULT true NOT NULL,
    kind text NOT NULL,
    CONSTRAINT outbox_broker_only_row_check CHECK (only_row)
);
CREATE TABLE public.outbox_discarded_archive (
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
CREATE TABLE public.outbox_incident (
    kind text NOT NULL COLLATE pg_catalog."C",
    detected_at timestamp with time zone,
    detail text DEFAULT ''::text NOT NULL,
    "position" bigint DEFAULT 0 NOT NULL,
    last_seen text DEFAULT ''::text NOT NULL
);
CREATE TABLE public.outbox_journal (
    id bigint NOT NULL,
    instance uuid NOT NULL,
    from_position bigint NOT NULL,
    to_position bigint NOT NULL,
    messages integer NOT NULL,
    published_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE public.outbox_journal_archive (
    id bigint NOT NULL,
    instance uuid NOT NULL,
    from_position bigint NOT NULL,
    to_position bigint NOT NULL,
    messages integer NOT NULL,
    published_at timestamp with time zone NOT NULL,
    archived_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
ALTER TABLE public.outbox_journal ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.outbox_journal_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.outbox_lease (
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
CREATE TABLE public.outbox_message (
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
CREATE TABLE public.outbox_message_archive (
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
ALTER TABLE public.outbox_message ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.outbox_message_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.outbox_migration (
    version bigint NOT NULL,
    name text NOT NULL,
    compatible_from bigint,
    applied_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE public.outbox_operator_note (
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
CREATE TABLE public.outbox_operator_note_archive (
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
ALTER TABLE public.outbox_operator_note ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.outbox_operator_note_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.outbox_parked_attempt (
    id bigint NOT NULL,
    parked_id bigint NOT NULL,
    attempt integer NOT NULL,
    failed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    cause text NOT NULL
);
CREATE TABLE public.outbox_parked_lane (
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
CREATE TABLE public.outbox_parked_message (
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
CREATE VIEW public.outbox_parked AS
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
               FROM public.outbox_parked_attempt attempt
              WHERE (attempt.parked_id = message.id)
              ORDER BY attempt.id DESC
             LIMIT 1), 0)
            ELSE COALESCE(head.attempts, 0)
        END AS attempts,
    head.failing_since,
    head.next_attempt_at,
    ( SELECT attempt.cause
           FROM public.outbox_parked_attempt attempt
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
                   FROM public.outbox_parked_message ahead
                  WHERE ((ahead.consumer = parked.consumer) AND (ahead.lane = parked.lane) AND (ahead.id < parked.id))
                  ORDER BY ahead.id
                 LIMIT 1) AS waits_behind
           FROM public.outbox_parked_message parked) message
     LEFT JOIN public.outbox_parked_lane head ON (((head.consumer = message.consumer) AND (head.lane = message.lane) AND (message.waits_behind IS NULL))));
ALTER TABLE public.outbox_parked_attempt ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.outbox_parked_attempt_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
ALTER TABLE public.outbox_parked_message ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.outbox_parked_message_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.outbox_recurring (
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
ALTER TABLE public.outbox_recurring ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.outbox_recurring_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.outbox_request (
    id uuid NOT NULL,
    fingerprint uuid NOT NULL,
    operation text NOT NULL,
    answer text DEFAULT ''::text NOT NULL,
    claimed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE public.outbox_retention (
    subject text NOT NULL COLLATE pg_catalog."C",
    consumer text NOT NULL COLLATE pg_catalog."C",
    age bigint NOT NULL,
    at_least bigint NOT NULL,
    archives boolean NOT NULL,
    declared_at timestamp with time zone NOT NULL
);
CREATE TABLE public.outbox_routing (
    source text NOT NULL,
    routing text NOT NULL
);
CREATE TABLE public.outbox_scheduled (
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
ALTER TABLE public.outbox_scheduled ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.outbox_scheduled_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.outbox_shard (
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
CREATE TABLE public.outbox_start (
    only_row boolean DEFAULT true NOT NULL,
    "position" bigint NOT NULL,
    first_id bigint,
    CONSTRAINT outbox_start_only_row_check CHECK (only_row)
);
CREATE TABLE public.outbox_subscription (
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    consumer text NOT NULL COLLATE pg_catalog."C",
    partition smallint NOT NULL,
    state text DEFAULT 'reading'::text NOT NULL,
    "position" bigint NOT NULL,
    epoch bigint DEFAULT 0 NOT NULL,
    inbox bigint,
    active_until timestamp with time zone,
    anchor_id bigint,
    anchor_message_id uuid
)
WITH (fillfactor='50');
CREATE TABLE public.outbox_tenancy (
    only_row boolean NOT NULL,
    header text NOT NULL,
    default_tenant text,
    CONSTRAINT outbox_tenancy_only_row_check CHECK (only_row)
);
CREATE TABLE public.shop (
    id text NOT NULL,
    plan smallint NOT NULL,
    tracked jsonb,
    version bigint NOT NULL
);
INSERT INTO public.inbox_call OVERRIDING SYSTEM VALUE VALUES (1, 'bank.pay-out', 'pay-out', '@green/operator', '01a2d819-b6a4-70d9-966c-634dcfd9b118', 'PayOut', 'a00c46e1-11ce-828f-9d2a-12d7e80f8949', 'unknown', 1, '2027-01-02 20:31:34.880719+00', '2027-01-02 20:31:36.955458+00', NULL, 'the result of the request is unknown: no response', '2027-01-02 20:31:35.055458+00');
INSERT INTO public.inbox_call OVERRIDING SYSTEM VALUE VALUES (2, 'bank.charge', 'charge', '@green/refused', '01a2d819-b7a9-7476-a61f-3bbf12bf1c4c', 'Charge', '24c8ff29-71c7-8aa7-bdf7-bbf9d3bde3c0', 'not_sent', 1, NULL, NULL, NULL, 'the request was rejected: no such account', '2027-01-02 20:31:35.082618+00');
INSERT INTO public.inbox_call OVERRIDING SYSTEM VALUE VALUES (5, 'bank.charge', 'charge', '@blue/answered', '01a2d819-b722-7078-8abd-1afaea3e65b7', 'Charge', '5e48dd77-b805-8f1b-94ad-f73aca294194', 'answered', 1, '2027-01-02 20:31:35.317345+00', NULL, '"old answer ü"', NULL, '2027-01-02 20:31:35.374811+00');
INSERT INTO public.inbox_call OVERRIDING SYSTEM VALUE VALUES (6, 'bank.charge', 'charge', '@blue/done', '01a2d819-b703-7079-b4ad-5220c468eae1', 'Charge', '6bb7b107-3d6b-88f8-a457-32ec83e991f0', 'answered', 1, '2027-01-02 20:31:35.452156+00', NULL, '"old answer ü"', NULL, '2027-01-02 20:31:35.506581+00');
INSERT INTO public.inbox_call OVERRIDING SYSTEM VALUE VALUES (7, 'sms.send', 'sms.send', '@blue/text-1', '01a2d819-c5ed-730f-9c2c-b23927c2cf9b', 'Text', '1bf08e0d-5d55-80f5-8736-97f3c70a0aa2', 'answered', 1, '2027-01-02 20:31:37.682877+00', NULL, 'null', NULL, '2027-01-02 20:31:37.738421+00');
INSERT INTO public.inbox_call OVERRIDING SYSTEM VALUE VALUES (8, 'sms.send', 'sms.send', '@blue/text-2', '01a2d819-c807-7399-a928-8e06b4d46ae5', 'Text', '0342456c-5ebf-8b18-a6dc-7e53a40ff21a', 'answered', 1, '2027-01-02 20:32:07.664162+00', NULL, 'null', NULL, '2027-01-02 20:32:07.755874+00');
INSERT INTO public.inbox_call OVERRIDING SYSTEM VALUE VALUES (9, 'sms.send', 'sms.send', '@blue/turn-1', '01a2d81a-3d01-72cb-9d3a-a4cc4dc87dd3', 'Text', 'afe89d07-aca5-8a1c-a1dd-4ee5d92769dd', 'not_sent', 0, NULL, NULL, NULL, NULL, '2027-01-02 20:32:08.481493+00');
INSERT INTO public.inbox_call OVERRIDING SYSTEM VALUE VALUES (10, 'sms.send', 'sms.send', '@blue/turn-2', '01a2d81a-3e27-750b-9068-344c6a80a881', 'Text', '3f1fa385-8df2-8f9e-9387-6dfbbd5fc7e9', 'not_sent', 0, NULL, NULL, NULL, NULL, '2027-01-02 20:32:08.656478+00');
INSERT INTO public.inbox_call OVERRIDING SYSTEM VALUE VALUES (11, 'bank.debit', 'debit', '@blue/asked', '01a2d81a-3fc2-755a-b0fb-887b6b387f78', 'Debit', 'd8d906cf-bb6b-8f74-aa79-6122d51df44a', 'unknown', 1, '2027-01-02 20:32:08.952753+00', '2027-01-02 20:32:11.007823+00', NULL, 'the result of the request is unknown: no response', '2027-01-02 20:32:09.098824+00');
INSERT INTO public.inbox_call OVERRIDING SYSTEM VALUE VALUES (12, 'bank.charge', 'charge', '@blue/not-sent', '01a2d81a-4023-74a9-a262-5840ecba1fed', 'Charge', '15a9ba41-18f1-85c9-89d4-873a08b422db', 'not_sent', 1, NULL, NULL, NULL, 'the request was not sent or not accepted: busy', '2027-01-02 20:32:09.139207+00');
INSERT INTO public.inbox_call OVERRIDING SYSTEM VALUE VALUES (13, 'bank.charge', 'charge', '@blue/unknown', '01a2d81a-433c-712c-8542-72f22fb187fa', 'Charge', '8af00735-1cb0-89e4-8d81-d1da29d5ec2d', 'unknown', 1, '2027-01-02 20:32:09.75972+00', NULL, NULL, 'the result of the request is unknown: no response', '2027-01-02 20:32:09.881745+00');
INSERT INTO public.inbox_call OVERRIDING SYSTEM VALUE VALUES (14, 'bank.charge', 'charge', '@blue/claimed', '01a2d81a-4645-7020-a886-ff0a4a043c9c', 'Charge', '99d79fb6-93eb-8574-815e-ead259e78f99', 'running', 1, '2027-01-02 20:32:10.503673+00', '2027-01-02 20:32:50.503673+00', NULL, NULL, '2027-01-02 20:32:10.503686+00');
INSERT INTO public.inbox_call OVERRIDING SYSTEM VALUE VALUES (4, 'bank.pay-out', 'pay-out', '@green/settled', '01a2d819-b6b2-74ef-aa8f-b80f5939688c', 'PayOut', 'e3d68866-641a-88ba-b11f-1f02011fbe2a', 'settled', 1, '2027-01-02 20:31:35.041002+00', NULL, '"by the operator"', 'the result of the request is unknown: no response', '2027-01-02 20:32:13.871145+00');
INSERT INTO public.inbox_call OVERRIDING SYSTEM VALUE VALUES (3, 'bank.pay-out', 'pay-out', '@green/new-key', '01a2d819-b6cd-760f-aa1f-d6f95c0a0cd8', 'PayOut', '67e3a4b4-bf8c-8622-91e8-b1e8d3c69f22', 'not_sent', 1, NULL, NULL, NULL, 'the result of the request is unknown: no response', '2027-01-02 20:32:13.979552+00');
INSERT INTO public.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (1, 'charge', 'Charge', 1, 1, '2027-01-02 20:31:33.236389+00', '2027-01-02 20:31:33.236849+00', NULL);
INSERT INTO public.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (2, 'debit', 'Debit', 1, 1, '2027-01-02 20:31:33.236389+00', '2027-01-02 20:31:33.236968+00', NULL);
INSERT INTO public.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (3, 'leap', 'LeapDay', 1, 1, '2027-01-02 20:31:33.236389+00', '2027-01-02 20:31:33.23698+00', NULL);
INSERT INTO public.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (4, 'note', 'Noted', 1, 1, '2027-01-02 20:31:33.236389+00', '2027-01-02 20:31:33.236986+00', NULL);
INSERT INTO public.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (5, 'pay-out', 'PayOut', 1, 1, '2027-01-02 20:31:33.236389+00', '2027-01-02 20:31:33.236992+00', NULL);
INSERT INTO public.inbox_consumer OVERRIDING SYSTEM VALUE VALUES (6, 'sms.send', 'Text', 1, 1, '2027-01-02 20:31:33.236389+00', '2027-01-02 20:31:33.236999+00', NULL);
INSERT INTO public.inbox_group VALUES (true, 'shop', '2027-01-02 20:31:33.236489+00', 1);
INSERT INTO public.inbox_message VALUES ('note', '01a2d819-bd22-7555-8056-3afc494fc55c', '01a2d819-bd22-7555-8056-3afc494fc55c', 'Noted', '2027-01-02 20:31:35.397029+00');
INSERT INTO public.inbox_message VALUES ('charge', '@blue/done', '01a2d819-b703-7079-b4ad-5220c468eae1', 'Charge', '2027-01-02 20:31:35.650796+00');
INSERT INTO public.inbox_message VALUES ('sms.send', '@blue/text-1', '01a2d819-c5ed-730f-9c2c-b23927c2cf9b', 'Text', '2027-01-02 20:31:37.796164+00');
INSERT INTO public.inbox_message VALUES ('sms.send', '@blue/text-2', '01a2d819-c807-7399-a928-8e06b4d46ae5', 'Text', '2027-01-02 20:32:07.816267+00');
INSERT INTO public.inbox_partition VALUES (0, NULL);
INSERT INTO public.inbox_partition VALUES (1, NULL);
INSERT INTO public.inbox_partition VALUES (2, NULL);
INSERT INTO public.inbox_partition VALUES (3, NULL);
INSERT INTO public.inbox_partition VALUES (4, NULL);
INSERT INTO public.inbox_partition VALUES (5, NULL);
INSERT INTO public.inbox_partition VALUES (6, NULL);
INSERT INTO public.inbox_partition VALUES (7, NULL);
INSERT INTO public.inbox_partition VALUES (8, NULL);
INSERT INTO public.inbox_partition VALUES (9, NULL);
INSERT INTO public.inbox_partition VALUES (10, NULL);
INSERT INTO public.inbox_partition VALUES (11, NULL);
INSERT INTO public.inbox_partition VALUES (12, NULL);
INSERT INTO public.inbox_partition VALUES (13, NULL);
INSERT INTO public.inbox_partition VALUES (14, NULL);
INSERT INTO public.inbox_partition VALUES (15, NULL);
INSERT INTO public.inbox_rate VALUES ('sms.send', 1798921927216136);
INSERT INTO public.inbox_rate_turn VALUES (9, 'sms.send', 0, 'sms.send', 30000000, 1798921927466136);
INSERT INTO public.inbox_rate_turn VALUES (10, 'sms.send', 0, 'sms.send', 30000000, 1798921957466136);
INSERT INTO public.inbox_rate_turn VALUES (11, 'sms.send', 0, 'sms.send', 30000000, 1798921987466136);
INSERT INTO public.line VALUES ('green', 'effect', 0, 'note failure of refused', 1);
INSERT INTO public.line VALUES ('blue', 'effect', 0, 'done: old answer ü', 2);
INSERT INTO public.line VALUES ('blue', 'request', 0, 'operator a00c46e1-11ce-828f-9d2a-12d7e80f8949', 3);
INSERT INTO public.line VALUES ('blue', 'request', 1, 'refused 24c8ff29-71c7-8aa7-bdf7-bbf9d3bde3c0', 4);
INSERT INTO public.line VALUES ('blue', 'request', 2, 'settled e3d68866-641a-88ba-b11f-1f02011fbe2a', 5);
INSERT INTO public.line VALUES ('blue', 'request', 3, 'new-key 62e4cb76-fac7-889f-b1f1-d333a1a402d0', 6);
INSERT INTO public.line VALUES ('blue', 'request', 4, 'answered 5e48dd77-b805-8f1b-94ad-f73aca294194', 7);
INSERT INTO public.line VALUES ('blue', 'request', 5, 'done 6bb7b107-3d6b-88f8-a457-32ec83e991f0', 8);
INSERT INTO public.line VALUES ('blue', 'request', 6, 'text-1 1bf08e0d-5d55-80f5-8736-97f3c70a0aa2', 9);
INSERT INTO public.line VALUES ('blue', 'request', 7, 'text-2 0342456c-5ebf-8b18-a6dc-7e53a40ff21a', 10);
INSERT INTO public.line VALUES ('blue', 'request', 8, 'asked d8d906cf-bb6b-8f74-aa79-6122d51df44a', 11);
INSERT INTO public.line VALUES ('blue', 'request', 9, 'not-sent 15a9ba41-18f1-85c9-89d4-873a08b422db', 12);
INSERT INTO public.line VALUES ('blue', 'request', 10, 'unknown 8af00735-1cb0-89e4-8d81-d1da29d5ec2d', 13);
INSERT INTO public.line VALUES ('blue', 'request', 11, 'claimed 99d79fb6-93eb-8574-815e-ead259e78f99', 14);
INSERT INTO public.outbox_broker VALUES (true, 'database');
INSERT INTO public.outbox_incident VALUES ('address', NULL, '', 0, '("127.0.0.1", None, 33001)/shop');
INSERT INTO public.outbox_incident VALUES ('lost_commits', NULL, '', 0, '43298 00000001');
INSERT INTO public.outbox_journal OVERRIDING SYSTEM VALUE VALUES (1, '01a2d819-b690-7653-9466-daf11dd685ad', 1, 7, 7, '2027-01-02 20:31:34.5684+00');
INSERT INTO public.outbox_journal OVERRIDING SYSTEM VALUE VALUES (2, '01a2d819-b690-7653-9466-daf11dd685ad', 8, 10, 3, '2027-01-02 20:31:40.271556+00');
INSERT INTO public.outbox_journal OVERRIDING SYSTEM VALUE VALUES (3, '01a2d819-b690-7653-9466-daf11dd685ad', 11, 11, 1, '2027-01-02 20:32:08.153266+00');
INSERT INTO public.outbox_journal OVERRIDING SYSTEM VALUE VALUES (4, '01a2d819-b690-7653-9466-daf11dd685ad', 12, 16, 5, '2027-01-02 20:32:11.585184+00');
INSERT INTO public.outbox_message OVERRIDING SYSTEM VALUE VALUES (1, 55, '01a2d819-b6a4-70d9-966c-634dcfd9b118', 'PayOut', 1, 'Order', 'operator', 1, '01a2d819-b6a4-70d9-966c-634dcfd9b118', NULL, 'shop', '2027-01-02 20:31:33.547391+00', NULL, NULL, '{"tenant":"green"}', NULL, '{"order":"operator"}');
INSERT INTO public.outbox_message OVERRIDING SYSTEM VALUE VALUES (2, 34, '01a2d819-b6b2-74ef-aa8f-b80f5939688c', 'PayOut', 1, 'Order', 'settled', 1, '01a2d819-b6b2-74ef-aa8f-b80f5939688c', NULL, 'shop', '2027-01-02 20:31:33.564106+00', NULL, NULL, '{"tenant":"green"}', NULL, '{"order":"settled"}');
INSERT INTO public.outbox_message OVERRIDING SYSTEM VALUE VALUES (3, 11, '01a2d819-b6cd-760f-aa1f-d6f95c0a0cd8', 'PayOut', 1, 'Order', 'new-key', 1, '01a2d819-b6cd-760f-aa1f-d6f95c0a0cd8', NULL, 'shop', '2027-01-02 20:31:33.606954+00', NULL, NULL, '{"tenant":"green"}', NULL, '{"order":"new-key"}');
INSERT INTO public.outbox_message OVERRIDING SYSTEM VALUE VALUES (4, 29, '01a2d819-b703-7079-b4ad-5220c468eae1', 'Charge', 1, 'Order', 'done', 1, '01a2d819-b703-7079-b4ad-5220c468eae1', NULL, 'shop', '2027-01-02 20:31:33.64079+00', NULL, NULL, '{"tenant":"blue"}', NULL, '{"order":"done"}');
INSERT INTO public.outbox_message OVERRIDING SYSTEM VALUE VALUES (5, 19, '01a2d819-b722-7078-8abd-1afaea3e65b7', 'Charge', 1, 'Order', 'answered', 1, '01a2d819-b722-7078-8abd-1afaea3e65b7', NULL, 'shop', '2027-01-02 20:31:33.68389+00', NULL, NULL, '{"tenant":"blue"}', NULL, '{"order":"answered"}');
INSERT INTO public.outbox_message OVERRIDING SYSTEM VALUE VALUES (6, 53, '01a2d819-b7a9-7476-a61f-3bbf12bf1c4c', 'Charge', 1, 'Order', 'refused', 1, '01a2d819-b7a9-7476-a61f-3bbf12bf1c4c', NULL, 'shop', '2027-01-02 20:31:33.850709+00', NULL, NULL, '{"tenant":"green"}', NULL, '{"order":"refused"}');
INSERT INTO public.outbox_message OVERRIDING SYSTEM VALUE VALUES (7, 53, '01a2d819-b802-76af-bcf4-0ddc57d6c437', 'Charge', 1, 'Order', 'refused', 2, '01a2d819-b802-76af-bcf4-0ddc57d6c437', NULL, 'shop', '2027-01-02 20:31:33.926221+00', NULL, NULL, '{"tenant":"green"}', NULL, '{"order":"behind"}');
INSERT INTO public.outbox_message OVERRIDING SYSTEM VALUE VALUES (8, 32, '01a2d819-bd22-7555-8056-3afc494fc55c', 'Noted', 1, NULL, NULL, NULL, '01a2d819-b7a9-7476-a61f-3bbf12bf1c4c', '01a2d819-b7a9-7476-a61f-3bbf12bf1c4c', 'shop', '2027-01-02 20:31:35.247635+00', NULL, NULL, '{"eventchain":"[[\"Charge -> charge (failed)\",1]]","tenant":"green"}', '@green/failure%20of%20refused', '{"text":"failure of refused"}');
INSERT INTO public.outbox_message OVERRIDING SYSTEM VALUE VALUES (9, 43, '01a2d819-c5ed-730f-9c2c-b23927c2cf9b', 'Text', 1, 'Order', 'text-1', 1, '01a2d819-c5ed-730f-9c2c-b23927c2cf9b', NULL, 'shop', '2027-01-02 20:31:37.479246+00', NULL, NULL, '{"tenant":"blue"}', NULL, '{"order":"text-1"}');
INSERT INTO public.outbox_message OVERRIDING SYSTEM VALUE VALUES (10, 2, '01a2d819-c807-7399-a928-8e06b4d46ae5', 'Text', 1, 'Order', 'text-2', 1, '01a2d819-c807-7399-a928-8e06b4d46ae5', NULL, 'shop', '2027-01-02 20:31:38.006159+00', NULL, NULL, '{"tenant":"blue"}', NULL, '{"order":"text-2"}');
INSERT INTO public.outbox_message OVERRIDING SYSTEM VALUE VALUES (11, 28, '01a2d81a-3d01-72cb-9d3a-a4cc4dc87dd3', 'Text', 1, 'Order', 'turn-1', 1, '01a2d81a-3d01-72cb-9d3a-a4cc4dc87dd3', NULL, 'shop', '2027-01-02 20:32:07.949354+00', NULL, NULL, '{"tenant":"blue"}', NULL, '{"order":"turn-1"}');
INSERT INTO public.outbox_message OVERRIDING SYSTEM VALUE VALUES (12, 53, '01a2d81a-3e27-750b-9068-344c6a80a881', 'Text', 1, 'Order', 'turn-2', 1, '01a2d81a-3e27-750b-9068-344c6a80a881', NULL, 'shop', '2027-01-02 20:32:08.248273+00', NULL, NULL, '{"tenant":"blue"}', NULL, '{"order":"turn-2"}');
INSERT INTO public.outbox_message OVERRIDING SYSTEM VALUE VALUES (13, 14, '01a2d81a-3fc2-755a-b0fb-887b6b387f78', 'Debit', 1, 'Order', 'asked', 1, '01a2d81a-3fc2-755a-b0fb-887b6b387f78', NULL, 'shop', '2027-01-02 20:32:08.652092+00', NULL, NULL, '{"tenant":"blue"}', NULL, '{"order":"asked"}');
INSERT INTO public.outbox_message OVERRIDING SYSTEM VALUE VALUES (14, 38, '01a2d81a-4023-74a9-a262-5840ecba1fed', 'Charge', 1, 'Order', 'not-sent', 1, '01a2d81a-4023-74a9-a262-5840ecba1fed', NULL, 'shop', '2027-01-02 20:32:08.778595+00', NULL, NULL, '{"tenant":"blue"}', NULL, '{"order":"not-sent"}');
INSERT INTO public.outbox_message OVERRIDING SYSTEM VALUE VALUES (15, 7, '01a2d81a-433c-712c-8542-72f22fb187fa', 'Charge', 1, 'Order', 'unknown', 1, '01a2d81a-433c-712c-8542-72f22fb187fa', NULL, 'shop', '2027-01-02 20:32:09.533205+00', NULL, NULL, '{"tenant":"blue"}', NULL, '{"order":"unknown"}');
INSERT INTO public.outbox_message OVERRIDING SYSTEM VALUE VALUES (16, 8, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 'Charge', 1, 'Order', 'claimed', 1, '01a2d81a-4645-7020-a886-ff0a4a043c9c', NULL, 'shop', '2027-01-02 20:32:10.312808+00', NULL, NULL, '{"tenant":"blue"}', NULL, '{"order":"claimed"}');
INSERT INTO public.outbox_message OVERRIDING SYSTEM VALUE VALUES (17, 1, '01a2d81a-4923-71a1-a5ed-4e1b14158cf4', 'Charge', 1, 'Order', 'waiting', 1, '01a2d81a-4923-71a1-a5ed-4e1b14158cf4', NULL, 'shop', '2027-01-02 20:32:11.051155+00', NULL, NULL, '{"tenant":"green"}', NULL, '{"order":"waiting"}');
INSERT INTO public.outbox_message OVERRIDING SYSTEM VALUE VALUES (18, 63, '01a2d81a-54b0-7c8f-ac8f-66c3e78236d2', 'LeapDay', 1, 'outbox.schedule', 'leap-day', 1798921934, '01a2d81a-54b0-7c8f-ac8f-66c3e78236d2', NULL, 'shop', '2027-01-02 20:32:14+00', NULL, NULL, '{"outboxschedule":"Asia/Kolkata 30 2 29 2 *"}', NULL, '{}');
INSERT INTO public.outbox_message OVERRIDING SYSTEM VALUE VALUES (19, 29, '01a2d81a-5529-701a-8422-9b7c7cee5dd2', 'Noted', 1, NULL, NULL, NULL, '01a2d81a-5529-701a-8422-9b7c7cee5dd2', NULL, 'shop', '2027-01-02 20:32:14.133975+00', NULL, NULL, '{"tenant":"green"}', '@green/unread', '{"text":"unread"}');
INSERT INTO public.outbox_message OVERRIDING SYSTEM VALUE VALUES (20, 42, '01a2d81a-5593-70e7-87c0-28c7579b3e1d', 'Noted', 1, NULL, NULL, NULL, '01a2d81a-5593-70e7-87c0-28c7579b3e1d', NULL, 'shop', '2027-01-02 20:32:14.251584+00', NULL, NULL, '{"tenant":"blue"}', '@blue/tracked', '{"text":"tracked"}');
INSERT INTO public.outbox_migration VALUES (1, 'outbox', 1, '2027-01-02 20:31:31.438086+00');
INSERT INTO public.outbox_migration VALUES (8, 'upgrade', 1, '2027-01-02 20:31:31.475431+00');
INSERT INTO public.outbox_migration VALUES (9, 'history', 1, '2027-01-02 20:31:31.550172+00');
INSERT INTO public.outbox_migration VALUES (11, 'attempts', 1, '2027-01-02 20:31:31.580348+00');
INSERT INTO public.outbox_migration VALUES (12, 'routing', 1, '2027-01-02 20:31:31.614028+00');
INSERT INTO public.outbox_migration VALUES (13, 'requests', 1, '2027-01-02 20:31:31.652327+00');
INSERT INTO public.outbox_migration VALUES (14, 'sequences', 1, '2027-01-02 20:31:31.695771+00');
INSERT INTO public.outbox_migration VALUES (15, 'subscriptions', 1, '2027-01-02 20:31:31.743879+00');
INSERT INTO public.outbox_migration VALUES (16, 'recurring', 1, '2027-01-02 20:31:31.823764+00');
INSERT INTO public.outbox_migration VALUES (17, 'delays', 1, '2027-01-02 20:31:31.83448+00');
INSERT INTO public.outbox_migration VALUES (18, 'settings', 1, '2027-01-02 20:31:31.932952+00');
INSERT INTO public.outbox_migration VALUES (19, 'tenancy', 1, '2027-01-02 20:31:31.953363+00');
INSERT INTO public.outbox_migration VALUES (21, 'rates', 1, '2027-01-02 20:31:32.0096+00');
INSERT INTO public.outbox_operator_note OVERRIDING SYSTEM VALUE VALUES (1, '01a2d81a-542f-7651-bbd6-37de9eb78e61', 'happened', NULL, NULL, 'pay-out', '01a2d819-b6b2-74ef-aa8f-b80f5939688c', 'PayOut', 'eve', 'the bank''s statement', '2027-01-02 20:32:13.877053+00');
INSERT INTO public.outbox_operator_note OVERRIDING SYSTEM VALUE VALUES (2, '01a2d81a-549d-7103-b8cd-6f1c411bec4d', 'did_not_happen', NULL, NULL, 'pay-out', '01a2d819-b6cd-760f-aa1f-d6f95c0a0cd8', 'PayOut', 'eve', 'the bank''s statement', '2027-01-02 20:32:13.985422+00');
INSERT INTO public.outbox_operator_note OVERRIDING SYSTEM VALUE VALUES (3, '01a2d81a-550f-70cc-ad45-95bde061f404', 'raise_schedule', NULL, NULL, 'leap-day', '00000000-0000-0000-0000-000000000000', '', 'eve', 'a trial', '2027-01-02 20:32:14.097458+00');
INSERT INTO public.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (1, 4, 1, '2027-01-02 20:31:35.093009+00', 'the result of the request is unknown: no response');
INSERT INTO public.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (2, 1, 1, '2027-01-02 20:31:35.129761+00', 'the result of the request is unknown: no response');
INSERT INTO public.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (3, 3, 1, '2027-01-02 20:31:35.157507+00', 'the request was rejected: no such account');
INSERT INTO public.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (4, 2, 1, '2027-01-02 20:31:35.180545+00', 'the result of the request is unknown: no response');
INSERT INTO public.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (5, 5, 1, '2027-01-02 20:31:35.58172+00', 'a bug');
INSERT INTO public.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (6, 4, 2, '2027-01-02 20:31:37.121785+00', 'the result of external call 1 (bank.pay-out) is unknown; search for the key a00c46e1-11ce-828f-9d2a-12d7e80f8949 at the provider, and settle the call');
INSERT INTO public.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (7, 1, 2, '2027-01-02 20:31:37.277359+00', 'the result of external call 4 (bank.pay-out) is unknown; search for the key e3d68866-641a-88ba-b11f-1f02011fbe2a at the provider, and settle the call');
INSERT INTO public.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (8, 2, 2, '2027-01-02 20:31:37.328274+00', 'the result of external call 3 (bank.pay-out) is unknown; search for the key 62e4cb76-fac7-889f-b1f1-d333a1a402d0 at the provider, and settle the call');
INSERT INTO public.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (9, 12, 1, '2027-01-02 20:32:09.120214+00', 'the result of the request is unknown: no response');
INSERT INTO public.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (10, 13, 1, '2027-01-02 20:32:09.161969+00', 'the request was not sent or not accepted: busy');
INSERT INTO public.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES (11, 14, 1, '2027-01-02 20:32:09.943785+00', 'the result of the request is unknown: no response');
INSERT INTO public.outbox_parked_lane VALUES ('charge', 'Orderrefused', NULL, 'operator', NULL, 1, '2027-01-02 20:31:35.157401+00', 'Charge', 1, NULL, 3, 161233542322910);
INSERT INTO public.outbox_parked_lane VALUES ('charge', 'Orderanswered', NULL, 'operator', NULL, 1, '2027-01-02 20:31:35.581683+00', 'Charge', 1, NULL, 5, 39619031202434);
INSERT INTO public.outbox_parked_lane VALUES ('pay-out', 'Orderoperator', NULL, 'operator', NULL, 2, '2027-01-02 20:31:35.092927+00', 'PayOut', 1, NULL, 4, 144074385117672);
INSERT INTO public.outbox_parked_lane VALUES ('sms.send', 'Orderturn-1', NULL, 'retry', '2027-01-02 20:32:37.602761+00', 0, NULL, 'Text', 1, NULL, 10, NULL);
INSERT INTO public.outbox_parked_lane VALUES ('sms.send', 'Orderturn-2', NULL, 'retry', '2027-01-02 20:33:07.516106+00', 0, NULL, 'Text', 1, NULL, 11, NULL);
INSERT INTO public.outbox_parked_lane VALUES ('debit', 'Orderasked', NULL, 'retry', '2027-01-02 20:32:54.120282+00', 1, '2027-01-02 20:32:09.120127+00', 'Debit', 1, NULL, 12, 80262868691404);
INSERT INTO public.outbox_parked_lane VALUES ('charge', 'Ordernot-sent', NULL, 'retry', '2027-01-02 20:32:54.162022+00', 1, '2027-01-02 20:32:09.161867+00', 'Charge', 1, NULL, 13, 168900450140709);
INSERT INTO public.outbox_parked_lane VALUES ('charge', 'Orderunknown', NULL, 'retry', '2027-01-02 20:32:54.943826+00', 1, '2027-01-02 20:32:09.943732+00', 'Charge', 1, NULL, 14, 80262868691404);
INSERT INTO public.outbox_parked_lane VALUES ('charge', 'Orderclaimed', NULL, 'retry', '2027-01-02 20:32:50.503673+00', 0, NULL, 'Charge', 1, NULL, 15, NULL);
INSERT INTO public.outbox_parked_lane VALUES ('charge', 'Orderwaiting', NULL, 'retry', '2027-01-02 20:32:11.238033+00', 0, NULL, 'Charge', 1, NULL, 16, NULL);
INSERT INTO public.outbox_parked_lane VALUES ('pay-out', 'Ordersettled', NULL, 'retry', '2027-01-02 20:32:13.865673+00', 0, NULL, 'PayOut', 1, NULL, 1, 144074385117672);
INSERT INTO public.outbox_parked_lane VALUES ('pay-out', 'Ordernew-key', NULL, 'retry', '2027-01-02 20:32:13.975589+00', 0, NULL, 'PayOut', 1, NULL, 2, 144074385117672);
INSERT INTO public.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (6, 'charge', 'Orderrefused', NULL, NULL, '@green/behind', '2027-01-02 20:31:34.836189+00', NULL, '01a2d819-b802-76af-bcf4-0ddc57d6c437', 'Charge', 1, 'Order', 'refused', 2, '01a2d819-b802-76af-bcf4-0ddc57d6c437', NULL, 'shop', '2027-01-02 20:31:33.926221+00', 926221000, NULL, NULL, '{"tenant":"green"}', NULL, '{"order":"behind"}');
INSERT INTO public.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (3, 'charge', 'Orderrefused', NULL, 2, '@green/refused', '2027-01-02 20:31:34.75978+00', NULL, '01a2d819-b7a9-7476-a61f-3bbf12bf1c4c', 'Charge', 1, 'Order', 'refused', 1, '01a2d819-b7a9-7476-a61f-3bbf12bf1c4c', NULL, 'shop', '2027-01-02 20:31:33.850709+00', 850709000, NULL, NULL, '{"tenant":"green"}', NULL, '{"order":"refused"}');
INSERT INTO public.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (5, 'charge', 'Orderanswered', NULL, 5, '@blue/answered', '2027-01-02 20:31:34.765495+00', NULL, '01a2d819-b722-7078-8abd-1afaea3e65b7', 'Charge', 1, 'Order', 'answered', 1, '01a2d819-b722-7078-8abd-1afaea3e65b7', NULL, 'shop', '2027-01-02 20:31:33.68389+00', 683890000, NULL, NULL, '{"tenant":"blue"}', NULL, '{"order":"answered"}');
INSERT INTO public.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (12, 'debit', 'Orderasked', NULL, 11, '@blue/asked', '2027-01-02 20:32:08.740394+00', NULL, '01a2d81a-3fc2-755a-b0fb-887b6b387f78', 'Debit', 1, 'Order', 'asked', 1, '01a2d81a-3fc2-755a-b0fb-887b6b387f78', NULL, 'shop', '2027-01-02 20:32:08.652092+00', 652092000, NULL, NULL, '{"tenant":"blue"}', NULL, '{"order":"asked"}');
INSERT INTO public.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (13, 'charge', 'Ordernot-sent', NULL, 12, '@blue/not-sent', '2027-01-02 20:32:08.880835+00', NULL, '01a2d81a-4023-74a9-a262-5840ecba1fed', 'Charge', 1, 'Order', 'not-sent', 1, '01a2d81a-4023-74a9-a262-5840ecba1fed', NULL, 'shop', '2027-01-02 20:32:08.778595+00', 778595000, NULL, NULL, '{"tenant":"blue"}', NULL, '{"order":"not-sent"}');
INSERT INTO public.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (4, 'pay-out', 'Orderoperator', NULL, 1, '@green/operator', '2027-01-02 20:31:34.763317+00', NULL, '01a2d819-b6a4-70d9-966c-634dcfd9b118', 'PayOut', 1, 'Order', 'operator', 1, '01a2d819-b6a4-70d9-966c-634dcfd9b118', NULL, 'shop', '2027-01-02 20:31:33.547391+00', 547391000, NULL, NULL, '{"tenant":"green"}', NULL, '{"order":"operator"}');
INSERT INTO public.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (1, 'pay-out', 'Ordersettled', NULL, 4, '@green/settled', '2027-01-02 20:31:34.75832+00', NULL, '01a2d819-b6b2-74ef-aa8f-b80f5939688c', 'PayOut', 1, 'Order', 'settled', 1, '01a2d819-b6b2-74ef-aa8f-b80f5939688c', NULL, 'shop', '2027-01-02 20:31:33.564106+00', 564106000, NULL, NULL, '{"tenant":"green"}', NULL, '{"order":"settled"}');
INSERT INTO public.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (2, 'pay-out', 'Ordernew-key', NULL, 3, '@green/new-key', '2027-01-02 20:31:34.758914+00', NULL, '01a2d819-b6cd-760f-aa1f-d6f95c0a0cd8', 'PayOut', 1, 'Order', 'new-key', 1, '01a2d819-b6cd-760f-aa1f-d6f95c0a0cd8', NULL, 'shop', '2027-01-02 20:31:33.606954+00', 606954000, NULL, NULL, '{"tenant":"green"}', NULL, '{"order":"new-key"}');
INSERT INTO public.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (10, 'sms.send', 'Orderturn-1', NULL, 9, '@blue/turn-1', '2027-01-02 20:32:08.063577+00', NULL, '01a2d81a-3d01-72cb-9d3a-a4cc4dc87dd3', 'Text', 1, 'Order', 'turn-1', 1, '01a2d81a-3d01-72cb-9d3a-a4cc4dc87dd3', NULL, 'shop', '2027-01-02 20:32:07.949354+00', 949354000, NULL, NULL, '{"tenant":"blue"}', NULL, '{"order":"turn-1"}');
INSERT INTO public.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (11, 'sms.send', 'Orderturn-2', NULL, 10, '@blue/turn-2', '2027-01-02 20:32:08.332724+00', NULL, '01a2d81a-3e27-750b-9068-344c6a80a881', 'Text', 1, 'Order', 'turn-2', 1, '01a2d81a-3e27-750b-9068-344c6a80a881', NULL, 'shop', '2027-01-02 20:32:08.248273+00', 248273000, NULL, NULL, '{"tenant":"blue"}', NULL, '{"order":"turn-2"}');
INSERT INTO public.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (14, 'charge', 'Orderunknown', NULL, 13, '@blue/unknown', '2027-01-02 20:32:09.623741+00', NULL, '01a2d81a-433c-712c-8542-72f22fb187fa', 'Charge', 1, 'Order', 'unknown', 1, '01a2d81a-433c-712c-8542-72f22fb187fa', NULL, 'shop', '2027-01-02 20:32:09.533205+00', 533205000, NULL, NULL, '{"tenant":"blue"}', NULL, '{"order":"unknown"}');
INSERT INTO public.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (15, 'charge', 'Orderclaimed', NULL, 14, '@blue/claimed', '2027-01-02 20:32:10.341935+00', NULL, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 'Charge', 1, 'Order', 'claimed', 1, '01a2d81a-4645-7020-a886-ff0a4a043c9c', NULL, 'shop', '2027-01-02 20:32:10.312808+00', 312808000, NULL, NULL, '{"tenant":"blue"}', NULL, '{"order":"claimed"}');
INSERT INTO public.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES (16, 'charge', 'Orderwaiting', NULL, NULL, '@green/waiting', '2027-01-02 20:32:11.237777+00', NULL, '01a2d81a-4923-71a1-a5ed-4e1b14158cf4', 'Charge', 1, 'Order', 'waiting', 1, '01a2d81a-4923-71a1-a5ed-4e1b14158cf4', NULL, 'shop', '2027-01-02 20:32:11.051155+00', 51155000, NULL, NULL, '{"tenant":"green"}', NULL, '{"order":"waiting"}');
INSERT INTO public.outbox_recurring OVERRIDING SYSTEM VALUE VALUES ('leap-day', '30 2 29 2 *', 'Asia/Kolkata', false, 'LeapDay', 1, '{}', NULL, 'shop', '2028-02-28 21:00:00+00', '2027-01-02 20:32:14+00', '11695d60548819df873df0f890a13d12', '2027-01-02 20:32:33.927451+00', NULL, 1);
INSERT INTO public.outbox_retention VALUES ('outbox', '', 1576800000000, 0, false, '2027-01-02 20:31:33.452225+00');
INSERT INTO public.outbox_retention VALUES ('journal', '', 1576800000000, 0, false, '2027-01-02 20:31:33.459708+00');
INSERT INTO public.outbox_retention VALUES ('inbox', '', 1576800000000, 0, false, '2027-01-02 20:31:33.460426+00');
INSERT INTO public.outbox_retention VALUES ('requests', '', 1576800000000, 0, false, '2027-01-02 20:31:33.460753+00');
INSERT INTO public.outbox_retention VALUES ('dead_letters', '', 9223372036854775807, 0, false, '2027-01-02 20:31:33.463482+00');
INSERT INTO public.outbox_retention VALUES ('inbox', 'note', 3153600000000, 0, false, '2027-01-02 20:31:33.463782+00');
INSERT INTO public.outbox_scheduled OVERRIDING SYSTEM VALUE VALUES (1, '2027-01-02 20:32:15.154736+00', 13, '01a2d81a-553b-712a-bb37-37809b6a218d', 'Noted', 1, NULL, NULL, NULL, '01a2d81a-553b-712a-bb37-37809b6a218d', NULL, 'shop', '2027-01-02 20:32:14.154843+00', NULL, NULL, '{"tenant":"green"}', '@green/soon', '{"text":"soon"}');
INSERT INTO public.outbox_scheduled OVERRIDING SYSTEM VALUE VALUES (2, '2076-12-20 20:32:14.176259+00', 6, '01a2d81a-5560-7222-9e31-a971cd82238d', 'Noted', 1, NULL, NULL, NULL, '01a2d81a-5560-7222-9e31-a971cd82238d', NULL, 'shop', '2027-01-02 20:32:14.183636+00', NULL, NULL, '{"tenant":"green"}', '@green/far', '{"text":"far"}');
INSERT INTO public.outbox_shard VALUES (0, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584846+00', 0);
INSERT INTO public.outbox_shard VALUES (1, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584871+00', 0);
INSERT INTO public.outbox_shard VALUES (2, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584881+00', 0);
INSERT INTO public.outbox_shard VALUES (3, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584886+00', 0);
INSERT INTO public.outbox_shard VALUES (4, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.58489+00', 0);
INSERT INTO public.outbox_shard VALUES (5, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584893+00', 0);
INSERT INTO public.outbox_shard VALUES (6, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584897+00', 0);
INSERT INTO public.outbox_shard VALUES (7, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584901+00', 0);
INSERT INTO public.outbox_shard VALUES (8, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584904+00', 0);
INSERT INTO public.outbox_shard VALUES (9, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584908+00', 0);
INSERT INTO public.outbox_shard VALUES (10, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584912+00', 0);
INSERT INTO public.outbox_shard VALUES (11, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584915+00', 0);
INSERT INTO public.outbox_shard VALUES (26, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584971+00', 0);
INSERT INTO public.outbox_shard VALUES (27, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584975+00', 0);
INSERT INTO public.outbox_shard VALUES (28, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584979+00', 0);
INSERT INTO public.outbox_shard VALUES (29, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584987+00', 0);
INSERT INTO public.outbox_shard VALUES (30, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584991+00', 0);
INSERT INTO public.outbox_shard VALUES (12, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584919+00', 0);
INSERT INTO public.outbox_shard VALUES (13, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584923+00', 0);
INSERT INTO public.outbox_shard VALUES (14, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584927+00', 0);
INSERT INTO public.outbox_shard VALUES (15, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.58493+00', 0);
INSERT INTO public.outbox_shard VALUES (47, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585054+00', 0);
INSERT INTO public.outbox_shard VALUES (57, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585095+00', 0);
INSERT INTO public.outbox_shard VALUES (58, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585099+00', 0);
INSERT INTO public.outbox_shard VALUES (59, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585102+00', 0);
INSERT INTO public.outbox_shard VALUES (60, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585106+00', 0);
INSERT INTO public.outbox_shard VALUES (61, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.58511+00', 0);
INSERT INTO public.outbox_shard VALUES (62, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585114+00', 0);
INSERT INTO public.outbox_shard VALUES (63, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585118+00', 0);
INSERT INTO public.outbox_shard VALUES (16, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584934+00', 0);
INSERT INTO public.outbox_shard VALUES (17, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584938+00', 0);
INSERT INTO public.outbox_shard VALUES (18, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584941+00', 0);
INSERT INTO public.outbox_shard VALUES (19, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584945+00', 0);
INSERT INTO public.outbox_shard VALUES (20, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584949+00', 0);
INSERT INTO public.outbox_shard VALUES (21, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584952+00', 0);
INSERT INTO public.outbox_shard VALUES (22, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584956+00', 0);
INSERT INTO public.outbox_shard VALUES (23, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.58496+00', 0);
INSERT INTO public.outbox_shard VALUES (24, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584963+00', 0);
INSERT INTO public.outbox_shard VALUES (25, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584967+00', 0);
INSERT INTO public.outbox_shard VALUES (31, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584995+00', 0);
INSERT INTO public.outbox_shard VALUES (32, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.584998+00', 0);
INSERT INTO public.outbox_shard VALUES (33, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585002+00', 0);
INSERT INTO public.outbox_shard VALUES (34, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585006+00', 0);
INSERT INTO public.outbox_shard VALUES (35, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.58501+00', 0);
INSERT INTO public.outbox_shard VALUES (36, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585013+00', 0);
INSERT INTO public.outbox_shard VALUES (37, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585017+00', 0);
INSERT INTO public.outbox_shard VALUES (38, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585021+00', 0);
INSERT INTO public.outbox_shard VALUES (39, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585024+00', 0);
INSERT INTO public.outbox_shard VALUES (40, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585028+00', 0);
INSERT INTO public.outbox_shard VALUES (41, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585032+00', 0);
INSERT INTO public.outbox_shard VALUES (42, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585035+00', 0);
INSERT INTO public.outbox_shard VALUES (43, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585039+00', 0);
INSERT INTO public.outbox_shard VALUES (44, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585043+00', 0);
INSERT INTO public.outbox_shard VALUES (45, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585047+00', 0);
INSERT INTO public.outbox_shard VALUES (46, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.58505+00', 0);
INSERT INTO public.outbox_shard VALUES (48, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585058+00', 0);
INSERT INTO public.outbox_shard VALUES (49, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585062+00', 0);
INSERT INTO public.outbox_shard VALUES (50, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585066+00', 0);
INSERT INTO public.outbox_shard VALUES (51, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585069+00', 0);
INSERT INTO public.outbox_shard VALUES (52, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585073+00', 0);
INSERT INTO public.outbox_shard VALUES (53, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585077+00', 0);
INSERT INTO public.outbox_shard VALUES (54, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585081+00', 0);
INSERT INTO public.outbox_shard VALUES (55, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585084+00', 0);
INSERT INTO public.outbox_shard VALUES (56, 15, 1, NULL, 15, 16, '01a2d81a-4645-7020-a886-ff0a4a043c9c', 1, '2027-01-02 20:32:11.585091+00', 0);
INSERT INTO public.outbox_start VALUES (true, 0, 1);
INSERT INTO public.outbox_subscription VALUES ('shop', '', 0, 'reading', 17, 1, 1798921893236489, '2027-01-02 20:32:11.576434+00', 17, '01a2d81a-4923-71a1-a5ed-4e1b14158cf4');
INSERT INTO public.outbox_subscription VALUES ('shop', '', 1, 'reading', 17, 1, 1798921893236489, '2027-01-02 20:32:11.576483+00', 17, '01a2d81a-4923-71a1-a5ed-4e1b14158cf4');
INSERT INTO public.outbox_subscription VALUES ('shop', '', 2, 'reading', 17, 1, 1798921893236489, '2027-01-02 20:32:11.576504+00', 17, '01a2d81a-4923-71a1-a5ed-4e1b14158cf4');
INSERT INTO public.outbox_subscription VALUES ('shop', '', 3, 'reading', 17, 1, 1798921893236489, '2027-01-02 20:32:11.576524+00', 17, '01a2d81a-4923-71a1-a5ed-4e1b14158cf4');
INSERT INTO public.outbox_subscription VALUES ('shop', '', 4, 'reading', 17, 1, 1798921893236489, '2027-01-02 20:32:11.576542+00', 17, '01a2d81a-4923-71a1-a5ed-4e1b14158cf4');
INSERT INTO public.outbox_subscription VALUES ('shop', '', 5, 'reading', 17, 1, 1798921893236489, '2027-01-02 20:32:11.57656+00', 17, '01a2d81a-4923-71a1-a5ed-4e1b14158cf4');
INSERT INTO public.outbox_subscription VALUES ('shop', '', 6, 'reading', 17, 1, 1798921893236489, '2027-01-02 20:32:11.576577+00', 17, '01a2d81a-4923-71a1-a5ed-4e1b14158cf4');
INSERT INTO public.outbox_subscription VALUES ('shop', '', 7, 'reading', 17, 1, 1798921893236489, '2027-01-02 20:32:11.576594+00', 17, '01a2d81a-4923-71a1-a5ed-4e1b14158cf4');
INSERT INTO public.outbox_subscription VALUES ('shop', '', 8, 'reading', 17, 1, 1798921893236489, '2027-01-02 20:32:11.57661+00', 17, '01a2d81a-4923-71a1-a5ed-4e1b14158cf4');
INSERT INTO public.outbox_subscription VALUES ('shop', '', 9, 'reading', 17, 1, 1798921893236489, '2027-01-02 20:32:11.576626+00', 17, '01a2d81a-4923-71a1-a5ed-4e1b14158cf4');
INSERT INTO public.outbox_subscription VALUES ('shop', '', 10, 'reading', 17, 1, 1798921893236489, '2027-01-02 20:32:11.576642+00', 17, '01a2d81a-4923-71a1-a5ed-4e1b14158cf4');
INSERT INTO public.outbox_subscription VALUES ('shop', '', 11, 'reading', 17, 1, 1798921893236489, '2027-01-02 20:32:11.576657+00', 17, '01a2d81a-4923-71a1-a5ed-4e1b14158cf4');
INSERT INTO public.outbox_subscription VALUES ('shop', '', 12, 'reading', 17, 1, 1798921893236489, '2027-01-02 20:32:11.576672+00', 17, '01a2d81a-4923-71a1-a5ed-4e1b14158cf4');
INSERT INTO public.outbox_subscription VALUES ('shop', '', 13, 'reading', 17, 1, 1798921893236489, '2027-01-02 20:32:11.576687+00', 17, '01a2d81a-4923-71a1-a5ed-4e1b14158cf4');
INSERT INTO public.outbox_subscription VALUES ('shop', '', 14, 'reading', 17, 1, 1798921893236489, '2027-01-02 20:32:11.576701+00', 17, '01a2d81a-4923-71a1-a5ed-4e1b14158cf4');
INSERT INTO public.outbox_subscription VALUES ('shop', '', 15, 'reading', 17, 1, 1798921893236489, '2027-01-02 20:32:11.576715+00', 17, '01a2d81a-4923-71a1-a5ed-4e1b14158cf4');
INSERT INTO public.outbox_tenancy VALUES (true, 'tenant', NULL);
INSERT INTO public.shop VALUES ('green', 20, 'null', 2);
INSERT INTO public.shop VALUES ('blue', 1, '{"events": [{"id": "01a2d81a-5593-70e7-87c0-28c7579b3e1d", "key": null}], "consumer": "note"}', 3);
SELECT pg_catalog.setval('public.inbox_call_id_seq', 14, true);
SELECT pg_catalog.setval('public.inbox_consumer_id_seq', 6, true);
SELECT pg_catalog.setval('public.line_row_id_seq', 14, true);
SELECT pg_catalog.setval('public.outbox_journal_id_seq', 4, true);
SELECT pg_catalog.setval('public.outbox_message_id_seq', 20, true);
SELECT pg_catalog.setval('public.outbox_operator_note_id_seq', 3, true);
SELECT pg_catalog.setval('public.outbox_parked_attempt_id_seq', 11, true);
SELECT pg_catalog.setval('public.outbox_parked_message_id_seq', 16, true);
SELECT pg_catalog.setval('public.outbox_recurring_id_seq', 1, true);
SELECT pg_catalog.setval('public.outbox_scheduled_id_seq', 2, true);
ALTER TABLE ONLY public.inbox_attempt
    ADD CONSTRAINT inbox_attempt_pkey PRIMARY KEY (consumer, message_id);
ALTER TABLE ONLY public.inbox_call
    ADD CONSTRAINT inbox_call_message_id_name_key UNIQUE (message_id, name);
ALTER TABLE ONLY public.inbox_call
    ADD CONSTRAINT inbox_call_name_event_type_idempotency_key_key UNIQUE (name, event_type, idempotency_key);
ALTER TABLE ONLY public.inbox_call
    ADD CONSTRAINT inbox_call_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.inbox_consumer
    ADD CONSTRAINT inbox_consumer_pkey PRIMARY KEY (consumer, event_type, oldest_version, newest_version);
ALTER TABLE ONLY public.inbox_delay
    ADD CONSTRAINT inbox_delay_pkey PRIMARY KEY (minute, consumer, instance);
ALTER TABLE ONLY public.inbox_group
    ADD CONSTRAINT inbox_group_pkey PRIMARY KEY (only_row);
ALTER TABLE ONLY public.inbox_message
    ADD CONSTRAINT inbox_message_pkey PRIMARY KEY (consumer, idempotency_key);
ALTER TABLE ONLY public.inbox_partition
    ADD CONSTRAINT inbox_partition_pkey PRIMARY KEY (partition);
ALTER TABLE ONLY public.inbox_rate
    ADD CONSTRAINT inbox_rate_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.inbox_rate_turn
    ADD CONSTRAINT inbox_rate_turn_name_spacing_turn_at_key UNIQUE (name, spacing, turn_at);
ALTER TABLE ONLY public.inbox_rate_turn
    ADD CONSTRAINT inbox_rate_turn_pkey PRIMARY KEY (parked_id);
ALTER TABLE ONLY public.inbox_retention
    ADD CONSTRAINT inbox_retention_pkey PRIMARY KEY (only_row);
ALTER TABLE ONLY public.inbox_saga
    ADD CONSTRAINT inbox_saga_pkey PRIMARY KEY (key);
ALTER TABLE ONLY public.inbox_sequence
    ADD CONSTRAINT inbox_sequence_pkey PRIMARY KEY (consumer, stream);
ALTER TABLE ONLY public.inbox_source
    ADD CONSTRAINT inbox_source_pkey PRIMARY KEY (service);
ALTER TABLE ONLY public.line
    ADD CONSTRAINT line_pkey PRIMARY KEY (row_id);
ALTER TABLE ONLY public.outbox_broker
    ADD CONSTRAINT outbox_broker_pkey PRIMARY KEY (only_row);
ALTER TABLE ONLY public.outbox_discarded_archive
    ADD CONSTRAINT outbox_discarded_archive_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_incident
    ADD CONSTRAINT outbox_incident_pkey PRIMARY KEY (kind);
ALTER TABLE ONLY public.outbox_journal_archive
    ADD CONSTRAINT outbox_journal_archive_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_journal
    ADD CONSTRAINT outbox_journal_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_lease
    ADD CONSTRAINT outbox_lease_pkey PRIMARY KEY (owner);
ALTER TABLE ONLY public.outbox_message_archive
    ADD CONSTRAINT outbox_message_archive_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_message
    ADD CONSTRAINT outbox_message_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_migration
    ADD CONSTRAINT outbox_migration_pkey PRIMARY KEY (version);
ALTER TABLE ONLY public.outbox_operator_note_archive
    ADD CONSTRAINT outbox_operator_note_archive_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_operator_note
    ADD CONSTRAINT outbox_operator_note_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_parked_attempt
    ADD CONSTRAINT outbox_parked_attempt_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_parked_lane
    ADD CONSTRAINT outbox_parked_lane_pkey PRIMARY KEY (consumer, lane);
ALTER TABLE ONLY public.outbox_parked_message
    ADD CONSTRAINT outbox_parked_message_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_recurring
    ADD CONSTRAINT outbox_recurring_id_key UNIQUE (id);
ALTER TABLE ONLY public.outbox_recurring
    ADD CONSTRAINT outbox_recurring_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.outbox_request
    ADD CONSTRAINT outbox_request_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_retention
    ADD CONSTRAINT outbox_retention_pkey PRIMARY KEY (subject, consumer, age, at_least, archives);
ALTER TABLE ONLY public.outbox_routing
    ADD CONSTRAINT outbox_routing_pkey PRIMARY KEY (source);
ALTER TABLE ONLY public.outbox_scheduled
    ADD CONSTRAINT outbox_scheduled_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_shard
    ADD CONSTRAINT outbox_shard_pkey PRIMARY KEY (shard);
ALTER TABLE ONLY public.outbox_start
    ADD CONSTRAINT outbox_start_pkey PRIMARY KEY (only_row);
ALTER TABLE ONLY public.outbox_subscription
    ADD CONSTRAINT outbox_subscription_pkey PRIMARY KEY (consumer_group, consumer, partition);
ALTER TABLE ONLY public.outbox_tenancy
    ADD CONSTRAINT outbox_tenancy_pkey PRIMARY KEY (only_row);
ALTER TABLE ONLY public.shop
    ADD CONSTRAINT shop_pkey PRIMARY KEY (id);
CREATE INDEX inbox_call_finished ON public.inbox_call USING btree (changed_at) WHERE (state <> ALL (ARRAY['running'::text, 'unknown'::text]));
CREATE INDEX inbox_call_unsettled ON public.inbox_call USING btree (id) WHERE (state = ANY (ARRAY['running'::text, 'unknown'::text]));
CREATE INDEX inbox_message_id ON public.inbox_message USING btree (message_id);
CREATE INDEX inbox_message_processed_at ON public.inbox_message USING btree (processed_at);
CREATE INDEX inbox_saga_due ON public.inbox_saga USING btree (saga, due_at) WHERE (due_at IS NOT NULL);
CREATE INDEX inbox_saga_ended ON public.inbox_saga USING btree (COALESCE(ended_at, started_at)) WHERE (status <> 'running'::text);
CREATE INDEX inbox_saga_running ON public.inbox_saga USING btree (saga, overdue_at) WHERE (status = 'running'::text);
CREATE INDEX inbox_saga_status ON public.inbox_saga USING btree (status, key);
CREATE INDEX line_shop_id_kind_idx ON public.line USING btree (shop_id, kind);
CREATE UNIQUE INDEX outbox_message_business_key ON public.outbox_message USING btree (event_type COLLATE "C", business_key) WHERE (business_key IS NOT NULL);
CREATE INDEX outbox_message_correlation ON public.outbox_message USING btree ("left"(correlation_id, 255) COLLATE "C") WHERE (correlation_id IS NOT NULL);
CREATE INDEX outbox_message_occurred ON public.outbox_message USING brin (occurred_at) WITH (autosummarize='on');
CREATE INDEX outbox_operator_note_message ON public.outbox_operator_note USING btree (message_id);
CREATE INDEX outbox_operator_note_run ON public.outbox_operator_note USING btree (run, id);
CREATE INDEX outbox_parked_attempt_of ON public.outbox_parked_attempt USING btree (parked_id, id);
CREATE INDEX outbox_parked_lane_cause ON public.outbox_parked_lane USING btree (cause_id, failed_id) WHERE ((attempts > 0) AND (failed_id > 0));
CREATE INDEX outbox_parked_lane_cause_count ON public.outbox_parked_lane USING btree (cause_id, consumer, waits_for, failed_id) WHERE (attempts > 0);
CREATE INDEX outbox_parked_lane_dead ON public.outbox_parked_lane USING btree (failed_id) WHERE ((failed_id IS NOT NULL) AND (waits_for = ANY (ARRAY['operator'::text, 'other_release'::text])));
CREATE INDEX outbox_parked_lane_due ON public.outbox_parked_lane USING btree (consumer, waits_for, next_attempt_at);
CREATE INDEX outbox_parked_lane_program ON public.outbox_parked_lane USING btree (consumer, event_type, schema_version, failed_release) WHERE (failed_release IS NOT NULL);
CREATE INDEX outbox_parked_lane_retrying ON public.outbox_parked_lane USING btree (failed_id) WHERE ((failed_id IS NOT NULL) AND (waits_for = 'retry'::text) AND (attempts > 0));
CREATE INDEX outbox_parked_message_aggregate ON public.outbox_parked_message USING btree (substr(aggregate_id, 1, 200) COLLATE "C", id);
CREATE INDEX outbox_parked_message_call ON public.outbox_parked_message USING btree (call_id) WHERE (call_id IS NOT NULL);
CREATE INDEX outbox_parked_message_consumer ON public.outbox_parked_message USING btree (substr(consumer, 1, 200), id);
CREATE INDEX outbox_parked_message_correlation ON public.outbox_parked_message USING btree (substr(correlation_id, 1, 200) COLLATE "C", id);
CREATE INDEX outbox_parked_message_discarded ON public.outbox_parked_message USING btree (discarded_at) WHERE (discarded_at IS NOT NULL);
CREATE INDEX outbox_parked_message_id ON public.outbox_parked_message USING btree (message_id);
CREATE INDEX outbox_parked_message_key ON public.outbox_parked_message USING btree (consumer, idempotency_key);
CREATE INDEX outbox_parked_message_lane ON public.outbox_parked_message USING btree (consumer, lane, id);
CREATE UNIQUE INDEX outbox_parked_message_log ON public.outbox_parked_message USING btree (log_id) WHERE (log_id IS NOT NULL);
CREATE UNIQUE INDEX outbox_parked_message_once ON public.outbox_parked_message USING btree (message_id, consumer) WHERE ((lane IS NOT NULL) AND (log_id IS NULL));
CREATE INDEX outbox_parked_message_type ON public.outbox_parked_message USING btree (substr(event_type, 1, 200) COLLATE "C", id);
CREATE INDEX outbox_recurring_due ON public.outbox_recurring USING btree (next_at) WHERE (problem IS NULL);
CREATE INDEX outbox_recurring_invalid ON public.outbox_recurring USING btree (name) WHERE (problem IS NOT NULL);
CREATE INDEX outbox_request_claimed_at ON public.outbox_request USING btree (claimed_at);
CREATE UNIQUE INDEX outbox_scheduled_business_key ON public.outbox_scheduled USING btree (event_type COLLATE "C", business_key) WHERE (business_key IS NOT NULL);
CREATE INDEX outbox_scheduled_correlation ON public.outbox_scheduled USING btree ("left"(correlation_id, 255) COLLATE "C") WHERE (correlation_id IS NOT NULL);
CREATE INDEX outbox_scheduled_due ON public.outbox_scheduled USING btree (due_at, id);
ALTER TABLE ONLY public.inbox_partition
    ADD CONSTRAINT inbox_partition_owner_fkey FOREIGN KEY (owner) REFERENCES public.outbox_lease(owner) ON DELETE SET NULL;
ALTER TABLE ONLY public.outbox_parked_attempt
    ADD CONSTRAINT outbox_parked_attempt_parked_id_fkey FOREIGN KEY (parked_id) REFERENCES public.outbox_parked_message(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.outbox_parked_message
    ADD CONSTRAINT outbox_parked_message_consumer_lane_fkey FOREIGN KEY (consumer, lane) REFERENCES public.outbox_parked_lane(consumer, lane);
ALTER TABLE ONLY public.outbox_shard
    ADD CONSTRAINT outbox_shard_owner_fkey FOREIGN KEY (owner) REFERENCES public.outbox_lease(owner) ON DELETE SET NULL;
