-- Stores the facts by which the runtime decides whether an effect has happened, and why a message waits. Each column may be
-- NULL, because the previous release does not write it.
--   outbox_parked_message.reason     why the message was parked
--   outbox_parked_attempt.code       the kind of the failure
--   outbox_parked_attempt.replay_id  the replay that holds the message
--   inbox_message.content            the fingerprint of the event, if another message can have its key
--   inbox_call.content               the same for the event that is sent
--   inbox_consumer.moved_at          when the consumer was moved to another service. It is back if `seen_at` is later
--   outbox_recurring.declared_with   the consumers of the app that declares the schedule, as a JSON array
--   outbox_recurring.omitted_at      when an app with one of them has started without the schedule
--   outbox_lease.health_reasons      the lines of `health` with their fields, as a JSON array
--   outbox_operator_note.aggregate_type, aggregate_id  the aggregate of a requeued or discarded message
--   inbox_call.progress              what a job has last reported, as JSON
--   outbox_parked_lane.covered_by    the first message of the lane when a unique job has last begun
--   outbox_parked_lane.covered_id    the last parked message of the lane at that time
-- These two have a default instead:
--   outbox_parked_lane.queue_key     the key with which the lane's first job takes turns
--   outbox_parked_lane.queue_rank    its negative priority

-- While a statement waits for its lock, as during a backup, all consumers wait too. `migrate` sets its own limit.
SELECT set_config('lock_timeout', '5s', true) WHERE current_setting('lock_timeout') = '0';

ALTER TABLE outbox_parked_message ADD COLUMN IF NOT EXISTS reason text;

ALTER TABLE outbox_parked_attempt ADD COLUMN IF NOT EXISTS code text, ADD COLUMN IF NOT EXISTS replay_id text;

ALTER TABLE inbox_message ADD COLUMN IF NOT EXISTS content text;

ALTER TABLE inbox_call ADD COLUMN IF NOT EXISTS content text, ADD COLUMN IF NOT EXISTS progress text;

ALTER TABLE outbox_parked_lane
    ADD COLUMN IF NOT EXISTS queue_key text COLLATE "C" NOT NULL DEFAULT '-',
    ADD COLUMN IF NOT EXISTS queue_rank bigint NOT NULL DEFAULT 0,
    ADD COLUMN IF NOT EXISTS covered_by uuid,
    ADD COLUMN IF NOT EXISTS covered_id bigint;

-- No key is empty. That condition keeps other statements from this index, in which they would read all lanes of a consumer.
CREATE INDEX IF NOT EXISTS outbox_parked_lane_queue ON outbox_parked_lane (consumer, queue_key, queue_rank, next_attempt_at)
    WHERE next_attempt_at IS NOT NULL AND queue_key <> '';

ALTER TABLE inbox_consumer ADD COLUMN IF NOT EXISTS moved_at timestamptz;

ALTER TABLE outbox_operator_note ADD COLUMN IF NOT EXISTS aggregate_type text, ADD COLUMN IF NOT EXISTS aggregate_id text;

-- The view gets the column `reason`.
CREATE OR REPLACE VIEW outbox_parked AS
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
    message.parked_at, message.discarded_at, message.log_id, message.idempotency_key, message.message_id,
    message.event_type, message.schema_version, message.aggregate_type, message.aggregate_id, message.sequence,
    message.correlation_id, message.causation_id, message.producer, message.occurred_at, message.occurred_nanos,
    message.traceparent, message.tracestate, message.headers, message.business_key, message.payload, message.reason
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

-- Where the next pass of retention reads the inbox. The highest time of a rule is its position, and the others are those of
-- keys that had to wait.
--   rule      which keys the pass keeps
--   key_time  a `processed_at` of `inbox_message`, in Unix microseconds
CREATE TABLE IF NOT EXISTS inbox_retention_mark (
    rule     text   COLLATE "C" NOT NULL,
    key_time bigint NOT NULL,
    PRIMARY KEY (rule, key_time)
);

DO $marks$
DECLARE
    inbox pg_class := (SELECT class FROM pg_class AS class WHERE reltype = pg_typeof(NULL::inbox_retention));
    created regtype := pg_typeof(NULL::inbox_retention_mark);
    one record;
BEGIN
    -- It gets the owner and the privileges of `inbox_retention`. A role that can update that table can delete here.
    EXECUTE format('ALTER TABLE %s OWNER TO %s', created, inbox.relowner::regrole);
    FOR one IN
        SELECT
            replace(privilege_type, 'UPDATE', 'UPDATE, DELETE') AS privileges,
            CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END AS receiver
        FROM aclexplode(inbox.relacl)
    LOOP
        EXECUTE format('GRANT %s ON %s TO %s', one.privileges, created, one.receiver);
    END LOOP;
END
$marks$;

