-- A PostgreSQL database that a program on main 35444fc (migrations 1 to 7) filled, then stopped cleanly. Service "bank".
-- Restore into an empty database: psql -f this file. It is plain SQL from pg_dump 15, without comments and psql commands.
-- The program is program.rs. Its own tables are accounts and ledgers. An account's name says what happened to it.
--   outbox_message   20 events: 18 below all shard positions, 2 unpublished (account "unpublished")
--   outbox_scheduled  2 Reminded: "soon" is due, "in-2200" is not
--   outbox_parked     5: relay-failing (failing, 1 waiting), relay-dead (dead, 1 waiting), relay-passed (dead, own lane)
--   inbox_parked      6: inbox-failing (failing, 1 waiting), inbox-dead (dead, 1 waiting), inbox-requeued (failing,
--                        0 attempts), inbox-passed (dead, holds = false)
--   outbox_discarded  2: relay-discarded, inbox-discarded. Ids of the two sides overlap.
--   outbox_operator_note 3: two discards, one requeue
--   inbox_message     5 keys; ledgers: handled "1 2 3", relay-passed "2", inbox-passed "2". The archives are empty.
-- After a requeue of the 4 dead messages and a drain: 8 published, 14 handled, 0 duplicates, 0 parked, 2 discarded,
-- 1 scheduled, 19 inbox keys; ledgers: handled "1 2 3", *-dead, *-failing and unpublished "1 2", *-passed "2 1",
-- inbox-requeued and soon "1". The rows grow old: turn retention off if a test counts them.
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
    events bigint NOT NULL,
    version bigint NOT NULL
);
CREATE TABLE public.inbox_member (
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    instance uuid NOT NULL,
    lease_until timestamp with time zone NOT NULL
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
CREATE TABLE public.inbox_parked (
    id bigint NOT NULL,
    consumer text NOT NULL COLLATE pg_catalog."C",
    lane text NOT NULL COLLATE pg_catalog."C",
    idempotency_key text COLLATE pg_catalog."C",
    state text NOT NULL,
    holds boolean DEFAULT true NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    next_attempt_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    parked_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    failing_since timestamp with time zone,
    last_cause text,
    message_id uuid NOT NULL,
    event_type text NOT NULL,
    schema_version bigint NOT NULL,
    aggregate_type text,
    aggregate_id text,
    sequence bigint,
    correlation_id text NOT NULL,
    causation_id text,
    producer text NOT NULL,
    occurred_at timestamp with time zone NOT NULL,
    occurred_nanos integer NOT NULL,
    traceparent text,
    tracestate text,
    headers json,
    payload text NOT NULL,
    CONSTRAINT inbox_parked_state_check CHECK ((state = ANY (ARRAY['failing'::text, 'waiting'::text, 'dead'::text])))
);
CREATE TABLE public.inbox_parked_attempt (
    id bigint NOT NULL,
    parked_id bigint NOT NULL,
    attempt integer NOT NULL,
    failed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    cause text NOT NULL
);
ALTER TABLE public.inbox_parked_attempt ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.inbox_parked_attempt_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
ALTER TABLE public.inbox_parked ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.inbox_parked_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.inbox_partition (
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    partition integer NOT NULL,
    owner uuid,
    lease_until timestamp with time zone,
    CONSTRAINT inbox_partition_partition_check CHECK ((partition >= 0))
);
CREATE TABLE public.ledgers (
    id text NOT NULL,
    numbers text NOT NULL,
    version bigint NOT NULL
);
CREATE TABLE public.outbox_cleaner (
    id smallint NOT NULL,
    owner uuid,
    lease_until timestamp with time zone,
    CONSTRAINT outbox_cleaner_id_check CHECK ((id = 1))
);
CREATE TABLE public.outbox_discarded (
    id bigint NOT NULL,
    side text NOT NULL COLLATE pg_catalog."C",
    letter_id bigint NOT NULL,
    consumer text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    shard smallint,
    lane text NOT NULL COLLATE pg_catalog."C",
    idempotency_key text COLLATE pg_catalog."C",
    attempts integer NOT NULL,
    failing_since timestamp with time zone,
    parked_at timestamp with time zone NOT NULL,
    last_cause text,
    causes json NOT NULL,
    discarded_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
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
    headers json,
    business_key text COLLATE pg_catalog."C",
    payload text NOT NULL,
    CONSTRAINT outbox_discarded_side_check CHECK ((side = ANY (ARRAY['relay'::text, 'inbox'::text])))
);
CREATE TABLE public.outbox_discarded_archive (
    id bigint NOT NULL,
    side text NOT NULL COLLATE pg_catalog."C",
    letter_id bigint NOT NULL,
    consumer text NOT NULL COLLATE pg_catalog."C",
    shard smallint,
    lane text NOT NULL COLLATE pg_catalog."C",
    idempotency_key text COLLATE pg_catalog."C",
    attempts integer NOT NULL,
    failing_since timestamp with time zone,
    parked_at timestamp with time zone NOT NULL,
    last_cause text,
    causes json NOT NULL,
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
    headers json,
    business_key text COLLATE pg_catalog."C",
    payload text NOT NULL,
    archived_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
ALTER TABLE public.outbox_discarded ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.outbox_discarded_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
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
    applied_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE public.outbox_operator_note (
    id bigint NOT NULL,
    run uuid NOT NULL,
    act text NOT NULL,
    side text NOT NULL COLLATE pg_catalog."C",
    letter_id bigint NOT NULL,
    consumer text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    event_type text NOT NULL,
    operator text NOT NULL,
    reason text NOT NULL,
    noted_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT outbox_operator_note_act_check CHECK ((act = ANY (ARRAY['requeue'::text, 'discard'::text]))),
    CONSTRAINT outbox_operator_note_side_check CHECK ((side = ANY (ARRAY['relay'::text, 'inbox'::text])))
);
CREATE TABLE public.outbox_operator_note_archive (
    id bigint NOT NULL,
    run uuid NOT NULL,
    act text NOT NULL,
    side text NOT NULL COLLATE pg_catalog."C",
    letter_id bigint NOT NULL,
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
CREATE TABLE public.outbox_parked (
    id bigint NOT NULL,
    shard smallint NOT NULL,
    lane text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    attempts integer DEFAULT 0 NOT NULL,
    next_attempt_at timestamp with time zone,
    failing_since timestamp with time zone,
    parked_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    last_cause text,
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
    CONSTRAINT outbox_parked_check CHECK (((state = 'failing'::text) = (next_attempt_at IS NOT NULL))),
    CONSTRAINT outbox_parked_shard_check CHECK (((shard >= 0) AND (shard <= 63))),
    CONSTRAINT outbox_parked_state_check CHECK ((state = ANY (ARRAY['dead'::text, 'failing'::text, 'waiting'::text])))
);
CREATE TABLE public.outbox_parked_attempt (
    id bigint NOT NULL,
    parked_id bigint NOT NULL,
    attempt integer NOT NULL,
    failed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    cause text NOT NULL
);
ALTER TABLE public.outbox_parked_attempt ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.outbox_parked_attempt_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.outbox_relay (
    instance uuid NOT NULL,
    started_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    lease_until timestamp with time zone NOT NULL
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
    lease_until timestamp with time zone
)
WITH (fillfactor='50');
INSERT INTO public.accounts VALUES
	('relay-failing', 2, 2),
	('handled', 3, 3),
	('relay-dead', 2, 2),
	('relay-discarded', 1, 1),
	('relay-passed', 2, 2),
	('inbox-dead', 2, 2),
	('inbox-failing', 2, 2),
	('inbox-discarded', 1, 1),
	('inbox-requeued', 1, 1),
	('inbox-passed', 2, 2),
	('unpublished', 2, 2);
INSERT INTO public.inbox_message VALUES
	('ledger.book', 'handled:1', '01a2ae83-34bb-7592-ac7c-00d3c2fe30a3', 'Deposited', '2026-12-25 18:42:44.080677+00'),
	('ledger.book', 'handled:2', '01a2ae83-34c9-70d5-9212-3feb66243569', 'Deposited', '2026-12-25 18:42:44.152144+00'),
	('ledger.rate', '01a2ae83-351a-76c0-bf81-b60658a325f5', '01a2ae83-351a-76c0-bf81-b60658a325f5', 'Rated', '2026-12-25 18:42:44.217383+00'),
	('ledger.book', 'handled:3', '01a2ae83-34d7-7375-902c-edd37b8883b0', 'Deposited', '2026-12-25 18:42:44.229795+00'),
	('ledger.rate', '01a2ae83-35b1-7224-b60f-1ff9b98438c1', '01a2ae83-35b1-7224-b60f-1ff9b98438c1', 'Rated', '2026-12-25 18:42:44.347995+00');
INSERT INTO public.inbox_parked OVERRIDING SYSTEM VALUE VALUES
	(1, 'ledger.book', 'Accountinbox-dead', 'inbox-dead:1', 'dead', true, 1, '2026-12-25 18:42:44.182871+00', '2026-12-25 18:42:44.183854+00', '2026-12-25 18:42:44.182872+00', 'account 17 is closed', '01a2ae83-351f-7295-ad24-29cab81dec59', 'Deposited', 1, 'Account', 'inbox-dead', 1, 'process-inbox-dead', NULL, 'bank', '2026-12-25 18:42:44.128892+00', 128892000, NULL, NULL, '{"tenant":"blue"}', '{"account":"inbox-dead","number":1}'),
	(3, 'ledger.book', 'Accountinbox-dead', 'inbox-dead:2', 'waiting', true, 0, '2026-12-25 18:42:44.233603+00', '2026-12-25 18:42:44.233693+00', NULL, NULL, '01a2ae83-352b-7494-aa56-0cae980e2165', 'Deposited', 1, 'Account', 'inbox-dead', 2, 'process-inbox-dead', NULL, 'bank', '2026-12-25 18:42:44.14096+00', 140960000, NULL, NULL, '{"tenant":"blue"}', '{"account":"inbox-dead","number":2}'),
	(4, 'ledger.book', 'Accountinbox-failing', 'inbox-failing:2', 'waiting', true, 0, '2026-12-25 18:42:44.263194+00', '2026-12-25 18:42:44.263282+00', NULL, NULL, '01a2ae83-354b-70f6-895e-cd0dfdcf1176', 'Deposited', 1, 'Account', 'inbox-failing', 2, 'process-inbox-failing', NULL, 'bank', '2026-12-25 18:42:44.174297+00', 174297000, NULL, NULL, '{"tenant":"blue"}', '{"account":"inbox-failing","number":2}'),
	(7, 'ledger.rate', 'Accountinbox-passed', '01a2ae83-35a5-7108-b647-af33bdd95f9d', 'dead', false, 1, '2026-12-25 18:42:44.338856+00', '2026-12-25 18:42:44.33895+00', '2026-12-25 18:42:44.338856+00', 'account 17 is closed', '01a2ae83-35a5-7108-b647-af33bdd95f9d', 'Rated', 1, 'Account', 'inbox-passed', 1, 'process-inbox-passed', NULL, 'bank', '2026-12-25 18:42:44.266781+00', 266781000, NULL, NULL, '{"tenant":"blue"}', '{"account":"inbox-passed","number":1}'),
	(2, 'ledger.book', 'Accountinbox-failing', 'inbox-failing:1', 'failing', true, 10, '2026-12-25 18:43:17.395082+00', '2026-12-25 18:42:44.219575+00', '2026-12-25 18:42:44.219515+00', 'the ledger is locked', '01a2ae83-3533-77c0-9a09-dfc5da7700d1', 'Deposited', 1, 'Account', 'inbox-failing', 1, 'process-inbox-failing', NULL, 'bank', '2026-12-25 18:42:44.161632+00', 161632000, NULL, NULL, '{"tenant":"blue"}', '{"account":"inbox-failing","number":1}'),
	(6, 'ledger.book', 'Accountinbox-requeued', 'inbox-requeued:1', 'failing', true, 0, '2026-12-25 18:43:16.692447+00', '2026-12-25 18:42:44.336465+00', NULL, 'account 17 is closed', '01a2ae83-3585-7705-9fe7-f836809ad58b', 'Deposited', 1, 'Account', 'inbox-requeued', 1, 'process-inbox-requeued', NULL, 'bank', '2026-12-25 18:42:44.232525+00', 232525000, NULL, NULL, '{"tenant":"blue"}', '{"account":"inbox-requeued","number":1}');
INSERT INTO public.inbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES
	(1, 1, 1, '2026-12-25 18:42:44.186445+00', 'account 17 is closed'),
	(2, 2, 1, '2026-12-25 18:42:44.22155+00', 'the ledger is locked'),
	(4, 6, 1, '2026-12-25 18:42:44.336614+00', 'account 17 is closed'),
	(5, 7, 1, '2026-12-25 18:42:44.339178+00', 'account 17 is closed'),
	(6, 2, 2, '2026-12-25 18:42:49.432638+00', 'the ledger is locked'),
	(7, 2, 3, '2026-12-25 18:42:49.874278+00', 'the ledger is locked'),
	(8, 2, 4, '2026-12-25 18:42:54.354993+00', 'the ledger is locked'),
	(9, 2, 5, '2026-12-25 18:42:57.563433+00', 'the ledger is locked'),
	(10, 2, 6, '2026-12-25 18:42:58.704391+00', 'the ledger is locked'),
	(11, 2, 7, '2026-12-25 18:43:02.046993+00', 'the ledger is locked'),
	(12, 2, 8, '2026-12-25 18:43:03.171735+00', 'the ledger is locked'),
	(13, 2, 9, '2026-12-25 18:43:07.400086+00', 'the ledger is locked'),
	(14, 2, 10, '2026-12-25 18:43:09.695267+00', 'the ledger is locked');
INSERT INTO public.ledgers VALUES
	('relay-passed', '2', 1),
	('handled', '1 2 3', 3),
	('inbox-passed', '2', 1);
INSERT INTO public.outbox_cleaner VALUES
	(1, NULL, NULL);
INSERT INTO public.outbox_discarded OVERRIDING SYSTEM VALUE VALUES
	(1, 'relay', 8, '', 33, 'Accountrelay-discarded', NULL, 1, '2026-12-25 18:42:44.263911+00', '2026-12-25 18:42:44.263911+00', 'the broker refuses the message; change the message or the broker''s limits: the message is too large', '[{"attempt" : 1, "failed_at" : "2026-12-25T18:42:44.264232Z", "cause" : "the broker refuses the message; change the message or the broker''s limits: the message is too large"}]', '2026-12-25 18:43:16.648623+00', '01a2ae83-3503-74de-9bfb-f33edc96bc3c', 'Deposited', 1, 'Account', 'relay-discarded', 1, 'process-relay-discarded', NULL, 'bank', '2026-12-25 18:42:44.111123+00', NULL, NULL, NULL, '{"tenant":"blue"}', 'relay-discarded:1', '{"account":"relay-discarded","number":1}'),
	(2, 'inbox', 5, 'ledger.book', NULL, 'Accountinbox-discarded', 'inbox-discarded:1', 1, '2026-12-25 18:42:44.331789+00', '2026-12-25 18:42:44.331796+00', 'account 17 is closed', '[{"attempt" : 1, "failed_at" : "2026-12-25T18:42:44.331907Z", "cause" : "account 17 is closed"}]', '2026-12-25 18:43:16.675607+00', '01a2ae83-355c-721e-8ff8-939ee48c0474', 'Deposited', 1, 'Account', 'inbox-discarded', 1, 'process-inbox-discarded', NULL, 'bank', '2026-12-25 18:42:44.200025+00', 200025000, NULL, NULL, '{"tenant":"blue"}', NULL, '{"account":"inbox-discarded","number":1}');
INSERT INTO public.outbox_journal OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2ae83-31bf-73ea-ac70-671150e44099', 3, 3, 1, '2026-12-25 18:42:44.223473+00'),
	(2, '01a2ae83-31bf-73ea-ac70-671150e44099', 4, 18, 11, '2026-12-25 18:42:44.409621+00');
INSERT INTO public.outbox_message OVERRIDING SYSTEM VALUE VALUES
	(1, 39, '01a2ae83-31c8-717c-afa0-ea1feca7dde3', 'Deposited', 1, 'Account', 'relay-failing', 1, 'process-relay-failing', NULL, 'bank', '2026-12-25 18:42:43.28254+00', NULL, NULL, '{"tenant":"blue"}', 'relay-failing:1', '{"account":"relay-failing","number":1}'),
	(2, 39, '01a2ae83-31ee-71b0-83d6-4f6571f6c216', 'Deposited', 1, 'Account', 'relay-failing', 2, 'process-relay-failing', NULL, 'bank', '2026-12-25 18:42:43.314348+00', NULL, NULL, '{"tenant":"blue"}', 'relay-failing:2', '{"account":"relay-failing","number":2}'),
	(3, 3, '01a2ae83-34bb-7592-ac7c-00d3c2fe30a3', 'Deposited', 1, 'Account', 'handled', 1, 'process-handled', NULL, 'bank', '2026-12-25 18:42:44.031775+00', NULL, NULL, '{"tenant":"blue"}', 'handled:1', '{"account":"handled","number":1}'),
	(4, 3, '01a2ae83-34c9-70d5-9212-3feb66243569', 'Deposited', 1, 'Account', 'handled', 2, 'process-handled', NULL, 'bank', '2026-12-25 18:42:44.049151+00', NULL, NULL, '{"tenant":"blue"}', 'handled:2', '{"account":"handled","number":2}'),
	(5, 3, '01a2ae83-34d7-7375-902c-edd37b8883b0', 'Deposited', 1, 'Account', 'handled', 3, 'process-handled', NULL, 'bank', '2026-12-25 18:42:44.05629+00', NULL, NULL, '{"tenant":"blue"}', 'handled:3', '{"account":"handled","number":3}'),
	(6, 57, '01a2ae83-34df-70b9-b2f3-c56c2664251e', 'Deposited', 1, 'Account', 'relay-dead', 1, 'process-relay-dead', NULL, 'bank', '2026-12-25 18:42:44.064647+00', NULL, NULL, '{"tenant":"blue"}', 'relay-dead:1', '{"account":"relay-dead","number":1}'),
	(7, 57, '01a2ae83-34f4-7100-bcc4-563ff8846da9', 'Deposited', 1, 'Account', 'relay-dead', 2, 'process-relay-dead', NULL, 'bank', '2026-12-25 18:42:44.091464+00', NULL, NULL, '{"tenant":"blue"}', 'relay-dead:2', '{"account":"relay-dead","number":2}'),
	(8, 33, '01a2ae83-3503-74de-9bfb-f33edc96bc3c', 'Deposited', 1, 'Account', 'relay-discarded', 1, 'process-relay-discarded', NULL, 'bank', '2026-12-25 18:42:44.111123+00', NULL, NULL, '{"tenant":"blue"}', 'relay-discarded:1', '{"account":"relay-discarded","number":1}'),
	(9, 62, '01a2ae83-3510-75c3-96ec-7d84dc4ce81e', 'Rated', 1, 'Account', 'relay-passed', 1, 'process-relay-passed', NULL, 'bank', '2026-12-25 18:42:44.115376+00', NULL, NULL, '{"tenant":"blue"}', NULL, '{"account":"relay-passed","number":1}'),
	(10, 62, '01a2ae83-351a-76c0-bf81-b60658a325f5', 'Rated', 1, 'Account', 'relay-passed', 2, 'process-relay-passed', NULL, 'bank', '2026-12-25 18:42:44.12372+00', NULL, NULL, '{"tenant":"blue"}', NULL, '{"account":"relay-passed","number":2}'),
	(11, 51, '01a2ae83-351f-7295-ad24-29cab81dec59', 'Deposited', 1, 'Account', 'inbox-dead', 1, 'process-inbox-dead', NULL, 'bank', '2026-12-25 18:42:44.128892+00', NULL, NULL, '{"tenant":"blue"}', 'inbox-dead:1', '{"account":"inbox-dead","number":1}'),
	(12, 51, '01a2ae83-352b-7494-aa56-0cae980e2165', 'Deposited', 1, 'Account', 'inbox-dead', 2, 'process-inbox-dead', NULL, 'bank', '2026-12-25 18:42:44.14096+00', NULL, NULL, '{"tenant":"blue"}', 'inbox-dead:2', '{"account":"inbox-dead","number":2}'),
	(13, 7, '01a2ae83-3533-77c0-9a09-dfc5da7700d1', 'Deposited', 1, 'Account', 'inbox-failing', 1, 'process-inbox-failing', NULL, 'bank', '2026-12-25 18:42:44.161632+00', NULL, NULL, '{"tenant":"blue"}', 'inbox-failing:1', '{"account":"inbox-failing","number":1}'),
	(14, 7, '01a2ae83-354b-70f6-895e-cd0dfdcf1176', 'Deposited', 1, 'Account', 'inbox-failing', 2, 'process-inbox-failing', NULL, 'bank', '2026-12-25 18:42:44.174297+00', NULL, NULL, '{"tenant":"blue"}', 'inbox-failing:2', '{"account":"inbox-failing","number":2}'),
	(15, 14, '01a2ae83-355c-721e-8ff8-939ee48c0474', 'Deposited', 1, 'Account', 'inbox-discarded', 1, 'process-inbox-discarded', NULL, 'bank', '2026-12-25 18:42:44.200025+00', NULL, NULL, '{"tenant":"blue"}', 'inbox-discarded:1', '{"account":"inbox-discarded","number":1}'),
	(16, 57, '01a2ae83-3585-7705-9fe7-f836809ad58b', 'Deposited', 1, 'Account', 'inbox-requeued', 1, 'process-inbox-requeued', NULL, 'bank', '2026-12-25 18:42:44.232525+00', NULL, NULL, '{"tenant":"blue"}', 'inbox-requeued:1', '{"account":"inbox-requeued","number":1}'),
	(17, 4, '01a2ae83-35a5-7108-b647-af33bdd95f9d', 'Rated', 1, 'Account', 'inbox-passed', 1, 'process-inbox-passed', NULL, 'bank', '2026-12-25 18:42:44.266781+00', NULL, NULL, '{"tenant":"blue"}', NULL, '{"account":"inbox-passed","number":1}'),
	(18, 4, '01a2ae83-35b1-7224-b60f-1ff9b98438c1', 'Rated', 1, 'Account', 'inbox-passed', 2, 'process-inbox-passed', NULL, 'bank', '2026-12-25 18:42:44.279246+00', NULL, NULL, '{"tenant":"blue"}', NULL, '{"account":"inbox-passed","number":2}'),
	(19, 3, '01a2ae83-b45d-739a-8f02-d22a6c2e4a31', 'Deposited', 1, 'Account', 'unpublished', 1, 'process-unpublished', NULL, 'bank', '2026-12-25 18:43:16.703781+00', NULL, NULL, '{"tenant":"blue"}', 'unpublished:1', '{"account":"unpublished","number":1}'),
	(20, 3, '01a2ae83-b461-71ba-ae5f-e619136db2df', 'Deposited', 1, 'Account', 'unpublished', 2, 'process-unpublished', NULL, 'bank', '2026-12-25 18:43:16.706923+00', NULL, NULL, '{"tenant":"blue"}', 'unpublished:2', '{"account":"unpublished","number":2}');
INSERT INTO public.outbox_migration VALUES
	(1, 'outbox', '2026-12-25 18:42:43.152863+00'),
	(2, 'parking', '2026-12-25 18:42:43.163831+00'),
	(3, 'inbox_parking', '2026-12-25 18:42:43.177811+00'),
	(4, 'scheduled', '2026-12-25 18:42:43.184955+00'),
	(5, 'retention', '2026-12-25 18:42:43.196716+00'),
	(6, 'dead_letters', '2026-12-25 18:42:43.213208+00'),
	(7, 'partitions', '2026-12-25 18:42:43.223979+00');
INSERT INTO public.outbox_operator_note OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2ae83-b40e-76e7-97c9-f704400836d4', 'discard', 'relay', 8, '', '01a2ae83-3503-74de-9bfb-f33edc96bc3c', 'Deposited', 'ada', 'test data', '2026-12-25 18:43:16.647693+00'),
	(2, '01a2ae83-b432-776c-854b-3dd2dfce5066', 'discard', 'inbox', 5, 'ledger.book', '01a2ae83-355c-721e-8ff8-939ee48c0474', 'Deposited', 'ada', 'test data', '2026-12-25 18:43:16.675131+00'),
	(3, '01a2ae83-b448-73e4-abc3-7219d8cc2e88', 'requeue', 'inbox', 6, 'ledger.book', '01a2ae83-3585-7705-9fe7-f836809ad58b', 'Deposited', 'ada', 'the account is open again', '2026-12-25 18:43:16.692636+00');
INSERT INTO public.outbox_parked VALUES
	(6, 57, 'Accountrelay-dead', 'dead', 1, NULL, '2026-12-25 18:42:44.093197+00', '2026-12-25 18:42:44.093198+00', 'the broker refuses the message; change the message or the broker''s limits: the message is too large', '01a2ae83-34df-70b9-b2f3-c56c2664251e', 'Deposited', 1, 'Account', 'relay-dead', 1, 'process-relay-dead', NULL, 'bank', '2026-12-25 18:42:44.064647+00', NULL, NULL, '{"tenant":"blue"}', 'relay-dead:1', '{"account":"relay-dead","number":1}'),
	(7, 57, 'Accountrelay-dead', 'waiting', 0, NULL, NULL, '2026-12-25 18:42:44.166458+00', NULL, '01a2ae83-34f4-7100-bcc4-563ff8846da9', 'Deposited', 1, 'Account', 'relay-dead', 2, 'process-relay-dead', NULL, 'bank', '2026-12-25 18:42:44.091464+00', NULL, NULL, '{"tenant":"blue"}', 'relay-dead:2', '{"account":"relay-dead","number":2}'),
	(9, 62, '9', 'dead', 1, NULL, '2026-12-25 18:42:44.264106+00', '2026-12-25 18:42:44.264106+00', 'the broker refuses the message; change the message or the broker''s limits: the message is too large', '01a2ae83-3510-75c3-96ec-7d84dc4ce81e', 'Rated', 1, 'Account', 'relay-passed', 1, 'process-relay-passed', NULL, 'bank', '2026-12-25 18:42:44.115376+00', NULL, NULL, '{"tenant":"blue"}', NULL, '{"account":"relay-passed","number":1}'),
	(2, 39, 'Accountrelay-failing', 'waiting', 0, NULL, NULL, '2026-12-25 18:42:44.309419+00', NULL, '01a2ae83-31ee-71b0-83d6-4f6571f6c216', 'Deposited', 1, 'Account', 'relay-failing', 2, 'process-relay-failing', NULL, 'bank', '2026-12-25 18:42:43.314348+00', NULL, NULL, '{"tenant":"blue"}', 'relay-failing:2', '{"account":"relay-failing","number":2}'),
	(1, 39, 'Accountrelay-failing', 'failing', 2, '2026-12-25 18:43:00.623607+00', '2026-12-25 18:42:44.309049+00', '2026-12-25 18:42:44.30905+00', 'the broker can''t take the message now; it will be offered again: the queue is full', '01a2ae83-31c8-717c-afa0-ea1feca7dde3', 'Deposited', 1, 'Account', 'relay-failing', 1, 'process-relay-failing', NULL, 'bank', '2026-12-25 18:42:43.28254+00', NULL, NULL, '{"tenant":"blue"}', 'relay-failing:1', '{"account":"relay-failing","number":1}');
INSERT INTO public.outbox_parked_attempt OVERRIDING SYSTEM VALUE VALUES
	(1, 6, 1, '2026-12-25 18:42:44.093677+00', 'the broker refuses the message; change the message or the broker''s limits: the message is too large'),
	(3, 9, 1, '2026-12-25 18:42:44.264397+00', 'the broker refuses the message; change the message or the broker''s limits: the message is too large'),
	(4, 1, 1, '2026-12-25 18:42:44.309562+00', 'the broker can''t take the message now; it will be offered again: the queue is full'),
	(5, 1, 2, '2026-12-25 18:42:53.033952+00', 'the broker can''t take the message now; it will be offered again: the queue is full');
INSERT INTO public.outbox_scheduled OVERRIDING SYSTEM VALUE VALUES
	(1, '2026-12-25 18:43:17.713319+00', 18, '01a2ae83-b466-772e-9da8-f00cc14a0e9e', 'Reminded', 1, NULL, NULL, NULL, '01a2ae83-b466-772e-9da8-f00cc14a0e9e', NULL, 'bank', '2026-12-25 18:43:16.713442+00', NULL, NULL, NULL, 'soon', '{"name":"soon"}'),
	(2, '2200-01-01 00:00:00+00', 5, '01a2ae83-b466-772e-9da8-f00dacceab2a', 'Reminded', 1, NULL, NULL, NULL, '01a2ae83-b466-772e-9da8-f00cc14a0e9e', NULL, 'bank', '2026-12-25 18:43:16.713833+00', NULL, NULL, NULL, 'in-2200', '{"name":"in-2200"}');
INSERT INTO public.outbox_shard VALUES
	(0, 18, 1, NULL, NULL),
	(1, 18, 1, NULL, NULL),
	(2, 18, 1, NULL, NULL),
	(3, 18, 1, NULL, NULL),
	(5, 18, 1, NULL, NULL),
	(6, 18, 1, NULL, NULL),
	(8, 18, 1, NULL, NULL),
	(9, 18, 1, NULL, NULL),
	(10, 18, 1, NULL, NULL),
	(11, 18, 1, NULL, NULL),
	(12, 18, 1, NULL, NULL),
	(13, 18, 1, NULL, NULL),
	(15, 18, 1, NULL, NULL),
	(16, 18, 1, NULL, NULL),
	(17, 18, 1, NULL, NULL),
	(18, 18, 1, NULL, NULL),
	(19, 18, 1, NULL, NULL),
	(20, 18, 1, NULL, NULL),
	(21, 18, 1, NULL, NULL),
	(22, 18, 1, NULL, NULL),
	(23, 18, 1, NULL, NULL),
	(24, 18, 1, NULL, NULL),
	(25, 18, 1, NULL, NULL),
	(26, 18, 1, NULL, NULL),
	(27, 18, 1, NULL, NULL),
	(28, 18, 1, NULL, NULL),
	(29, 18, 1, NULL, NULL),
	(30, 18, 1, NULL, NULL),
	(31, 18, 1, NULL, NULL),
	(32, 18, 1, NULL, NULL),
	(34, 18, 1, NULL, NULL),
	(35, 18, 1, NULL, NULL),
	(36, 18, 1, NULL, NULL),
	(37, 18, 1, NULL, NULL),
	(38, 18, 1, NULL, NULL),
	(40, 18, 1, NULL, NULL),
	(41, 18, 1, NULL, NULL),
	(42, 18, 1, NULL, NULL),
	(43, 18, 1, NULL, NULL),
	(44, 18, 1, NULL, NULL),
	(45, 18, 1, NULL, NULL),
	(4, 18, 1, NULL, NULL),
	(7, 18, 1, NULL, NULL),
	(14, 18, 1, NULL, NULL),
	(33, 18, 1, NULL, NULL),
	(39, 18, 1, NULL, NULL),
	(46, 18, 1, NULL, NULL),
	(47, 18, 1, NULL, NULL),
	(48, 18, 1, NULL, NULL),
	(49, 18, 1, NULL, NULL),
	(50, 18, 1, NULL, NULL),
	(51, 18, 1, NULL, NULL),
	(52, 18, 1, NULL, NULL),
	(53, 18, 1, NULL, NULL),
	(54, 18, 1, NULL, NULL),
	(55, 18, 1, NULL, NULL),
	(56, 18, 1, NULL, NULL),
	(57, 18, 1, NULL, NULL),
	(58, 18, 1, NULL, NULL),
	(59, 18, 1, NULL, NULL),
	(60, 18, 1, NULL, NULL),
	(61, 18, 1, NULL, NULL),
	(62, 18, 1, NULL, NULL),
	(63, 18, 1, NULL, NULL);
SELECT pg_catalog.setval('public.inbox_parked_attempt_id_seq', 14, true);
SELECT pg_catalog.setval('public.inbox_parked_id_seq', 7, true);
SELECT pg_catalog.setval('public.outbox_discarded_id_seq', 2, true);
SELECT pg_catalog.setval('public.outbox_journal_id_seq', 2, true);
SELECT pg_catalog.setval('public.outbox_message_id_seq', 20, true);
SELECT pg_catalog.setval('public.outbox_operator_note_id_seq', 3, true);
SELECT pg_catalog.setval('public.outbox_parked_attempt_id_seq', 5, true);
SELECT pg_catalog.setval('public.outbox_scheduled_id_seq', 2, true);
ALTER TABLE ONLY public.accounts
    ADD CONSTRAINT accounts_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.inbox_member
    ADD CONSTRAINT inbox_member_pkey PRIMARY KEY (consumer_group, instance);
ALTER TABLE ONLY public.inbox_message
    ADD CONSTRAINT inbox_message_pkey PRIMARY KEY (consumer, idempotency_key);
ALTER TABLE ONLY public.inbox_parked_attempt
    ADD CONSTRAINT inbox_parked_attempt_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.inbox_parked
    ADD CONSTRAINT inbox_parked_consumer_message_id_key UNIQUE (consumer, message_id);
ALTER TABLE ONLY public.inbox_parked
    ADD CONSTRAINT inbox_parked_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.inbox_partition
    ADD CONSTRAINT inbox_partition_pkey PRIMARY KEY (consumer_group, partition);
ALTER TABLE ONLY public.ledgers
    ADD CONSTRAINT ledgers_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_cleaner
    ADD CONSTRAINT outbox_cleaner_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_discarded_archive
    ADD CONSTRAINT outbox_discarded_archive_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_discarded
    ADD CONSTRAINT outbox_discarded_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_discarded
    ADD CONSTRAINT outbox_discarded_side_letter_id_key UNIQUE (side, letter_id);
ALTER TABLE ONLY public.outbox_journal_archive
    ADD CONSTRAINT outbox_journal_archive_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_journal
    ADD CONSTRAINT outbox_journal_pkey PRIMARY KEY (id);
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
ALTER TABLE ONLY public.outbox_parked
    ADD CONSTRAINT outbox_parked_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_relay
    ADD CONSTRAINT outbox_relay_pkey PRIMARY KEY (instance);
ALTER TABLE ONLY public.outbox_scheduled
    ADD CONSTRAINT outbox_scheduled_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_shard
    ADD CONSTRAINT outbox_shard_pkey PRIMARY KEY (shard);
CREATE INDEX inbox_message_processed_at ON public.inbox_message USING btree (processed_at);
CREATE INDEX inbox_parked_attempt_parked ON public.inbox_parked_attempt USING btree (parked_id, id);
CREATE INDEX inbox_parked_lane ON public.inbox_parked USING btree (consumer, lane, id) WHERE holds;
CREATE INDEX inbox_parked_passed ON public.inbox_parked USING btree (next_attempt_at) WHERE ((NOT holds) AND (state <> 'dead'::text));
CREATE UNIQUE INDEX outbox_message_business_key ON public.outbox_message USING btree (event_type COLLATE "C", business_key) WHERE (business_key IS NOT NULL);
CREATE INDEX outbox_operator_note_message ON public.outbox_operator_note USING btree (message_id);
CREATE INDEX outbox_parked_attempt_of ON public.outbox_parked_attempt USING btree (parked_id, id);
CREATE INDEX outbox_parked_due ON public.outbox_parked USING btree (next_attempt_at) WHERE (state = 'failing'::text);
CREATE INDEX outbox_parked_lane ON public.outbox_parked USING btree (shard, lane, state, id);
CREATE UNIQUE INDEX outbox_scheduled_business_key ON public.outbox_scheduled USING btree (event_type COLLATE "C", business_key) WHERE (business_key IS NOT NULL);
CREATE INDEX outbox_scheduled_due ON public.outbox_scheduled USING btree (due_at, id);
ALTER TABLE ONLY public.inbox_parked_attempt
    ADD CONSTRAINT inbox_parked_attempt_parked_id_fkey FOREIGN KEY (parked_id) REFERENCES public.inbox_parked(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.outbox_parked_attempt
    ADD CONSTRAINT outbox_parked_attempt_parked_id_fkey FOREIGN KEY (parked_id) REFERENCES public.outbox_parked(id) ON DELETE CASCADE;
