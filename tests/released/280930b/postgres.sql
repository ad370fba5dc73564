-- A PostgreSQL database that "v2_program write" filled on main 280930b. "v2_program read" must pass on a copy of it.
-- Restore into an empty database: psql -f this file. It is plain SQL from pg_dump 15, without comments and psql commands.
-- It holds: published events and 3 unpublished ones (one of schema version 1); 2 scheduled events (due, and in 2200);
-- 5 messages parked by the relay and 8 by consumers (retrying, waiting, dead, dead in a lane of its own, too early for
-- a saga); 2 discarded; inbox keys; 3 external calls (answered and handled, answered with a dead handler, unknown);
-- 6 sagas (not started, completed, compensated, 3 running with a timeout, of which one is due); 3 notes of operators.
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
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE public.accounts (
    id text NOT NULL,
    balance_cents bigint NOT NULL,
    balance_iso text NOT NULL,
    event_count bigint NOT NULL,
    version bigint NOT NULL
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
CREATE TABLE public.ledgers (
    name text NOT NULL,
    numbers jsonb NOT NULL,
    version bigint NOT NULL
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
);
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
    CONSTRAINT outbox_operator_note_action_check CHECK ((action = ANY (ARRAY['requeue'::text, 'discard'::text, 'republish'::text, 'happened'::text, 'did_not_happen'::text, 'complete'::text, 'compensate'::text, 'fire_timeout'::text, 'forget_consumer'::text, 'purge'::text]))),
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
    owner uuid
)
WITH (fillfactor='50');
INSERT INTO public.accounts VALUES
	('relay-dead', 200, 'EUR', 2, 2),
	('relay-discarded', 100, 'EUR', 1, 1),
	('relay-passed', 0, 'EUR', 2, 2),
	('inbox-dead', 200, 'EUR', 2, 2),
	('inbox-discarded', 100, 'EUR', 1, 1),
	('inbox-passed', 0, 'EUR', 2, 2),
	('relay-retrying', 200, 'EUR', 2, 2),
	('inbox-retrying', 200, 'EUR', 2, 2),
	('handled', 300, 'EUR', 3, 3),
	('unpublished', 200, 'EUR', 2, 2);
INSERT INTO public.inbox_call OVERRIDING SYSTEM VALUE VALUES
	(1, 'bank.charge', 'payment', 'call-answered:charge', '01a2ae8e-79c1-727e-8350-fa2666c591ff', 'ChargeWanted', '01a2ae8e-7a11-70b0-ac50-021ee6355649', 'answered', 1, '2026-12-25 18:55:02.692356+00', NULL, '1', NULL, '2026-12-25 18:55:02.71095+00'),
	(2, 'bank.charge', 'payment', 'call-handled:charge', '01a2ae8e-798f-711a-b03d-f221e2d996ee', 'ChargeWanted', '01a2ae8e-7a19-76ec-a480-37565adbd3fe', 'answered', 1, '2026-12-25 18:55:02.695516+00', NULL, '1', NULL, '2026-12-25 18:55:02.713037+00'),
	(3, 'bank.charge', 'payment', 'call-unknown:charge', '01a2ae8e-79cd-7347-84af-84605af152c8', 'ChargeWanted', '01a2ae8e-7a41-709e-9fad-6770a105cd52', 'unknown', 1, '2026-12-25 18:55:02.746631+00', '2026-12-25 18:55:04.749135+00', NULL, 'the result of the request is unknown: status 500', '2026-12-25 18:55:02.784135+00');
INSERT INTO public.inbox_consumer OVERRIDING SYSTEM VALUE VALUES
	(1, 'ledger.deposits', 'account.deposited', 1, 2, '2026-12-25 18:55:01.973648+00', '2026-12-25 18:55:01.973648+00', NULL),
	(2, 'ledger.ratings', 'Rated', 1, 1, '2026-12-25 18:55:01.97385+00', '2026-12-25 18:55:01.973851+00', NULL),
	(3, 'ordering.fulfilment', '@timeout', 1, 1, '2026-12-25 18:55:01.973877+00', '2026-12-25 18:55:01.973877+00', NULL),
	(4, 'ordering.fulfilment', 'OrderPaid', 1, 1, '2026-12-25 18:55:01.973912+00', '2026-12-25 18:55:01.973912+00', NULL),
	(5, 'ordering.fulfilment', 'OrderPlaced', 1, 1, '2026-12-25 18:55:01.973928+00', '2026-12-25 18:55:01.973928+00', NULL),
	(6, 'payment', 'ChargeWanted', 1, 1, '2026-12-25 18:55:01.973947+00', '2026-12-25 18:55:01.973947+00', NULL),
	(7, 'remind', 'ReminderDue', 1, 1, '2026-12-25 18:55:01.973962+00', '2026-12-25 18:55:01.973962+00', NULL),
	(8, 'shipping', 'ShipmentWanted', 1, 1, '2026-12-25 18:55:01.974637+00', '2026-12-25 18:55:01.974637+00', NULL);
INSERT INTO public.inbox_group VALUES
	(true, 'shop', '2026-12-25 18:55:01.973175+00', 1);
