-- Converts tables of format 1, which have the migrations 1 to 7, to those that migration 1 creates. In other databases,
-- it only records itself. It is one statement, so it is atomic with every tool.
DO $upgrade$
DECLARE
    created record;
    granted record;
    detail text;
    own_timeout text := current_setting('lock_timeout');
BEGIN
    IF EXISTS (SELECT FROM outbox_migration AS applied WHERE to_jsonb(applied) -> 'compatible_from' IS NOT NULL) THEN
        INSERT INTO outbox_migration (version, name, compatible_from) VALUES (8, 'upgrade', 1) ON CONFLICT DO NOTHING;
        RETURN;
    END IF;
    IF (SELECT max(version) FROM outbox_migration) < 7 THEN
        RAISE 'the tables are older than migration 7. Migrate them with the release 35444fc first';
    END IF;

    IF own_timeout = '0' THEN
        PERFORM set_config('lock_timeout', '30s', true);
    END IF;
    LOCK TABLE
        outbox_parked_attempt, inbox_parked_attempt, outbox_parked, inbox_parked, outbox_shard, outbox_discarded,
        outbox_discarded_archive, outbox_operator_note, outbox_operator_note_archive, outbox_relay, outbox_cleaner,
        inbox_member, inbox_partition;
    IF EXISTS (
        SELECT instance FROM outbox_relay WHERE lease_until > clock_timestamp()
        UNION SELECT instance FROM inbox_member WHERE lease_until > clock_timestamp()
        UNION SELECT owner FROM outbox_shard WHERE owner IS NOT NULL AND lease_until > clock_timestamp()
        UNION SELECT owner FROM inbox_partition WHERE owner IS NOT NULL AND lease_until > clock_timestamp()
        UNION SELECT owner FROM outbox_cleaner WHERE owner IS NOT NULL AND lease_until > clock_timestamp()
    ) THEN
        RAISE 'an instance of the old release holds a lease. Stop all instances, also those without a lease, which cannot be detected';
    END IF;
    IF EXISTS (SELECT FROM inbox_parked WHERE consumer = '@relay') THEN
        RAISE 'the consumer name @relay is reserved. Rename it in the program and in all tables first';
    END IF;
    CREATE TEMP TABLE old_grants AS
    SELECT old.name, relowner, given.*
    FROM (VALUES
        ('outbox_parked_attempt', pg_typeof(NULL::outbox_parked_attempt)),
        ('inbox_parked_attempt', pg_typeof(NULL::inbox_parked_attempt)),
        ('outbox_parked', pg_typeof(NULL::outbox_parked)), ('inbox_parked', pg_typeof(NULL::inbox_parked)),
        ('outbox_shard', pg_typeof(NULL::outbox_shard)), ('outbox_discarded', pg_typeof(NULL::outbox_discarded)),
        ('outbox_discarded_archive', pg_typeof(NULL::outbox_discarded_archive)),
        ('outbox_operator_note', pg_typeof(NULL::outbox_operator_note)),
        ('outbox_operator_note_archive', pg_typeof(NULL::outbox_operator_note_archive)),
        ('outbox_relay', pg_typeof(NULL::outbox_relay)), ('outbox_cleaner', pg_typeof(NULL::outbox_cleaner)),
        ('inbox_member', pg_typeof(NULL::inbox_member)), ('inbox_partition', pg_typeof(NULL::inbox_partition)),
        ('inbox_message', pg_typeof(NULL::inbox_message))
    ) AS old (name, row_type)
    JOIN pg_class ON reltype = old.row_type, aclexplode(coalesce(relacl, acldefault('r', relowner))) AS given;

    -- The events, the inbox, the journal and their archives stay in place. The other tables are copied and replaced.
    CREATE TEMP TABLE old_outbox_shard AS SELECT * FROM outbox_shard;
    CREATE TEMP TABLE old_outbox_parked AS SELECT * FROM outbox_parked;
    CREATE TEMP TABLE old_outbox_parked_attempt AS SELECT * FROM outbox_parked_attempt;
    CREATE TEMP TABLE old_inbox_parked AS SELECT * FROM inbox_parked;
    CREATE TEMP TABLE old_inbox_parked_attempt AS SELECT * FROM inbox_parked_attempt;
    CREATE TEMP TABLE old_outbox_discarded AS SELECT * FROM outbox_discarded;
    CREATE TEMP TABLE old_outbox_discarded_archive AS SELECT * FROM outbox_discarded_archive;
    CREATE TEMP TABLE old_outbox_operator_note AS SELECT * FROM outbox_operator_note;
    CREATE TEMP TABLE old_outbox_operator_note_archive AS SELECT * FROM outbox_operator_note_archive;
    CREATE TEMP TABLE old_sequence AS
    SELECT nextval(pg_get_serial_sequence(pg_typeof(NULL::inbox_parked)::text, 'id')) AS last_id;
    DROP TABLE outbox_parked_attempt;
    DROP TABLE inbox_parked_attempt;
    DROP TABLE outbox_parked;
    DROP TABLE inbox_parked;
    DROP TABLE outbox_shard;
    DROP TABLE outbox_discarded;
    DROP TABLE outbox_discarded_archive;
    DROP TABLE outbox_operator_note;
    DROP TABLE outbox_operator_note_archive;
    DROP TABLE outbox_relay;
    DROP TABLE outbox_cleaner;
    DROP TABLE inbox_member;
    DROP TABLE inbox_partition;

    -- Migration 1 describes these objects.
    ALTER TABLE outbox_migration ADD COLUMN compatible_from bigint;
    CREATE TABLE outbox_lease (
        owner         uuid        PRIMARY KEY,
        role          text        COLLATE "C" NOT NULL CHECK (role IN ('relay', 'consumer', 'retention')),
        started_at    timestamptz NOT NULL DEFAULT clock_timestamp(),
        ends_at       timestamptz NOT NULL,
        published_at  timestamptz,
        max_shards    smallint,
        consumer_list bigint,
        handlers      bigint[],
        process       text        NOT NULL DEFAULT '',
        health        text        NOT NULL DEFAULT ''
    );
    CREATE INDEX outbox_message_correlation ON outbox_message (left(correlation_id, 255) COLLATE "C")
        WHERE correlation_id IS NOT NULL;
    CREATE INDEX outbox_scheduled_correlation ON outbox_scheduled (left(correlation_id, 255) COLLATE "C")
        WHERE correlation_id IS NOT NULL;
    CREATE TABLE outbox_shard (
        shard    smallint PRIMARY KEY,
        position bigint   NOT NULL DEFAULT 0,
        epoch    bigint   NOT NULL DEFAULT 0,
        owner    uuid     REFERENCES outbox_lease ON DELETE SET NULL
    ) WITH (fillfactor = 50);
    CREATE INDEX inbox_message_id ON inbox_message (message_id);
    CREATE TABLE inbox_call (
        id              bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        name            text        COLLATE "C" NOT NULL,
        consumer        text        COLLATE "C" NOT NULL,
        idempotency_key text        COLLATE "C" NOT NULL,
        message_id      uuid        NOT NULL,
        event_type      text        NOT NULL,
        call_key        uuid        NOT NULL,
        state           text        NOT NULL DEFAULT 'not_sent'
            CHECK (state IN ('not_sent', 'running', 'unknown', 'answered', 'settled')),
        attempts        bigint      NOT NULL DEFAULT 0,
        first_sent_at   timestamptz CHECK ((first_sent_at IS NULL) = (state = 'not_sent')),
        lease_until     timestamptz,
        answer          text        CHECK ((answer IS NOT NULL) = (state IN ('answered', 'settled'))),
        last_cause      text,
        changed_at      timestamptz NOT NULL DEFAULT clock_timestamp(),
        UNIQUE (name, event_type, idempotency_key),
        UNIQUE (message_id, name)
    );
    CREATE INDEX inbox_call_unsettled ON inbox_call (id) WHERE state IN ('running', 'unknown');
    CREATE INDEX inbox_call_finished ON inbox_call (changed_at) WHERE state NOT IN ('running', 'unknown');
    CREATE TABLE inbox_saga (
        key           text        COLLATE "C" PRIMARY KEY,
        saga          text        COLLATE "C" NOT NULL,
        id            text        NOT NULL,
        status        text        NOT NULL DEFAULT 'not_started',
        state         text        NOT NULL DEFAULT 'null',
        state_version bigint      NOT NULL DEFAULT 0,
        progress      text        NOT NULL DEFAULT '{}',
        timeouts      text        NOT NULL DEFAULT '',
        due_at        timestamptz,
        started_at    timestamptz NOT NULL DEFAULT clock_timestamp(),
        ended_at      timestamptz,
        overdue_at    timestamptz,
        version       bigint      NOT NULL DEFAULT 0
    ) WITH (fillfactor = 80);
    CREATE INDEX inbox_saga_due ON inbox_saga (saga, due_at) WHERE due_at IS NOT NULL;
    CREATE INDEX inbox_saga_running ON inbox_saga (saga, overdue_at) WHERE status = 'running';
    CREATE INDEX inbox_saga_status ON inbox_saga (status, key);
    CREATE INDEX inbox_saga_ended ON inbox_saga (coalesce(ended_at, started_at)) WHERE status <> 'running';
    CREATE TABLE inbox_retention (
        only_row      boolean     PRIMARY KEY DEFAULT true CHECK (only_row),
        removed_until timestamptz NOT NULL
    );
    CREATE TABLE inbox_group (
        only_row       boolean     PRIMARY KEY DEFAULT true CHECK (only_row),
        consumer_group text        COLLATE "C" NOT NULL,
        registered_at  timestamptz NOT NULL DEFAULT clock_timestamp(),
        consumer_list  bigint      NOT NULL DEFAULT 1
    );
    CREATE TABLE inbox_consumer (
        id             bigint      GENERATED ALWAYS AS IDENTITY,
        consumer       text        COLLATE "C" NOT NULL,
        event_type     text        COLLATE "C" NOT NULL,
        oldest_version bigint      NOT NULL,
        newest_version bigint      NOT NULL,
        registered_at  timestamptz NOT NULL DEFAULT clock_timestamp(),
        seen_at        timestamptz NOT NULL DEFAULT clock_timestamp(),
        ended_at       timestamptz,
        PRIMARY KEY (consumer, event_type, oldest_version, newest_version)
    );
    CREATE TABLE inbox_partition (
        partition integer PRIMARY KEY CHECK (partition >= 0),
        owner     uuid    REFERENCES outbox_lease ON DELETE SET NULL
    );
    CREATE TABLE outbox_parked_lane (
        consumer        text        COLLATE "C" NOT NULL,
        lane            text        COLLATE "C" NOT NULL,
        shard           smallint    CHECK ((shard IS NOT NULL) = (consumer = '@relay')),
        waits_for       text        COLLATE "C" NOT NULL
            CHECK (waits_for IN ('retry', 'operator', 'program', 'other_release')),
        next_attempt_at timestamptz CHECK ((next_attempt_at IS NOT NULL) = (waits_for = 'retry')),
        attempts        integer     NOT NULL DEFAULT 0,
        failing_since   timestamptz,
        event_type      text        COLLATE "C",
        schema_version  bigint,
        failed_release  text        COLLATE "C",
        failed_id       bigint,
        cause_id        bigint,
        PRIMARY KEY (consumer, lane)
    );
    CREATE INDEX outbox_parked_lane_due ON outbox_parked_lane (consumer, waits_for, next_attempt_at);
    CREATE INDEX outbox_parked_lane_program ON outbox_parked_lane (consumer, event_type, schema_version, failed_release)
        WHERE failed_release IS NOT NULL;
    CREATE INDEX outbox_parked_lane_dead ON outbox_parked_lane (failed_id)
        WHERE failed_id IS NOT NULL AND waits_for IN ('operator', 'other_release');
    CREATE INDEX outbox_parked_lane_retrying ON outbox_parked_lane (failed_id)
        WHERE failed_id IS NOT NULL AND waits_for = 'retry' AND attempts > 0;
    CREATE INDEX outbox_parked_lane_cause ON outbox_parked_lane (cause_id, failed_id) WHERE attempts > 0 AND failed_id > 0;
    CREATE INDEX outbox_parked_lane_cause_count ON outbox_parked_lane (cause_id, consumer, waits_for, failed_id)
        WHERE attempts > 0;
    CREATE TABLE outbox_parked_message (
        id              bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        consumer        text        COLLATE "C" NOT NULL,
        lane            text        COLLATE "C",
        log_id          bigint,
        call_id         bigint,
        idempotency_key text        COLLATE "C",
        parked_at       timestamptz NOT NULL DEFAULT clock_timestamp(),
        discarded_at    timestamptz CHECK ((discarded_at IS NOT NULL) = (lane IS NULL)),
        message_id      uuid        NOT NULL,
        event_type      text        NOT NULL,
        schema_version  bigint      NOT NULL,
        aggregate_type  text,
        aggregate_id    text,
        sequence        bigint,
        correlation_id  text,
        causation_id    text,
        producer        text,
        occurred_at     timestamptz NOT NULL,
        occurred_nanos  integer,
        traceparent     text,
        tracestate      text,
        headers         text,
        business_key    text        COLLATE "C",
        payload         text        NOT NULL,
        FOREIGN KEY (consumer, lane) REFERENCES outbox_parked_lane
    );
    CREATE INDEX outbox_parked_message_lane ON outbox_parked_message (consumer, lane, id);
    CREATE UNIQUE INDEX outbox_parked_message_log ON outbox_parked_message (log_id) WHERE log_id IS NOT NULL;
    CREATE UNIQUE INDEX outbox_parked_message_once ON outbox_parked_message (message_id, consumer)
        WHERE lane IS NOT NULL AND log_id IS NULL;
    CREATE INDEX outbox_parked_message_key ON outbox_parked_message (consumer, idempotency_key);
    CREATE INDEX outbox_parked_message_call ON outbox_parked_message (call_id) WHERE call_id IS NOT NULL;
    CREATE INDEX outbox_parked_message_id ON outbox_parked_message (message_id);
    CREATE INDEX outbox_parked_message_discarded ON outbox_parked_message (discarded_at)
        WHERE discarded_at IS NOT NULL;
    CREATE INDEX outbox_parked_message_consumer ON outbox_parked_message (substr(consumer, 1, 200) COLLATE "C", id);
    CREATE INDEX outbox_parked_message_type ON outbox_parked_message (substr(event_type, 1, 200) COLLATE "C", id);
    CREATE INDEX outbox_parked_message_aggregate ON outbox_parked_message (substr(aggregate_id, 1, 200) COLLATE "C", id);
    CREATE INDEX outbox_parked_message_correlation ON outbox_parked_message (substr(correlation_id, 1, 200) COLLATE "C", id);
    CREATE TABLE outbox_parked_attempt (
        id        bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        parked_id bigint      NOT NULL REFERENCES outbox_parked_message ON DELETE CASCADE,
        attempt   integer     NOT NULL,
        failed_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        cause     text        NOT NULL
    );
    CREATE INDEX outbox_parked_attempt_of ON outbox_parked_attempt (parked_id, id);
    CREATE VIEW outbox_parked AS
    SELECT
        message.id,
        nullif(message.consumer, '@relay') AS consumer,
        message.lane,
        CASE
            WHEN message.lane IS NULL THEN 'discarded'
            WHEN head.waits_for IN ('operator', 'other_release') THEN 'dead'
            WHEN head.waits_for = 'retry' AND head.attempts > 0 THEN 'retrying'
            ELSE 'waiting'
        END AS state,
        head.waits_for,
        message.waits_behind,
        CASE
            WHEN message.lane IS NULL THEN coalesce(
                (SELECT attempt.attempt FROM outbox_parked_attempt AS attempt
                 WHERE attempt.parked_id = message.id ORDER BY attempt.id DESC LIMIT 1), 0)
            ELSE coalesce(head.attempts, 0)
        END AS attempts,
        head.failing_since,
        head.next_attempt_at,
        (SELECT attempt.cause FROM outbox_parked_attempt AS attempt
         WHERE attempt.parked_id = message.id ORDER BY attempt.id DESC LIMIT 1) AS last_cause,
        CASE WHEN head.attempts > 0 THEN head.cause_id END AS cause_id,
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
    FROM (
        SELECT
            parked.*,
            (SELECT ahead.id FROM outbox_parked_message AS ahead
             WHERE ahead.consumer = parked.consumer AND ahead.lane = parked.lane AND ahead.id < parked.id
             ORDER BY ahead.id LIMIT 1) AS waits_behind
        FROM outbox_parked_message AS parked
    ) AS message
    LEFT JOIN outbox_parked_lane AS head
        ON head.consumer = message.consumer AND head.lane = message.lane AND message.waits_behind IS NULL;
    CREATE TABLE outbox_operator_note (
        id         bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        run        uuid        NOT NULL,
        action     text        NOT NULL CHECK (action IN (
            'requeue', 'discard', 'republish', 'happened', 'did_not_happen', 'complete', 'compensate', 'fire_timeout',
            'forget_consumer', 'purge'
        )),
        parked_id  bigint      CHECK ((parked_id IS NOT NULL) = (action IN ('requeue', 'discard'))),
        saga_id    text,
        consumer   text        COLLATE "C" NOT NULL,
        message_id uuid        NOT NULL,
        event_type text        NOT NULL,
        operator   text        NOT NULL,
        reason     text        NOT NULL,
        noted_at   timestamptz NOT NULL DEFAULT clock_timestamp()
    );
    CREATE INDEX outbox_operator_note_message ON outbox_operator_note (message_id);
    CREATE INDEX outbox_operator_note_run ON outbox_operator_note (run, id);
    CREATE TABLE outbox_discarded_archive (
        id              bigint      PRIMARY KEY,
        consumer        text        COLLATE "C" NOT NULL,
        log_id          bigint,
        idempotency_key text        COLLATE "C",
        causes          json        NOT NULL,
        parked_at       timestamptz NOT NULL,
        discarded_at    timestamptz NOT NULL,
        message_id      uuid        NOT NULL,
        event_type      text        NOT NULL,
        schema_version  bigint      NOT NULL,
        aggregate_type  text,
        aggregate_id    text,
        sequence        bigint,
        correlation_id  text,
        causation_id    text,
        producer        text,
        occurred_at     timestamptz NOT NULL,
        occurred_nanos  integer,
        traceparent     text,
        tracestate      text,
        headers         text,
        business_key    text        COLLATE "C",
        payload         text        NOT NULL,
        archived_at     timestamptz NOT NULL DEFAULT clock_timestamp()
    );
    CREATE TABLE outbox_operator_note_archive (
        id          bigint      PRIMARY KEY,
        run         uuid        NOT NULL,
        action      text        NOT NULL,
        parked_id   bigint,
        saga_id     text,
        consumer    text        COLLATE "C" NOT NULL,
        message_id  uuid        NOT NULL,
        event_type  text        NOT NULL,
        operator    text        NOT NULL,
        reason      text        NOT NULL,
        noted_at    timestamptz NOT NULL,
        archived_at timestamptz NOT NULL DEFAULT clock_timestamp()
    );

    INSERT INTO outbox_shard (shard, position, epoch) SELECT shard, position, epoch + 1 FROM old_outbox_shard;

    -- Format 1 does not record until when retention has removed keys. No later key is missing.
    INSERT INTO inbox_retention (only_row, removed_until) SELECT true, coalesce(min(processed_at), clock_timestamp()) FROM inbox_message;

    -- The new ids. The messages of consumers keep theirs, and those of the relay follow, with the head of each lane first.
    -- A message can be in several tables, or only in notes. `copy` counts its rows.
    CREATE TEMP TABLE new_ids AS
    WITH named (source, old_id, side, letter_id, is_behind) AS (
        SELECT 'parked', id, 'relay', id, state = 'waiting' FROM old_outbox_parked
        UNION ALL SELECT 'parked', id, 'inbox', id, false FROM old_inbox_parked
        UNION ALL SELECT 'discarded', id, side, letter_id, false FROM old_outbox_discarded
        UNION ALL SELECT 'archived', id, side, letter_id, false FROM old_outbox_discarded_archive
        UNION ALL SELECT 'a_note', id, side, letter_id, false FROM old_outbox_operator_note
        UNION ALL SELECT 'a_note', id, side, letter_id, false FROM old_outbox_operator_note_archive
    ),
    counted AS (
        SELECT named.*, row_number() OVER (PARTITION BY side, letter_id ORDER BY source DESC, old_id DESC) AS copy FROM named
    )
    SELECT source, old_id, side, letter_id, copy, CASE
        WHEN side = 'inbox' AND copy = 1 THEN letter_id
        ELSE (SELECT last_id FROM old_sequence) + row_number() OVER (ORDER BY side DESC, is_behind, letter_id, copy)
    END AS id
    FROM counted
    WHERE source <> 'a_note' OR copy = 1;

    -- A dead message that no longer blocks its lane gets a lane of its own.
    CREATE TEMP TABLE new_parked AS
    SELECT
        ids.id, '@relay'::text COLLATE "C" AS consumer, lane, shard, state, attempts, next_attempt_at, failing_since,
        parked.id AS log_id, NULL::text AS idempotency_key, parked_at, NULL::integer AS occurred_nanos,
        headers::text AS headers, business_key, payload::text AS payload,
        message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id, causation_id,
        producer, occurred_at, traceparent, tracestate
    FROM old_outbox_parked AS parked
    JOIN new_ids AS ids ON ids.source = 'parked' AND ids.side = 'relay' AND ids.old_id = parked.id
    UNION ALL
    SELECT
        id, consumer, CASE WHEN holds THEN lane ELSE chr(31) || chr(31) || message_id::text END,
        NULL, state, attempts, next_attempt_at, failing_since, NULL, idempotency_key, parked_at, occurred_nanos,
        headers::text, NULL, payload,
        message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id, causation_id,
        producer, occurred_at, traceparent, tracestate
    FROM old_inbox_parked;

    -- Only the program can compute a `cause_id`. It replaces 0.
    INSERT INTO outbox_parked_lane (
        consumer, lane, shard, waits_for, next_attempt_at, attempts, failing_since, failed_id, cause_id
    )
    SELECT
        consumer, lane, shard, CASE state WHEN 'dead' THEN 'operator' ELSE 'retry' END,
        CASE WHEN state <> 'dead' THEN coalesce(next_attempt_at, parked_at) END, attempts, failing_since, id, 0
    FROM new_parked
    WHERE id IN (SELECT min(id) FROM new_parked GROUP BY consumer, lane);

    INSERT INTO outbox_parked_message (
        id, consumer, lane, log_id, idempotency_key, parked_at, discarded_at, occurred_nanos, headers, business_key, payload,
        message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id, causation_id,
        producer, occurred_at, traceparent, tracestate
    ) OVERRIDING SYSTEM VALUE
    SELECT
        id, consumer, lane, log_id, idempotency_key, parked_at, NULL, occurred_nanos, headers, business_key, payload,
        message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id, causation_id,
        producer, occurred_at, traceparent, tracestate
    FROM new_parked
    UNION ALL
    SELECT
        ids.id, CASE side WHEN 'relay' THEN '@relay' ELSE consumer END, NULL,
        CASE WHEN side = 'relay' AND copy = 1 THEN letter_id END,
        idempotency_key, parked_at, discarded_at, occurred_nanos, headers::text, business_key, payload,
        message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id, causation_id,
        producer, occurred_at, traceparent, tracestate
    FROM old_outbox_discarded AS gone
    JOIN new_ids AS ids USING (side, letter_id)
    WHERE ids.source = 'discarded';

    INSERT INTO outbox_parked_attempt (parked_id, attempt, failed_at, cause)
    SELECT id, attempt, failed_at, cause
    FROM (
        SELECT ids.id, failed.id AS place, attempt, failed_at, cause
        FROM old_outbox_parked_attempt AS failed
        JOIN new_ids AS ids ON ids.source = 'parked' AND ids.side = 'relay' AND ids.old_id = failed.parked_id
        UNION ALL
        SELECT parked_id, id, attempt, failed_at, cause
        FROM old_inbox_parked_attempt
        WHERE parked_id IN (SELECT id FROM old_inbox_parked)
        UNION ALL
        SELECT
            ids.id, one.key, CAST(one.value ->> 'attempt' AS integer),
            (one.value ->> 'failed_at')::timestamptz, one.value ->> 'cause'
        FROM old_outbox_discarded AS gone
        JOIN new_ids AS ids ON ids.source = 'discarded' AND ids.old_id = gone.id
        CROSS JOIN json_array_elements(gone.causes) WITH ORDINALITY AS one (value, key)
    ) AS attempts
    ORDER BY id, place;

    INSERT INTO outbox_discarded_archive (
        id, consumer, log_id, idempotency_key, causes, parked_at, discarded_at, occurred_nanos, headers, business_key, payload,
        archived_at, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id, causation_id,
        producer, occurred_at, traceparent, tracestate
    )
    SELECT
        ids.id, CASE side WHEN 'relay' THEN '@relay' ELSE consumer END, CASE side WHEN 'relay' THEN letter_id END,
        idempotency_key, causes, parked_at, discarded_at, occurred_nanos, headers::text, business_key, payload,
        archived_at, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id, causation_id,
        producer, occurred_at, traceparent, tracestate
    FROM old_outbox_discarded_archive AS gone
    JOIN new_ids AS ids USING (side, letter_id)
    WHERE ids.source = 'archived' AND ids.old_id = gone.id;

    INSERT INTO outbox_operator_note (
        id, run, action, parked_id, consumer, message_id, event_type, operator, reason, noted_at
    ) OVERRIDING SYSTEM VALUE
    SELECT
        note.id, run, act, ids.id, CASE side WHEN 'relay' THEN '@relay' ELSE consumer END, message_id, event_type,
        operator, reason, noted_at
    FROM old_outbox_operator_note AS note
    JOIN new_ids AS ids USING (side, letter_id)
    WHERE copy = 1;

    INSERT INTO outbox_operator_note_archive (
        id, run, action, parked_id, consumer, message_id, event_type, operator, reason, noted_at, archived_at
    )
    SELECT
        note.id, run, act, ids.id, CASE side WHEN 'relay' THEN '@relay' ELSE consumer END, message_id, event_type,
        operator, reason, noted_at, archived_at
    FROM old_outbox_operator_note_archive AS note
    JOIN new_ids AS ids USING (side, letter_id)
    WHERE copy = 1;

    -- No id is used twice, including those in the archives.
    INSERT INTO old_sequence SELECT max(id) FROM new_ids;
    PERFORM setval(pg_get_serial_sequence(pg_typeof(NULL::outbox_parked_message)::text, 'id'), max(last_id))
    FROM old_sequence;
    PERFORM setval(pg_get_serial_sequence(pg_typeof(NULL::outbox_operator_note)::text, 'id'), max(id))
    FROM (SELECT id FROM outbox_operator_note UNION ALL SELECT id FROM outbox_operator_note_archive) AS notes;

    -- Views in place of the tables that programs and operators may read. Discarded messages have no lane and no shard.
    CREATE VIEW inbox_parked AS
    SELECT
        id, consumer, lane, idempotency_key, CASE state WHEN 'retrying' THEN 'failing' ELSE state END AS state,
        NOT (substr(lane, 1, 2) = chr(31) || chr(31) AND aggregate_id IS NOT NULL) AS holds,
        attempts, coalesce(next_attempt_at, parked_at) AS next_attempt_at, parked_at, failing_since, last_cause,
        message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id, causation_id,
        producer, occurred_at, occurred_nanos, traceparent, tracestate, headers::json AS headers, payload
    FROM outbox_parked
    WHERE consumer IS NOT NULL AND state <> 'discarded';

    CREATE VIEW inbox_parked_attempt AS
    SELECT failed.id, failed.parked_id, failed.attempt, failed.failed_at, failed.cause
    FROM outbox_parked_attempt AS failed
    JOIN outbox_parked_message AS parked ON parked.id = failed.parked_id
    WHERE parked.consumer <> '@relay' AND parked.lane IS NOT NULL;

    CREATE VIEW outbox_discarded AS
    SELECT
        id, CASE WHEN consumer IS NULL THEN 'relay' ELSE 'inbox' END AS side, coalesce(log_id, id) AS letter_id,
        coalesce(consumer, '') AS consumer, NULL::smallint AS shard, lane, idempotency_key, attempts,
        (SELECT min(failed.failed_at) FROM outbox_parked_attempt AS failed WHERE failed.parked_id = parked.id) AS failing_since,
        parked_at, last_cause,
        (
            SELECT coalesce(json_agg(json_build_object(
                'attempt', failed.attempt,
                'failed_at', to_char(failed.failed_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"'),
                'cause', failed.cause
            ) ORDER BY failed.id), '[]')
            FROM outbox_parked_attempt AS failed
            WHERE failed.parked_id = parked.id
        ) AS causes,
        discarded_at, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id,
        causation_id, producer, occurred_at, occurred_nanos, traceparent, tracestate, headers::json AS headers, business_key,
        payload
    FROM outbox_parked AS parked
    WHERE discarded_at IS NOT NULL;

    -- The rows 2 to 7 stay, and mark the database as upgraded. Earlier programs would delete its history by default.
    UPDATE outbox_migration SET compatible_from = version;
    INSERT INTO outbox_migration (version, name, compatible_from) VALUES (8, 'upgrade', 8);

    -- Each table and view gets the owner of the inbox, and the privileges of the tables that it replaces.
    FOR created IN SELECT name, sources::text[] FROM (VALUES
        (pg_typeof(NULL::outbox_lease), '{outbox_relay,inbox_member,outbox_cleaner}'),
        (pg_typeof(NULL::outbox_shard), '{outbox_shard}'),
        (pg_typeof(NULL::inbox_call), '{inbox_message}'),
        (pg_typeof(NULL::inbox_saga), '{inbox_message}'),
        (pg_typeof(NULL::inbox_retention), '{inbox_message}'),
        (pg_typeof(NULL::inbox_group), '{inbox_message}'),
        (pg_typeof(NULL::inbox_consumer), '{inbox_message}'),
        (pg_typeof(NULL::inbox_partition), '{inbox_partition}'),
        (pg_typeof(NULL::outbox_parked_lane), '{outbox_parked,inbox_parked}'),
        (pg_typeof(NULL::outbox_parked_message), '{outbox_parked,inbox_parked}'),
        (pg_typeof(NULL::outbox_parked_attempt), '{outbox_parked_attempt,inbox_parked_attempt}'),
        (pg_typeof(NULL::outbox_parked), '{outbox_parked,inbox_parked}'),
        (pg_typeof(NULL::outbox_operator_note), '{outbox_operator_note}'),
        (pg_typeof(NULL::outbox_discarded_archive), '{outbox_discarded_archive}'),
        (pg_typeof(NULL::outbox_operator_note_archive), '{outbox_operator_note_archive}'),
        (pg_typeof(NULL::inbox_parked), '{inbox_parked}'),
        (pg_typeof(NULL::inbox_parked_attempt), '{inbox_parked_attempt}'),
        (pg_typeof(NULL::outbox_discarded), '{outbox_discarded}')
    ) AS successors (name, sources) LOOP
        EXECUTE format(
            'ALTER TABLE %s OWNER TO %s',
            created.name, (SELECT relowner::regrole FROM old_grants WHERE name = 'inbox_message' LIMIT 1)
        );
        FOR granted IN
            SELECT privilege_type, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END AS receiver
            FROM old_grants WHERE name = ANY (created.sources)
        LOOP
            EXECUTE format('GRANT %s ON %s TO %s', granted.privilege_type, created.name, granted.receiver);
        END LOOP;
    END LOOP;

    DROP TABLE
        old_outbox_shard, old_outbox_parked, old_outbox_parked_attempt, old_inbox_parked, old_inbox_parked_attempt,
        old_outbox_discarded, old_outbox_discarded_archive, old_outbox_operator_note,
        old_outbox_operator_note_archive, old_sequence, new_ids, new_parked, old_grants;
    PERFORM set_config('lock_timeout', own_timeout, true);
EXCEPTION WHEN dependent_objects_still_exist THEN
    GET STACKED DIAGNOSTICS detail = PG_EXCEPTION_DETAIL;
    RAISE 'the upgrade replaces a table that is in use: %. Remove that dependency first', detail;
END
$upgrade$;
