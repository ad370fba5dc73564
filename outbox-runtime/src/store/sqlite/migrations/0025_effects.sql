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

ALTER TABLE outbox_parked_message ADD COLUMN reason TEXT;

ALTER TABLE outbox_parked_attempt ADD COLUMN code TEXT;
ALTER TABLE outbox_parked_attempt ADD COLUMN replay_id TEXT;

ALTER TABLE inbox_message ADD COLUMN content TEXT;

ALTER TABLE inbox_call ADD COLUMN content TEXT;
ALTER TABLE inbox_call ADD COLUMN progress TEXT;

ALTER TABLE outbox_parked_lane ADD COLUMN queue_key TEXT NOT NULL DEFAULT '-';
ALTER TABLE outbox_parked_lane ADD COLUMN queue_rank INTEGER NOT NULL DEFAULT 0;
ALTER TABLE outbox_parked_lane ADD COLUMN covered_by BLOB;
ALTER TABLE outbox_parked_lane ADD COLUMN covered_id INTEGER;

-- No key is empty. That condition keeps other statements from this index, in which they would read all lanes of a consumer.
CREATE INDEX IF NOT EXISTS outbox_parked_lane_queue ON outbox_parked_lane (consumer, queue_key, queue_rank, next_attempt_at)
    WHERE next_attempt_at IS NOT NULL AND queue_key <> '';

ALTER TABLE inbox_consumer ADD COLUMN moved_at INTEGER;

ALTER TABLE outbox_operator_note ADD COLUMN aggregate_type TEXT;
ALTER TABLE outbox_operator_note ADD COLUMN aggregate_id TEXT;

-- The view gets the column `reason`.
DROP VIEW outbox_parked;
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
--   key_time  a `processed_at` of `inbox_message`, in Unix milliseconds
CREATE TABLE IF NOT EXISTS inbox_retention_mark (
    rule     TEXT    NOT NULL,
    key_time INTEGER NOT NULL,
    PRIMARY KEY (rule, key_time)
) STRICT, WITHOUT ROWID;

-- Unless an app has declared a retention, the previous release removes all inbox keys after 30 days. These rows give it
-- the other default ages, and none for the inbox. This release ignores them because of their time.
-- In a database from version 0.1.0, it removes nothing by default.
INSERT INTO outbox_retention (subject, consumer, age, at_least, archives, declared_at)
SELECT subject, '', 2592000000, 0, false, 0
FROM (SELECT 'outbox' AS subject UNION ALL SELECT 'journal' UNION ALL SELECT 'requests') AS subjects
WHERE NOT EXISTS (SELECT 1 FROM outbox_retention) AND NOT EXISTS (SELECT 1 FROM outbox_migration WHERE version = 7);

ALTER TABLE outbox_recurring ADD COLUMN declared_with TEXT;
ALTER TABLE outbox_recurring ADD COLUMN omitted_at INTEGER;

ALTER TABLE outbox_lease ADD COLUMN health_reasons TEXT;

-- A process without an app has raised events that the workers can have skipped. The first worker with their handler
-- republishes them.
--   consumer     the consumer that the process has for them, or empty for the first one that the event type gets
--   is_unlisted  whether the process has seen that the list of consumers lacks it
--   since        a time before the first event
CREATE TABLE IF NOT EXISTS outbox_unannounced (
    id          INTEGER PRIMARY KEY AUTOINCREMENT,
    event_type  TEXT    NOT NULL,
    consumer    TEXT    NOT NULL,
    is_unlisted INTEGER NOT NULL,
    since       INTEGER NOT NULL
) STRICT;

-- The names on which stored data depends. Each row is one crate of a release that has started.
--   crate_name  empty for the row that shows that an app with certain crates has started
--   hash        identifies the row's crate and names
--   declared    the names, as JSON
CREATE TABLE IF NOT EXISTS outbox_release (
    id         INTEGER PRIMARY KEY AUTOINCREMENT,
    crate_name TEXT    NOT NULL,
    hash       TEXT    NOT NULL,
    declared   TEXT    NOT NULL,
    started_at INTEGER NOT NULL
) STRICT;

-- The running jobs of queues. A row is a place only while its call has a valid lease, so none can leak.
--   is_full  with this job, its key has reached the limit `each`
--   spacing  the microseconds between two starts under the rate limit, or 0
CREATE TABLE IF NOT EXISTS inbox_place (
    consumer  TEXT    NOT NULL,
    call_id   INTEGER NOT NULL,
    queue_key TEXT    NOT NULL,
    is_full   INTEGER NOT NULL,
    spacing   INTEGER NOT NULL,
    PRIMARY KEY (consumer, call_id)
) STRICT, WITHOUT ROWID;

-- The jobs that were enqueued for an owner. Workers never write here.
--   name       the name of the job
--   owner      its owner, after the tenant
--   handle     a `JobHandle`
--   outcome    'open', or the job's final state once retention has seen it, at `closed_at`
CREATE TABLE IF NOT EXISTS outbox_job (
    message_id     BLOB    PRIMARY KEY,
    name           TEXT    NOT NULL,
    owner          TEXT    NOT NULL,
    handle         TEXT    NOT NULL,
    schema_version INTEGER NOT NULL,
    payload        TEXT    NOT NULL,
    enqueued_at    INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    outcome        TEXT    NOT NULL DEFAULT 'open',
    closed_at      INTEGER
) STRICT;

CREATE INDEX IF NOT EXISTS outbox_job_owner ON outbox_job (name, owner, message_id);

CREATE INDEX IF NOT EXISTS outbox_job_open ON outbox_job (name, owner, closed_at, message_id);

CREATE INDEX IF NOT EXISTS outbox_job_closed ON outbox_job (closed_at, message_id);

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (25, 'effects', 1);