INSERT INTO public.inbox_message VALUES
	('ordering.fulfilment', 'ordering.fulfilment/completed:01a2ae8e-7800-71af-833c-1a492aab0774', '01a2ae8e-7800-71af-833c-1a492aab0774', 'OrderPlaced', '2026-12-25 18:55:02.178814+00'),
	('ordering.fulfilment', 'ordering.fulfilment/completed:01a2ae8e-793e-7100-904e-52687487e1cf', '01a2ae8e-793e-7100-904e-52687487e1cf', 'OrderPaid', '2026-12-25 18:55:02.470673+00'),
	('ordering.fulfilment', 'ordering.fulfilment/compensated:01a2ae8e-7946-776f-9822-c58fc1d40d80', '01a2ae8e-7946-776f-9822-c58fc1d40d80', 'OrderPlaced', '2026-12-25 18:55:02.501218+00'),
	('shipping', 'completed:ship', '01a2ae8e-795f-7748-bfb7-aba38975e78b', 'ShipmentWanted', '2026-12-25 18:55:02.566635+00'),
	('ordering.fulfilment', 'ordering.fulfilment/running:01a2ae8e-7956-7253-88fb-04f90a6d9986', '01a2ae8e-7956-7253-88fb-04f90a6d9986', 'OrderPlaced', '2026-12-25 18:55:02.592548+00'),
	('ordering.fulfilment', 'ordering.fulfilment/timeout-far:01a2ae8e-796d-761b-860a-26d7504b8813', '01a2ae8e-796d-761b-860a-26d7504b8813', 'OrderPlaced', '2026-12-25 18:55:02.5964+00'),
	('payment', 'call-handled:charge', '01a2ae8e-798f-711a-b03d-f221e2d996ee', 'ChargeWanted', '2026-12-25 18:55:02.754104+00'),
	('ledger.ratings', '01a2ae8e-86db-70a0-b38e-25382815cb46', '01a2ae8e-86db-70a0-b38e-25382815cb46', 'Rated', '2026-12-25 18:55:06.04418+00'),
	('ledger.ratings', '01a2ae8e-85f9-7205-8c1b-41632c2175a0', '01a2ae8e-85f9-7205-8c1b-41632c2175a0', 'Rated', '2026-12-25 18:55:06.196515+00'),
	('ledger.deposits', 'handled:1:v1', '01a2ae8e-8b35-7449-a5c6-d4af90e828c8', 'account.deposited', '2026-12-25 18:55:07.07684+00'),
	('ledger.deposits', 'handled:2:v1', '01a2ae8e-8b3d-758e-ab14-d9b1ac6f9c28', 'account.deposited', '2026-12-25 18:55:07.103367+00'),
	('ledger.deposits', 'handled:3:v1', '01a2ae8e-8b49-771e-8997-c8420d95c341', 'account.deposited', '2026-12-25 18:55:07.124831+00'),
	('ordering.fulfilment', 'ordering.fulfilment/timeout-due:01a2ae8e-8ce5-71ce-9a89-f9f2a79fc424', '01a2ae8e-8ce5-71ce-9a89-f9f2a79fc424', 'OrderPlaced', '2026-12-25 18:55:07.517028+00');
INSERT INTO public.inbox_saga VALUES
	('ordering.fulfilment/completed', 'ordering.fulfilment', 'completed', 'completed', '{"cents":500}', 1, '{"id":"\"completed\"","run":"01a2ae8e-7800-71af-833c-1a492aab0774","correlation_id":"01a2ae8e-7800-71af-833c-1a492aab0774","sequence":2,"timeouts":[],"undos":[{"event_type":"StockReturnWanted","schema_version":1,"business_key":null,"payload":"{\"order\":\"completed\"}"}],"is_compensated":false,"has_parked":false}', '', NULL, '2026-12-25 18:55:02.195+00', '2026-12-25 18:55:02.483+00', NULL, 2),
	('ordering.fulfilment/not-started', 'ordering.fulfilment', 'not-started', 'not_started', 'null', 0, '{"id":"","run":"00000000-0000-0000-0000-000000000000","correlation_id":"","sequence":0,"timeouts":[],"undos":[],"is_compensated":false,"has_parked":true}', '', NULL, '2026-12-25 18:55:02.527+00', NULL, NULL, 1),
	('ordering.fulfilment/running', 'ordering.fulfilment', 'running', 'running', '{"cents":500}', 1, '{"id":"\"running\"","run":"01a2ae8e-7956-7253-88fb-04f90a6d9986","correlation_id":"01a2ae8e-7956-7253-88fb-04f90a6d9986","sequence":1,"timeouts":[{"name":"not_paid","after":315360000000,"message":null}],"undos":[{"event_type":"StockReturnWanted","schema_version":1,"business_key":null,"payload":"{\"order\":\"running\"}"}],"is_compensated":false,"has_parked":false}', 'not_paid', '2036-12-22 18:55:02.598+00', '2026-12-25 18:55:02.598+00', NULL, NULL, 1),
	('ordering.fulfilment/timeout-far', 'ordering.fulfilment', 'timeout-far', 'running', '{"cents":500}', 1, '{"id":"\"timeout-far\"","run":"01a2ae8e-796d-761b-860a-26d7504b8813","correlation_id":"01a2ae8e-796d-761b-860a-26d7504b8813","sequence":1,"timeouts":[{"name":"not_paid","after":315360000000,"message":null}],"undos":[{"event_type":"StockReturnWanted","schema_version":1,"business_key":null,"payload":"{\"order\":\"timeout-far\"}"}],"is_compensated":false,"has_parked":false}', 'not_paid', '2036-12-22 18:55:02.627+00', '2026-12-25 18:55:02.627+00', NULL, NULL, 1),
	('ordering.fulfilment/compensated', 'ordering.fulfilment', 'compensated', 'compensated', '{"cents":500}', 1, '{"id":"\"compensated\"","run":"01a2ae8e-7946-776f-9822-c58fc1d40d80","correlation_id":"01a2ae8e-7946-776f-9822-c58fc1d40d80","sequence":2,"timeouts":[],"undos":[],"is_compensated":true,"has_parked":false}', '', NULL, '2026-12-25 18:55:02.508+00', '2026-12-25 18:55:05.565+00', NULL, 2),
	('ordering.fulfilment/timeout-due', 'ordering.fulfilment', 'timeout-due', 'running', '{"cents":500}', 1, '{"id":"\"timeout-due\"","run":"01a2ae8e-8ce5-71ce-9a89-f9f2a79fc424","correlation_id":"01a2ae8e-8ce5-71ce-9a89-f9f2a79fc424","sequence":1,"timeouts":[{"name":"not_paid","after":5000,"message":null}],"undos":[{"event_type":"StockReturnWanted","schema_version":1,"business_key":null,"payload":"{\"order\":\"timeout-due\"}"}],"is_compensated":false,"has_parked":false}', 'not_paid', '2026-12-25 18:55:12.536+00', '2026-12-25 18:55:07.536+00', NULL, NULL, 1);