-- Unless an app has declared a retention, the previous release removes all inbox keys after 30 days. These rows give it
-- the other default ages, and none for the inbox. This release ignores them because of their time.
-- In a database from version 0.1.0, it removes nothing by default.
INSERT INTO outbox_retention (subject, consumer, age, at_least, archives, declared_at)
SELECT subject, '', 2592000000, 0, false, timestamptz 'epoch'
FROM (SELECT 'outbox' AS subject UNION ALL SELECT 'journal' UNION ALL SELECT 'requests') AS subjects
WHERE NOT EXISTS (SELECT 1 FROM outbox_retention) AND NOT EXISTS (SELECT 1 FROM outbox_migration WHERE version = 7);

ALTER TABLE outbox_recurring ADD COLUMN IF NOT EXISTS declared_with text, ADD COLUMN IF NOT EXISTS omitted_at timestamptz;

ALTER TABLE outbox_lease ADD COLUMN IF NOT EXISTS health_reasons text;

-- A process without an app has raised events that the workers can have skipped. The first worker with their handler
-- republishes them.
--   consumer     the consumer that the process has for them, or empty for the first one that the event type gets
--   is_unlisted  whether the process has seen that the list of consumers lacks it
--   since        a time before the first event
CREATE TABLE IF NOT EXISTS outbox_unannounced (
    id          bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    event_type  text        NOT NULL,
    consumer    text        NOT NULL,
    is_unlisted boolean     NOT NULL,
    since       timestamptz NOT NULL
);

-- The names on which stored data depends. Each row is one crate of a release that has started.
--   crate_name  empty for the row that shows that an app with certain crates has started
--   hash        identifies the row's crate and names
--   declared    the names, as JSON
CREATE TABLE IF NOT EXISTS outbox_release (
    id         bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    crate_name text        NOT NULL,
    hash       text        NOT NULL,
    declared   text        NOT NULL,
    started_at timestamptz NOT NULL
);

-- The running jobs of queues. A row is a place only while its call has a valid lease, so none can leak.
--   is_full  with this job, its key has reached the limit `each`
--   spacing  the microseconds between two starts under the rate limit, or 0
CREATE TABLE IF NOT EXISTS inbox_place (
    consumer  text    COLLATE "C" NOT NULL,
    call_id   bigint  NOT NULL,
    queue_key text    COLLATE "C" NOT NULL,
    is_full   boolean NOT NULL,
    spacing   bigint  NOT NULL,
    PRIMARY KEY (consumer, call_id)
);

-- The jobs that were enqueued for an owner. Workers never write here.
--   name       the name of the job
--   owner      its owner, after the tenant
--   handle     a `JobHandle`
--   outcome    'open', or the job's final state once retention has seen it, at `closed_at`
CREATE TABLE IF NOT EXISTS outbox_job (
    message_id     uuid        PRIMARY KEY,
    name           text        COLLATE "C" NOT NULL,
    owner          text        COLLATE "C" NOT NULL,
    handle         text        NOT NULL,
    schema_version bigint      NOT NULL,
    payload        text        NOT NULL,
    enqueued_at    timestamptz NOT NULL DEFAULT clock_timestamp(),
    outcome        text        NOT NULL DEFAULT 'open',
    closed_at      timestamptz
);

CREATE INDEX IF NOT EXISTS outbox_job_owner ON outbox_job (name, owner, message_id);

CREATE INDEX IF NOT EXISTS outbox_job_open ON outbox_job (name, owner, closed_at, message_id);

CREATE INDEX IF NOT EXISTS outbox_job_closed ON outbox_job (closed_at, message_id);

DO $queues$
DECLARE
    calls pg_class := (SELECT class FROM pg_class AS class WHERE reltype = pg_typeof(NULL::inbox_call));
    created regtype;
    one record;
BEGIN
    -- A role that can use the calls can use these tables.
    FOREACH created IN ARRAY ARRAY[pg_typeof(NULL::inbox_place), pg_typeof(NULL::outbox_job)] LOOP
        EXECUTE format('ALTER TABLE %s OWNER TO %s', created, calls.relowner::regrole);
        FOR one IN
            SELECT privilege_type, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END AS receiver
            FROM aclexplode(calls.relacl)
        LOOP
            EXECUTE format('GRANT %s ON %s TO %s', one.privilege_type, created, one.receiver);
        END LOOP;
    END LOOP;
END
$queues$;

DO $privileges$
DECLARE
    events pg_class := (SELECT class FROM pg_class AS class WHERE reltype = pg_typeof(NULL::outbox_message));
    created regtype;
    one record;
BEGIN
    -- A role that can raise events can use these tables.
    FOREACH created IN ARRAY ARRAY[pg_typeof(NULL::outbox_unannounced), pg_typeof(NULL::outbox_release)] LOOP
        EXECUTE format('ALTER TABLE %s OWNER TO %s', created, events.relowner::regrole);
        FOR one IN
            SELECT privilege_type, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END AS receiver
            FROM aclexplode(events.relacl)
        LOOP
            EXECUTE format('GRANT %s ON %s TO %s', one.privilege_type, created, one.receiver);
        END LOOP;
    END LOOP;
END
$privileges$;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (25, 'effects', 1);