INSERT INTO public.ledgers VALUES
	('shipped-completed', '[500]', 1),
	('call-handled', '[1]', 1),
	('inbox-passed', '[2]', 1),
	('relay-passed', '[2]', 1),
	('handled', '[1, 2, 3]', 3);
INSERT INTO public.outbox_journal OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2ae8e-77b4-707c-96d3-de7d0eed3423', 1, 1, 1, '2026-12-25 18:55:02.23222+00'),
	(2, '01a2ae8e-77b4-707c-96d3-de7d0eed3423', 2, 2, 1, '2026-12-25 18:55:02.277388+00'),
	(3, '01a2ae8e-77b4-707c-96d3-de7d0eed3423', 3, 3, 1, '2026-12-25 18:55:02.555938+00'),
	(4, '01a2ae8e-77b4-707c-96d3-de7d0eed3423', 4, 14, 11, '2026-12-25 18:55:02.737569+00'),
	(5, '01a2ae8e-77b4-707c-96d3-de7d0eed3423', 15, 15, 1, '2026-12-25 18:55:05.604557+00'),
	(6, '01a2ae8e-77b4-707c-96d3-de7d0eed3423', 23, 25, 3, '2026-12-25 18:55:06.129377+00'),
	(7, '01a2ae8e-77b4-707c-96d3-de7d0eed3423', 20, 22, 3, '2026-12-25 18:55:06.28451+00'),
	(8, '01a2ae8e-77b4-707c-96d3-de7d0eed3423', 28, 28, 1, '2026-12-25 18:55:06.678598+00'),
	(9, '01a2ae8e-77b4-707c-96d3-de7d0eed3423', 29, 29, 1, '2026-12-25 18:55:06.725106+00'),
	(10, '01a2ae8e-77b4-707c-96d3-de7d0eed3423', 30, 30, 1, '2026-12-25 18:55:07.095465+00'),
	(11, '01a2ae8e-77b4-707c-96d3-de7d0eed3423', 31, 31, 1, '2026-12-25 18:55:07.122351+00'),
	(12, '01a2ae8e-77b4-707c-96d3-de7d0eed3423', 32, 32, 1, '2026-12-25 18:55:07.161803+00'),
	(13, '01a2ae8e-77b4-707c-96d3-de7d0eed3423', 33, 33, 1, '2026-12-25 18:55:07.580604+00'),
	(14, '01a2ae8e-77b4-707c-96d3-de7d0eed3423', 34, 34, 1, '2026-12-25 18:55:07.633149+00');
INSERT INTO public.outbox_message OVERRIDING SYSTEM VALUE VALUES
	(1, 50, '01a2ae8e-7800-71af-833c-1a492aab0774', 'OrderPlaced', 1, NULL, NULL, NULL, '01a2ae8e-7800-71af-833c-1a492aab0774', 'request 7f3a', 'shop', '2026-12-25 18:55:02.153815+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"order":"completed","cents":500}'),
	(2, 2, '01a2ae8e-7835-7188-9604-9370035ff844', 'StockWanted', 1, 'ordering.fulfilment', 'completed', 1, '01a2ae8e-7800-71af-833c-1a492aab0774', '01a2ae8e-7800-71af-833c-1a492aab0774', 'shop', '2026-12-25 18:55:02.215441+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, NULL, NULL, '{"order":"completed"}'),
	(3, 56, '01a2ae8e-793e-7100-904e-52687487e1cf', 'OrderPaid', 1, NULL, NULL, NULL, '01a2ae8e-793e-7100-904e-52687487e1cf', 'request 7f3a', 'shop', '2026-12-25 18:55:02.463365+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"order":"completed"}'),
	(4, 3, '01a2ae8e-7942-729a-9027-58c5518fd2fb', 'OrderPaid', 1, NULL, NULL, NULL, '01a2ae8e-7942-729a-9027-58c5518fd2fb', 'request 7f3a', 'shop', '2026-12-25 18:55:02.469395+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"order":"not-started"}'),
	(5, 56, '01a2ae8e-7946-776f-9822-c58fc1d40d80', 'OrderPlaced', 1, NULL, NULL, NULL, '01a2ae8e-7946-776f-9822-c58fc1d40d80', 'request 7f3a', 'shop', '2026-12-25 18:55:02.483355+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"order":"compensated","cents":500}'),
	(6, 2, '01a2ae8e-795f-7748-bfb7-aba38975e78b', 'ShipmentWanted', 1, 'ordering.fulfilment', 'completed', 2, '01a2ae8e-793e-7100-904e-52687487e1cf', '01a2ae8e-793e-7100-904e-52687487e1cf', 'shop', '2026-12-25 18:55:02.496906+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, NULL, NULL, '{"order":"completed","cents":500}'),
	(7, 15, '01a2ae8e-7956-7253-88fb-04f90a6d9986', 'OrderPlaced', 1, NULL, NULL, NULL, '01a2ae8e-7956-7253-88fb-04f90a6d9986', 'request 7f3a', 'shop', '2026-12-25 18:55:02.498045+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"order":"running","cents":500}'),
	(8, 47, '01a2ae8e-797a-7136-af29-ff67e63a5cf6', 'StockWanted', 1, 'ordering.fulfilment', 'compensated', 1, '01a2ae8e-7946-776f-9822-c58fc1d40d80', '01a2ae8e-7946-776f-9822-c58fc1d40d80', 'shop', '2026-12-25 18:55:02.523249+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, NULL, NULL, '{"order":"compensated"}'),
	(9, 46, '01a2ae8e-796d-761b-860a-26d7504b8813', 'OrderPlaced', 1, NULL, NULL, NULL, '01a2ae8e-796d-761b-860a-26d7504b8813', 'request 7f3a', 'shop', '2026-12-25 18:55:02.523863+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"order":"timeout-far","cents":500}'),
	(10, 28, '01a2ae8e-798f-711a-b03d-f221e2d996ee', 'ChargeWanted', 1, NULL, NULL, NULL, '01a2ae8e-798f-711a-b03d-f221e2d996ee', 'request 7f3a', 'shop', '2026-12-25 18:55:02.58807+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"name":"call-handled"}'),
	(11, 45, '01a2ae8e-79c7-7249-9a49-88ed15cbdf68', 'StockWanted', 1, 'ordering.fulfilment', 'running', 1, '01a2ae8e-7956-7253-88fb-04f90a6d9986', '01a2ae8e-7956-7253-88fb-04f90a6d9986', 'shop', '2026-12-25 18:55:02.600434+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, NULL, NULL, '{"order":"running"}'),
	(12, 63, '01a2ae8e-79c1-727e-8350-fa2666c591ff', 'ChargeWanted', 1, NULL, NULL, NULL, '01a2ae8e-79c1-727e-8350-fa2666c591ff', 'request 7f3a', 'shop', '2026-12-25 18:55:02.601574+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"name":"call-answered"}'),
	(13, 34, '01a2ae8e-79cd-7347-84af-84605af152c8', 'ChargeWanted', 1, NULL, NULL, NULL, '01a2ae8e-79cd-7347-84af-84605af152c8', 'request 7f3a', 'shop', '2026-12-25 18:55:02.608152+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"name":"call-unknown"}'),
	(14, 62, '01a2ae8e-79e4-7101-801c-5a1408277112', 'StockWanted', 1, 'ordering.fulfilment', 'timeout-far', 1, '01a2ae8e-796d-761b-860a-26d7504b8813', '01a2ae8e-796d-761b-860a-26d7504b8813', 'shop', '2026-12-25 18:55:02.63393+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, NULL, NULL, '{"order":"timeout-far"}'),
	(15, 47, '01a2ae8e-8565-7176-8c3c-6c4e5a6232c7', 'StockReturnWanted', 1, 'ordering.fulfilment', 'compensated', 2, '01a2ae8e-7946-776f-9822-c58fc1d40d80', '01a2ae8e-855e-71ab-b752-d176e0e2d8d4', 'shop', '2026-12-25 18:55:05.577679+00', NULL, NULL, NULL, NULL, '{"order":"compensated"}'),
	(16, 57, '01a2ae8e-8586-710a-98bd-0f7f36217a8f', 'account.deposited', 2, 'Account', 'relay-dead', 1, 'relay-dead', 'request 7f3a', 'shop', '2026-12-25 18:55:05.611517+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', 'relay-dead:1', '{"account":"relay-dead","number":1}'),
	(17, 57, '01a2ae8e-8596-7464-b7d9-bf9103830402', 'account.deposited', 2, 'Account', 'relay-dead', 2, 'relay-dead', 'request 7f3a', 'shop', '2026-12-25 18:55:05.633018+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', 'relay-dead:2', '{"account":"relay-dead","number":2}'),
	(18, 33, '01a2ae8e-85b0-776b-a31e-c5a7632aec01', 'account.deposited', 2, 'Account', 'relay-discarded', 1, 'relay-discarded', 'request 7f3a', 'shop', '2026-12-25 18:55:05.663621+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', 'relay-discarded:1', '{"account":"relay-discarded","number":1}'),
	(19, 62, '01a2ae8e-85e2-7688-a0da-9f16b5933c9a', 'Rated', 1, 'Account', 'relay-passed', 1, 'relay-passed', 'request 7f3a', 'shop', '2026-12-25 18:55:05.702792+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"account":"relay-passed","number":1}'),
	(20, 62, '01a2ae8e-85f9-7205-8c1b-41632c2175a0', 'Rated', 1, 'Account', 'relay-passed', 2, 'relay-passed', 'request 7f3a', 'shop', '2026-12-25 18:55:05.727901+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"account":"relay-passed","number":2}'),
	(21, 51, '01a2ae8e-8613-7211-8d96-eeb8f5463ed0', 'account.deposited', 2, 'Account', 'inbox-dead', 1, 'inbox-dead', 'request 7f3a', 'shop', '2026-12-25 18:55:05.758869+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', 'inbox-dead:1', '{"account":"inbox-dead","number":1}'),
	(22, 51, '01a2ae8e-8632-7118-8314-d0c8b0014617', 'account.deposited', 2, 'Account', 'inbox-dead', 2, 'inbox-dead', 'request 7f3a', 'shop', '2026-12-25 18:55:05.785663+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', 'inbox-dead:2', '{"account":"inbox-dead","number":2}'),
	(23, 14, '01a2ae8e-865d-7156-8d01-56fa93db9378', 'account.deposited', 2, 'Account', 'inbox-discarded', 1, 'inbox-discarded', 'request 7f3a', 'shop', '2026-12-25 18:55:05.840128+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', 'inbox-discarded:1', '{"account":"inbox-discarded","number":1}'),
	(24, 4, '01a2ae8e-869a-779c-a84d-ed8bf5a5a535', 'Rated', 1, 'Account', 'inbox-passed', 1, 'inbox-passed', 'request 7f3a', 'shop', '2026-12-25 18:55:05.898433+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"account":"inbox-passed","number":1}'),
	(25, 4, '01a2ae8e-86db-70a0-b38e-25382815cb46', 'Rated', 1, 'Account', 'inbox-passed', 2, 'inbox-passed', 'request 7f3a', 'shop', '2026-12-25 18:55:05.960899+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"account":"inbox-passed","number":2}'),
	(26, 60, '01a2ae8e-8956-7714-997b-eae923f1dd37', 'account.deposited', 2, 'Account', 'relay-retrying', 1, 'relay-retrying', 'request 7f3a', 'shop', '2026-12-25 18:55:06.584874+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', 'relay-retrying:1', '{"account":"relay-retrying","number":1}'),
	(27, 60, '01a2ae8e-8962-7294-a117-b2a3d8110d96', 'account.deposited', 2, 'Account', 'relay-retrying', 2, 'relay-retrying', 'request 7f3a', 'shop', '2026-12-25 18:55:06.596224+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', 'relay-retrying:2', '{"account":"relay-retrying","number":2}'),
	(28, 32, '01a2ae8e-8977-735f-86a7-401e0f28d2b9', 'account.deposited', 2, 'Account', 'inbox-retrying', 1, 'inbox-retrying', 'request 7f3a', 'shop', '2026-12-25 18:55:06.616929+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', 'inbox-retrying:1', '{"account":"inbox-retrying","number":1}'),
	(29, 32, '01a2ae8e-8992-766d-9d6a-4773bae7c349', 'account.deposited', 2, 'Account', 'inbox-retrying', 2, 'inbox-retrying', 'request 7f3a', 'shop', '2026-12-25 18:55:06.643706+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', 'inbox-retrying:2', '{"account":"inbox-retrying","number":2}'),
	(30, 3, '01a2ae8e-8b35-7449-a5c6-d4af90e828c8', 'account.deposited', 2, 'Account', 'handled', 1, 'handled', 'request 7f3a', 'shop', '2026-12-25 18:55:07.065473+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', 'handled:1', '{"account":"handled","number":1}'),
	(31, 3, '01a2ae8e-8b3d-758e-ab14-d9b1ac6f9c28', 'account.deposited', 2, 'Account', 'handled', 2, 'handled', 'request 7f3a', 'shop', '2026-12-25 18:55:07.077491+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', 'handled:2', '{"account":"handled","number":2}'),
	(34, 41, '01a2ae8e-8d19-7257-bb16-56f76ce64749', 'StockWanted', 1, 'ordering.fulfilment', 'timeout-due', 1, '01a2ae8e-8ce5-71ce-9a89-f9f2a79fc424', '01a2ae8e-8ce5-71ce-9a89-f9f2a79fc424', 'shop', '2026-12-25 18:55:07.546544+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, NULL, NULL, '{"order":"timeout-due"}'),
	(37, 46, '01a2ae8e-91f3-737c-9ee2-156014b255ae', 'account.deposited', 1, NULL, NULL, NULL, '01a2ae8e-91f3-737c-9ee2-156014b255ae', 'request 7f3a', 'shop', '2026-12-25 18:55:08.803986+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"account":"version-1"}'),
	(32, 3, '01a2ae8e-8b49-771e-8997-c8420d95c341', 'account.deposited', 2, 'Account', 'handled', 3, 'handled', 'request 7f3a', 'shop', '2026-12-25 18:55:07.086218+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', 'handled:3', '{"account":"handled","number":3}'),
	(33, 26, '01a2ae8e-8ce5-71ce-9a89-f9f2a79fc424', 'OrderPlaced', 1, NULL, NULL, NULL, '01a2ae8e-8ce5-71ce-9a89-f9f2a79fc424', 'request 7f3a', 'shop', '2026-12-25 18:55:07.499333+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"order":"timeout-due","cents":500}'),
	(36, 3, '01a2ae8e-91e9-7108-82a7-e25befeb9792', 'account.deposited', 2, 'Account', 'unpublished', 2, 'unpublished', 'request 7f3a', 'shop', '2026-12-25 18:55:08.78549+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', 'unpublished:2', '{"account":"unpublished","number":2}'),
	(35, 3, '01a2ae8e-91df-718b-8b74-fff1d84aad44', 'account.deposited', 2, 'Account', 'unpublished', 1, 'unpublished', 'request 7f3a', 'shop', '2026-12-25 18:55:08.771158+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', 'unpublished:1', '{"account":"unpublished","number":1}');
INSERT INTO public.outbox_migration VALUES
	(1, 'outbox', 1, '2026-12-25 18:55:01.833077+00');
INSERT INTO public.outbox_operator_note OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2ae8e-855e-71ab-b752-d176e0e2d8d4', 'compensate', NULL, 'compensated', 'ordering.fulfilment', '01a2ae8e-7946-776f-9822-c58fc1d40d80', '', 'ada', 'no such address', '2026-12-25 18:55:05.569372+00'),
	(2, '01a2ae8e-9122-7055-9fc5-6ba48efe6e4e', 'discard', 7, NULL, '@relay', '01a2ae8e-85b0-776b-a31e-c5a7632aec01', 'account.deposited', 'ada', 'test data', '2026-12-25 18:55:08.630898+00'),
	(3, '01a2ae8e-916d-713c-84ea-a3025026ff4f', 'discard', 8, NULL, 'ledger.deposits', '01a2ae8e-865d-7156-8d01-56fa93db9378', 'account.deposited', 'ada', 'test data', '2026-12-25 18:55:08.725002+00');
INSERT INTO public.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES
	(1, 1, 1, '2026-12-25 18:55:02.541574+00', 'the saga ordering.fulfilment "not-started" has not started; the message continues after the start'),
	(2, 3, 1, '2026-12-25 18:55:02.754878+00', 'the ledger is closed'),
	(3, 4, 1, '2026-12-25 18:55:02.797474+00', 'the result of the request is unknown: status 500'),
	(4, 4, 2, '2026-12-25 18:55:04.808939+00', 'the result of external call 3 (bank.charge) is unknown; search for the key 01a2ae8e-7a41-709e-9fad-6770a105cd52 at the provider, and settle the call'),
	(5, 5, 1, '2026-12-25 18:55:05.639382+00', 'the broker rejected the message; change the message or the broker''s limits: the message is too large'),
	(6, 7, 1, '2026-12-25 18:55:05.911489+00', 'the broker rejected the message; change the message or the broker''s limits: the message is too large'),
	(7, 8, 1, '2026-12-25 18:55:05.997772+00', 'the ledger is closed'),
	(8, 10, 1, '2026-12-25 18:55:06.011359+00', 'the ledger is closed'),
	(9, 9, 1, '2026-12-25 18:55:06.013148+00', 'the ledger is closed'),
	(10, 12, 1, '2026-12-25 18:55:06.156111+00', 'the broker rejected the message; change the message or the broker''s limits: the message is too large'),
	(11, 13, 1, '2026-12-25 18:55:06.654964+00', 'the ledger is locked'),
	(12, 15, 1, '2026-12-25 18:55:06.708836+00', 'the broker did not accept the message, which will be retried: the queue is full'),
	(13, 13, 2, '2026-12-25 18:55:06.811686+00', 'the ledger is locked');
INSERT INTO public.outbox_parked_lane VALUES
	('ordering.fulfilment', 'ordering.fulfilment/not-started', NULL, 'retry', '2026-12-26 18:55:02.541265+00', 1, '2026-12-25 18:55:02.541266+00', 'OrderPaid', 1, NULL, 1, 241084350240059),
	('payment', '01a2ae8e-79c1-727e-8350-fa2666c591ff', NULL, 'operator', NULL, 1, '2026-12-25 18:55:02.754819+00', 'ChargeWanted', 1, NULL, 3, 94472147702262),
	('payment', '01a2ae8e-79cd-7347-84af-84605af152c8', NULL, 'operator', NULL, 2, '2026-12-25 18:55:02.797395+00', 'ChargeWanted', 1, NULL, 4, 48785954949822),
	('@relay', 'Accountrelay-dead', 57, 'operator', NULL, 1, '2026-12-25 18:55:05.639454+00', NULL, NULL, NULL, 5, 117755523172560),
	('ledger.ratings', '01a2ae8e-869a-779c-a84d-ed8bf5a5a535', NULL, 'operator', NULL, 1, '2026-12-25 18:55:06.011173+00', 'Rated', 1, NULL, 10, 94472147702262),
	('ledger.deposits', 'Accountinbox-dead', NULL, 'operator', NULL, 1, '2026-12-25 18:55:06.007967+00', 'account.deposited', 2, NULL, 9, 94472147702262),
	('@relay', '19', 62, 'operator', NULL, 1, '2026-12-25 18:55:06.156187+00', NULL, NULL, NULL, 12, 117755523172560),
	('@relay', 'Accountrelay-retrying', 60, 'retry', '2026-12-25 18:55:10.223381+00', 1, '2026-12-25 18:55:06.708916+00', NULL, NULL, NULL, 15, 230779470109863),
	('ledger.deposits', 'Accountinbox-retrying', NULL, 'retry', '2026-12-25 18:55:11.414218+00', 2, '2026-12-25 18:55:06.654837+00', 'account.deposited', 2, NULL, 13, 242464637902915),
	('@relay', 'Accountrelay-discarded', 33, 'retry', '2026-12-25 18:55:08.631024+00', 0, NULL, NULL, NULL, NULL, 7, 117755523172560),
	('ledger.deposits', 'Accountinbox-discarded', NULL, 'retry', '2026-12-25 18:55:08.725156+00', 0, NULL, 'account.deposited', 2, NULL, 8, 94472147702262);
INSERT INTO public.outbox_parked_message OVERRIDING SYSTEM VALUE VALUES
	(1, 'ordering.fulfilment', 'ordering.fulfilment/not-started', NULL, NULL, 'ordering.fulfilment/not-started:01a2ae8e-7942-729a-9027-58c5518fd2fb', '2026-12-25 18:55:02.540789+00', NULL, '01a2ae8e-7942-729a-9027-58c5518fd2fb', 'OrderPaid', 1, NULL, NULL, NULL, '01a2ae8e-7942-729a-9027-58c5518fd2fb', 'request 7f3a', 'shop', '2026-12-25 18:55:02.469395+00', 469395000, '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"order":"not-started"}'),
	(3, 'payment', '01a2ae8e-79c1-727e-8350-fa2666c591ff', NULL, 1, 'call-answered:charge', '2026-12-25 18:55:02.623887+00', NULL, '01a2ae8e-79c1-727e-8350-fa2666c591ff', 'ChargeWanted', 1, NULL, NULL, NULL, '01a2ae8e-79c1-727e-8350-fa2666c591ff', 'request 7f3a', 'shop', '2026-12-25 18:55:02.601574+00', 601574000, '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"name":"call-answered"}'),
	(8, 'ledger.deposits', NULL, NULL, NULL, 'inbox-discarded:1:v1', '2026-12-25 18:55:05.997254+00', '2026-12-25 18:55:08.724659+00', '01a2ae8e-865d-7156-8d01-56fa93db9378', 'account.deposited', 2, 'Account', 'inbox-discarded', 1, 'inbox-discarded', 'request 7f3a', 'shop', '2026-12-25 18:55:05.840128+00', 840128000, '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"account":"inbox-discarded","number":1}'),
	(4, 'payment', '01a2ae8e-79cd-7347-84af-84605af152c8', NULL, 3, 'call-unknown:charge', '2026-12-25 18:55:02.63766+00', NULL, '01a2ae8e-79cd-7347-84af-84605af152c8', 'ChargeWanted', 1, NULL, NULL, NULL, '01a2ae8e-79cd-7347-84af-84605af152c8', 'request 7f3a', 'shop', '2026-12-25 18:55:02.608152+00', 608152000, '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"name":"call-unknown"}'),
	(5, '@relay', 'Accountrelay-dead', 16, NULL, NULL, '2026-12-25 18:55:05.639009+00', NULL, '01a2ae8e-8586-710a-98bd-0f7f36217a8f', 'account.deposited', 2, 'Account', 'relay-dead', 1, 'relay-dead', 'request 7f3a', 'shop', '2026-12-25 18:55:05.611517+00', NULL, '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', 'relay-dead:1', '{"account":"relay-dead","number":1}'),
	(6, '@relay', 'Accountrelay-dead', 17, NULL, NULL, '2026-12-25 18:55:05.74044+00', NULL, '01a2ae8e-8596-7464-b7d9-bf9103830402', 'account.deposited', 2, 'Account', 'relay-dead', 2, 'relay-dead', 'request 7f3a', 'shop', '2026-12-25 18:55:05.633018+00', NULL, '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', 'relay-dead:2', '{"account":"relay-dead","number":2}'),
	(9, 'ledger.deposits', 'Accountinbox-dead', NULL, NULL, 'inbox-dead:1:v1', '2026-12-25 18:55:06.007779+00', NULL, '01a2ae8e-8613-7211-8d96-eeb8f5463ed0', 'account.deposited', 2, 'Account', 'inbox-dead', 1, 'inbox-dead', 'request 7f3a', 'shop', '2026-12-25 18:55:05.758869+00', 758869000, '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"account":"inbox-dead","number":1}'),
	(10, 'ledger.ratings', '01a2ae8e-869a-779c-a84d-ed8bf5a5a535', NULL, NULL, '01a2ae8e-869a-779c-a84d-ed8bf5a5a535', '2026-12-25 18:55:06.010986+00', NULL, '01a2ae8e-869a-779c-a84d-ed8bf5a5a535', 'Rated', 1, 'Account', 'inbox-passed', 1, 'inbox-passed', 'request 7f3a', 'shop', '2026-12-25 18:55:05.898433+00', 898433000, '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"account":"inbox-passed","number":1}'),
	(11, 'ledger.deposits', 'Accountinbox-dead', NULL, NULL, 'inbox-dead:2:v1', '2026-12-25 18:55:06.093013+00', NULL, '01a2ae8e-8632-7118-8314-d0c8b0014617', 'account.deposited', 2, 'Account', 'inbox-dead', 2, 'inbox-dead', 'request 7f3a', 'shop', '2026-12-25 18:55:05.785663+00', 785663000, '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"account":"inbox-dead","number":2}'),
	(12, '@relay', '19', 19, NULL, NULL, '2026-12-25 18:55:06.155824+00', NULL, '01a2ae8e-85e2-7688-a0da-9f16b5933c9a', 'Rated', 1, 'Account', 'relay-passed', 1, 'relay-passed', 'request 7f3a', 'shop', '2026-12-25 18:55:05.702792+00', NULL, '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"account":"relay-passed","number":1}'),
	(13, 'ledger.deposits', 'Accountinbox-retrying', NULL, NULL, 'inbox-retrying:1:v1', '2026-12-25 18:55:06.654675+00', NULL, '01a2ae8e-8977-735f-86a7-401e0f28d2b9', 'account.deposited', 2, 'Account', 'inbox-retrying', 1, 'inbox-retrying', 'request 7f3a', 'shop', '2026-12-25 18:55:06.616929+00', 616929000, '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"account":"inbox-retrying","number":1}'),
	(14, 'ledger.deposits', 'Accountinbox-retrying', NULL, NULL, 'inbox-retrying:2:v1', '2026-12-25 18:55:06.684486+00', NULL, '01a2ae8e-8992-766d-9d6a-4773bae7c349', 'account.deposited', 2, 'Account', 'inbox-retrying', 2, 'inbox-retrying', 'request 7f3a', 'shop', '2026-12-25 18:55:06.643706+00', 643706000, '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', NULL, '{"account":"inbox-retrying","number":2}'),
	(15, '@relay', 'Accountrelay-retrying', 26, NULL, NULL, '2026-12-25 18:55:06.708704+00', NULL, '01a2ae8e-8956-7714-997b-eae923f1dd37', 'account.deposited', 2, 'Account', 'relay-retrying', 1, 'relay-retrying', 'request 7f3a', 'shop', '2026-12-25 18:55:06.584874+00', NULL, '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', 'relay-retrying:1', '{"account":"relay-retrying","number":1}'),
	(16, '@relay', 'Accountrelay-retrying', 27, NULL, NULL, '2026-12-25 18:55:06.708852+00', NULL, '01a2ae8e-8962-7294-a117-b2a3d8110d96', 'account.deposited', 2, 'Account', 'relay-retrying', 2, 'relay-retrying', 'request 7f3a', 'shop', '2026-12-25 18:55:06.596224+00', NULL, '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', 'relay-retrying:2', '{"account":"relay-retrying","number":2}'),
	(7, '@relay', NULL, 18, NULL, NULL, '2026-12-25 18:55:05.91129+00', '2026-12-25 18:55:08.630582+00', '01a2ae8e-85b0-776b-a31e-c5a7632aec01', 'account.deposited', 2, 'Account', 'relay-discarded', 1, 'relay-discarded', 'request 7f3a', 'shop', '2026-12-25 18:55:05.663621+00', NULL, '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', 'relay-discarded:1', '{"account":"relay-discarded","number":1}');
INSERT INTO public.outbox_scheduled OVERRIDING SYSTEM VALUE VALUES
	(1, '2026-12-25 18:55:09.803486+00', 53, '01a2ae8e-91f3-737c-9ee2-15617893a291', 'ReminderDue', 1, NULL, NULL, NULL, '01a2ae8e-91f3-737c-9ee2-156014b255ae', 'request 7f3a', 'shop', '2026-12-25 18:55:08.803608+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', 'scheduled-due', '{"account":"scheduled-due"}'),
	(2, '2200-01-01 00:00:00+00', 47, '01a2ae8e-91f3-737c-9ee2-1562d29bb6ed', 'ReminderDue', 1, NULL, NULL, NULL, '01a2ae8e-91f3-737c-9ee2-156014b255ae', 'request 7f3a', 'shop', '2026-12-25 18:55:08.803936+00', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', NULL, '{"tenant":"blue"}', 'scheduled-far', '{"account":"scheduled-far"}');
INSERT INTO public.outbox_shard VALUES
	(41, 34, 1, NULL),
	(26, 34, 1, NULL),
	(3, 34, 1, NULL),
	(0, 34, 1, NULL),
	(1, 34, 1, NULL),
	(47, 34, 1, NULL),
	(4, 34, 1, NULL),
	(51, 34, 1, NULL),
	(5, 34, 1, NULL),
	(6, 34, 1, NULL),
	(7, 34, 1, NULL),
	(8, 34, 1, NULL),
	(9, 34, 1, NULL),
	(10, 34, 1, NULL),
	(11, 34, 1, NULL),
	(12, 34, 1, NULL),
	(13, 34, 1, NULL),
	(62, 34, 1, NULL),
	(57, 34, 1, NULL),
	(16, 34, 1, NULL),
	(17, 34, 1, NULL),
	(18, 34, 1, NULL),
	(19, 34, 1, NULL),
	(20, 34, 1, NULL),
	(21, 34, 1, NULL),
	(22, 34, 1, NULL),
	(23, 34, 1, NULL),
	(24, 34, 1, NULL),
	(25, 34, 1, NULL),
	(27, 34, 1, NULL),
	(33, 34, 1, NULL),
	(29, 34, 1, NULL),
	(30, 34, 1, NULL),
	(31, 34, 1, NULL),
	(32, 34, 1, NULL),
	(14, 34, 1, NULL),
	(35, 34, 1, NULL),
	(36, 34, 1, NULL),
	(37, 34, 1, NULL),
	(38, 34, 1, NULL),
	(39, 34, 1, NULL),
	(40, 34, 1, NULL),
	(42, 34, 1, NULL),
	(43, 34, 1, NULL),
	(44, 34, 1, NULL),
	(60, 34, 1, NULL),
	(48, 34, 1, NULL),
	(49, 34, 1, NULL),
	(52, 34, 1, NULL),
	(53, 34, 1, NULL),
	(54, 34, 1, NULL),
	(55, 34, 1, NULL),
	(2, 34, 1, NULL),
	(58, 34, 1, NULL),
	(59, 34, 1, NULL),
	(61, 34, 1, NULL),
	(50, 34, 1, NULL),
	(15, 34, 1, NULL),
	(28, 34, 1, NULL),
	(34, 34, 1, NULL),
	(45, 34, 1, NULL),
	(46, 34, 1, NULL),
	(56, 34, 1, NULL),
	(63, 34, 1, NULL);
SELECT pg_catalog.setval('public.inbox_call_id_seq', 3, true);
SELECT pg_catalog.setval('public.inbox_consumer_id_seq', 8, true);
SELECT pg_catalog.setval('public.outbox_journal_id_seq', 14, true);
SELECT pg_catalog.setval('public.outbox_message_id_seq', 37, true);
SELECT pg_catalog.setval('public.outbox_operator_note_id_seq', 3, true);
SELECT pg_catalog.setval('public.outbox_parked_attempt_id_seq', 13, true);
SELECT pg_catalog.setval('public.outbox_parked_message_id_seq', 16, true);
SELECT pg_catalog.setval('public.outbox_scheduled_id_seq', 2, true);
ALTER TABLE ONLY public.accounts
    ADD CONSTRAINT accounts_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.inbox_call
    ADD CONSTRAINT inbox_call_message_id_name_key UNIQUE (message_id, name);
ALTER TABLE ONLY public.inbox_call
    ADD CONSTRAINT inbox_call_name_event_type_idempotency_key_key UNIQUE (name, event_type, idempotency_key);
ALTER TABLE ONLY public.inbox_call
    ADD CONSTRAINT inbox_call_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.inbox_consumer
    ADD CONSTRAINT inbox_consumer_pkey PRIMARY KEY (consumer, event_type, oldest_version, newest_version);
ALTER TABLE ONLY public.inbox_group
    ADD CONSTRAINT inbox_group_pkey PRIMARY KEY (only_row);
ALTER TABLE ONLY public.inbox_message
    ADD CONSTRAINT inbox_message_pkey PRIMARY KEY (consumer, idempotency_key);
ALTER TABLE ONLY public.inbox_partition
    ADD CONSTRAINT inbox_partition_pkey PRIMARY KEY (partition);
ALTER TABLE ONLY public.inbox_retention
    ADD CONSTRAINT inbox_retention_pkey PRIMARY KEY (only_row);
ALTER TABLE ONLY public.inbox_saga
    ADD CONSTRAINT inbox_saga_pkey PRIMARY KEY (key);
ALTER TABLE ONLY public.ledgers
    ADD CONSTRAINT ledgers_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.outbox_discarded_archive
    ADD CONSTRAINT outbox_discarded_archive_pkey PRIMARY KEY (id);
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
ALTER TABLE ONLY public.outbox_scheduled
    ADD CONSTRAINT outbox_scheduled_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_shard
    ADD CONSTRAINT outbox_shard_pkey PRIMARY KEY (shard);
CREATE INDEX inbox_call_finished ON public.inbox_call USING btree (changed_at) WHERE (state <> ALL (ARRAY['running'::text, 'unknown'::text]));
CREATE INDEX inbox_call_unsettled ON public.inbox_call USING btree (id) WHERE (state = ANY (ARRAY['running'::text, 'unknown'::text]));
CREATE INDEX inbox_message_id ON public.inbox_message USING btree (message_id);
CREATE INDEX inbox_message_processed_at ON public.inbox_message USING btree (processed_at);
CREATE INDEX inbox_saga_due ON public.inbox_saga USING btree (saga, due_at) WHERE (due_at IS NOT NULL);
CREATE INDEX inbox_saga_ended ON public.inbox_saga USING btree (COALESCE(ended_at, started_at)) WHERE (status <> 'running'::text);
CREATE INDEX inbox_saga_running ON public.inbox_saga USING btree (saga, overdue_at) WHERE (status = 'running'::text);
CREATE INDEX inbox_saga_status ON public.inbox_saga USING btree (status, key);
CREATE UNIQUE INDEX outbox_message_business_key ON public.outbox_message USING btree (event_type COLLATE "C", business_key) WHERE (business_key IS NOT NULL);
CREATE INDEX outbox_message_correlation ON public.outbox_message USING btree ("left"(correlation_id, 255) COLLATE "C") WHERE (correlation_id IS NOT NULL);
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
