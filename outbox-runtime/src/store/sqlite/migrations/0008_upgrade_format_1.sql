-- Converts tables of format 1, which have the migrations 1 to 7, to those that migration 1 creates. The savepoint makes
-- it atomic, also without a transaction.
SAVEPOINT upgrade;

-- The name of a constraint is its error message.
CREATE TEMP TABLE upgrade_check (
    problem TEXT
        CONSTRAINT "the upgrade needs SQLite 3.43 or newer"
        CHECK (problem IS NOT 'version')
        CONSTRAINT "one of your tables has a foreign key to a table that the upgrade replaces. Remove it first"
        CHECK (problem IS NOT 'foreign')
        CONSTRAINT "the tables are older than migration 7. Migrate them with the release 35444fc first"
        CHECK (problem IS NOT 'old')
        CONSTRAINT "an instance of the old release holds a lease. Stop all instances, also those without a lease, which cannot be detected"
        CHECK (problem IS NOT 'lease')
        CONSTRAINT "the consumer name @relay is reserved. Rename it in the program and in all tables first"
        CHECK (problem IS NOT 'reserved')
        CONSTRAINT "the upgrade is incomplete and was rolled back"
        CHECK (problem IS NOT 'incomplete')
);
INSERT INTO upgrade_check SELECT CASE WHEN CAST(substr(sqlite_version(), 3) AS INTEGER) < 43 THEN 'version' END;
-- Dropping a table would delete the rows that refer to it. The patterns allow a prefix.
INSERT INTO upgrade_check SELECT CASE WHEN count(*) > 0 THEN 'foreign' END
FROM sqlite_schema AS own, pragma_foreign_key_list(own.name) AS link, json_each('[
    "outbox_parked_attempt", "inbox_parked_attempt", "outbox_parked", "inbox_parked", "outbox_shard",
    "outbox_discarded", "outbox_discarded_archive", "outbox_operator_note", "outbox_operator_note_archive",
    "outbox_relay", "outbox_cleaner", "inbox_member", "inbox_partition"
]') AS replaced
WHERE own.type = 'table' AND own.name NOT LIKE '%inbox_parked_attempt' AND link."table" LIKE '%' || replaced.value;
INSERT INTO upgrade_check SELECT CASE WHEN max(version) < 7 THEN 'old' END FROM outbox_migration;
INSERT INTO upgrade_check SELECT CASE WHEN count(*) > 0 THEN 'lease' END FROM (
    SELECT instance FROM outbox_relay WHERE lease_until > unixepoch('subsec') * 1000
    UNION SELECT instance FROM inbox_member WHERE lease_until > unixepoch('subsec') * 1000
    UNION SELECT owner FROM outbox_shard WHERE owner IS NOT NULL AND lease_until > unixepoch('subsec') * 1000
    UNION SELECT owner FROM inbox_partition WHERE owner IS NOT NULL AND lease_until > unixepoch('subsec') * 1000
    UNION SELECT owner FROM outbox_cleaner WHERE owner IS NOT NULL AND lease_until > unixepoch('subsec') * 1000
);
INSERT INTO upgrade_check SELECT CASE WHEN count(*) > 0 THEN 'reserved' END FROM inbox_parked WHERE consumer = '@relay';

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
SELECT coalesce(max(seq), 0) AS last_id FROM sqlite_sequence WHERE name GLOB '*inbox_parked';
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
ALTER TABLE outbox_migration ADD COLUMN compatible_from INTEGER;
CREATE TABLE outbox_lease (
    owner         BLOB    PRIMARY KEY,
    role          TEXT    NOT NULL CHECK (role IN ('relay', 'consumer', 'retention')),
    started_at    INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    ends_at       INTEGER NOT NULL,
    published_at  INTEGER,
    max_shards    INTEGER,
    consumer_list INTEGER,
    handlers      TEXT,
    process       TEXT    NOT NULL DEFAULT '',
    health        TEXT    NOT NULL DEFAULT ''
) WITHOUT ROWID;
CREATE INDEX outbox_message_correlation ON outbox_message (correlation_id)
    WHERE correlation_id IS NOT NULL;
CREATE INDEX outbox_scheduled_correlation ON outbox_scheduled (correlation_id)
    WHERE correlation_id IS NOT NULL;
CREATE TABLE outbox_shard (
    shard    INTEGER PRIMARY KEY,
    position INTEGER NOT NULL DEFAULT 0,
    epoch    INTEGER NOT NULL DEFAULT 0,
    owner    BLOB
);
CREATE INDEX inbox_message_id ON inbox_message (message_id);
CREATE TABLE inbox_call (
    id              INTEGER PRIMARY KEY AUTOINCREMENT,
    name            TEXT    NOT NULL,
    consumer        TEXT    NOT NULL,
    idempotency_key TEXT    NOT NULL,
    message_id      BLOB    NOT NULL,
    event_type      TEXT    NOT NULL,
    call_key        BLOB    NOT NULL,
    state           TEXT    NOT NULL DEFAULT 'not_sent'
        CHECK (state IN ('not_sent', 'running', 'unknown', 'answered', 'settled')),
    attempts        INTEGER NOT NULL DEFAULT 0,
    first_sent_at   INTEGER CHECK ((first_sent_at IS NULL) = (state = 'not_sent')),
    lease_until     INTEGER,
    answer          TEXT    CHECK ((answer IS NOT NULL) = (state IN ('answered', 'settled'))),
    last_cause      TEXT,
    changed_at      INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    UNIQUE (name, event_type, idempotency_key),
    UNIQUE (message_id, name)
);
CREATE INDEX inbox_call_unsettled ON inbox_call (id) WHERE state IN ('running', 'unknown');
CREATE INDEX inbox_call_finished ON inbox_call (changed_at) WHERE state NOT IN ('running', 'unknown');
CREATE TABLE inbox_saga (
    key           TEXT    PRIMARY KEY,
    saga          TEXT    NOT NULL,
    id            TEXT    NOT NULL,
    status        TEXT    NOT NULL DEFAULT 'not_started',
    state         TEXT    NOT NULL DEFAULT 'null',
    state_version INTEGER NOT NULL DEFAULT 0,
    progress      TEXT    NOT NULL DEFAULT '{}',
    timeouts      TEXT    NOT NULL DEFAULT '',
    due_at        INTEGER,
    started_at    INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    ended_at      INTEGER,
    overdue_at    INTEGER,
    version       INTEGER NOT NULL DEFAULT 0
);
CREATE INDEX inbox_saga_due ON inbox_saga (saga, due_at) WHERE due_at IS NOT NULL;
CREATE INDEX inbox_saga_running ON inbox_saga (saga, overdue_at) WHERE status = 'running';
CREATE INDEX inbox_saga_status ON inbox_saga (status, key);
CREATE INDEX inbox_saga_ended ON inbox_saga (coalesce(ended_at, started_at)) WHERE status <> 'running';
CREATE TABLE inbox_retention (
    only_row      INTEGER PRIMARY KEY CHECK (only_row = 1),
    removed_until INTEGER NOT NULL
);
CREATE TABLE inbox_group (
    only_row       INTEGER PRIMARY KEY CHECK (only_row = 1),
    consumer_group TEXT    NOT NULL,
    registered_at  INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    consumer_list  INTEGER NOT NULL DEFAULT 1
);
CREATE TABLE inbox_consumer (
    id             INTEGER PRIMARY KEY AUTOINCREMENT,
    consumer       TEXT    NOT NULL,
    event_type     TEXT    NOT NULL,
    oldest_version INTEGER NOT NULL,
    newest_version INTEGER NOT NULL,
    registered_at  INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    seen_at        INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    ended_at       INTEGER,
    UNIQUE (consumer, event_type, oldest_version, newest_version)
);
CREATE TABLE inbox_partition (
    partition INTEGER PRIMARY KEY CHECK (partition >= 0),
    owner     BLOB
);
CREATE TRIGGER outbox_lease_ended AFTER DELETE ON outbox_lease
BEGIN
    UPDATE outbox_shard SET owner = NULL WHERE owner = OLD.owner;
    UPDATE inbox_partition SET owner = NULL WHERE owner = OLD.owner;
END;
CREATE TABLE outbox_parked_lane (
    consumer        TEXT    NOT NULL,
    lane            TEXT    NOT NULL,
    shard           INTEGER CHECK ((shard IS NOT NULL) = (consumer = '@relay')),
    waits_for       TEXT    NOT NULL CHECK (waits_for IN ('retry', 'operator', 'program', 'other_release')),
    next_attempt_at INTEGER CHECK ((next_attempt_at IS NOT NULL) = (waits_for = 'retry')),
    attempts        INTEGER NOT NULL DEFAULT 0,
    failing_since   INTEGER,
    event_type      TEXT,
    schema_version  INTEGER,
    failed_release  TEXT,
    failed_id       INTEGER,
    cause_id        INTEGER,
    PRIMARY KEY (consumer, lane)
) WITHOUT ROWID;
CREATE INDEX outbox_parked_lane_due ON outbox_parked_lane (consumer, waits_for, next_attempt_at);
CREATE INDEX outbox_parked_lane_program ON outbox_parked_lane (consumer, event_type, schema_version, failed_release)
    WHERE failed_release IS NOT NULL;
CREATE INDEX outbox_parked_lane_dead ON outbox_parked_lane (failed_id)
    WHERE failed_id IS NOT NULL AND waits_for IN ('operator', 'other_release');
CREATE INDEX outbox_parked_lane_retrying ON outbox_parked_lane (failed_id)
    WHERE failed_id IS NOT NULL AND waits_for = 'retry' AND attempts > 0;
CREATE INDEX outbox_parked_lane_cause ON outbox_parked_lane (cause_id, failed_id) WHERE attempts > 0;
CREATE INDEX outbox_parked_lane_cause_count ON outbox_parked_lane (cause_id, consumer, waits_for, failed_id)
    WHERE attempts > 0;
CREATE TABLE outbox_parked_message (
    id              INTEGER PRIMARY KEY AUTOINCREMENT,
    consumer        TEXT    NOT NULL,
    lane            TEXT,
    log_id          INTEGER,
    call_id         INTEGER,
    idempotency_key TEXT,
    parked_at       INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    discarded_at    INTEGER CHECK ((discarded_at IS NOT NULL) = (lane IS NULL)),
    message_id      BLOB    NOT NULL,
    event_type      TEXT    NOT NULL,
    schema_version  INTEGER NOT NULL,
    aggregate_type  TEXT,
    aggregate_id    TEXT,
    sequence        INTEGER,
    correlation_id  TEXT,
    causation_id    TEXT,
    producer        TEXT,
    occurred_at     INTEGER NOT NULL,
    occurred_nanos  INTEGER,
    traceparent     TEXT,
    tracestate      TEXT,
    headers         TEXT,
    business_key    TEXT,
    payload         TEXT    NOT NULL,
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
CREATE INDEX outbox_parked_message_consumer ON outbox_parked_message (substr(consumer, 1, 200));
CREATE INDEX outbox_parked_message_type ON outbox_parked_message (substr(event_type, 1, 200));
CREATE INDEX outbox_parked_message_aggregate ON outbox_parked_message (substr(aggregate_id, 1, 200));
CREATE INDEX outbox_parked_message_correlation ON outbox_parked_message (substr(correlation_id, 1, 200));
CREATE TABLE outbox_parked_attempt (
    id        INTEGER PRIMARY KEY AUTOINCREMENT,
    parked_id INTEGER NOT NULL REFERENCES outbox_parked_message ON DELETE CASCADE,
    attempt   INTEGER NOT NULL,
    failed_at INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    cause     TEXT    NOT NULL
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
    id         INTEGER PRIMARY KEY AUTOINCREMENT,
    run        BLOB    NOT NULL,
    action     TEXT    NOT NULL CHECK (action IN (
        'requeue', 'discard', 'republish', 'happened', 'did_not_happen', 'complete', 'compensate', 'fire_timeout',
        'forget_consumer', 'purge'
    )),
    parked_id  INTEGER CHECK ((parked_id IS NOT NULL) = (action IN ('requeue', 'discard'))),
    saga_id    TEXT,
    consumer   TEXT    NOT NULL,
    message_id BLOB    NOT NULL,
    event_type TEXT    NOT NULL,
    operator   TEXT    NOT NULL,
    reason     TEXT    NOT NULL,
    noted_at   INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
CREATE INDEX outbox_operator_note_message ON outbox_operator_note (message_id);
CREATE INDEX outbox_operator_note_run ON outbox_operator_note (run);
CREATE TABLE outbox_discarded_archive (
    id              INTEGER PRIMARY KEY,
    consumer        TEXT    NOT NULL,
    log_id          INTEGER,
    idempotency_key TEXT,
    causes          TEXT    NOT NULL,
    parked_at       INTEGER NOT NULL,
    discarded_at    INTEGER NOT NULL,
    message_id      BLOB    NOT NULL,
    event_type      TEXT    NOT NULL,
    schema_version  INTEGER NOT NULL,
    aggregate_type  TEXT,
    aggregate_id    TEXT,
    sequence        INTEGER,
    correlation_id  TEXT,
    causation_id    TEXT,
    producer        TEXT,
    occurred_at     INTEGER NOT NULL,
    occurred_nanos  INTEGER,
    traceparent     TEXT,
    tracestate      TEXT,
    headers         TEXT,
    business_key    TEXT,
    payload         TEXT    NOT NULL,
    archived_at     INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
CREATE TABLE outbox_operator_note_archive (
    id          INTEGER PRIMARY KEY,
    run         BLOB    NOT NULL,
    action      TEXT    NOT NULL,
    parked_id   INTEGER,
    saga_id     TEXT,
    consumer    TEXT    NOT NULL,
    message_id  BLOB    NOT NULL,
    event_type  TEXT    NOT NULL,
    operator    TEXT    NOT NULL,
    reason      TEXT    NOT NULL,
    noted_at    INTEGER NOT NULL,
    archived_at INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);

INSERT INTO outbox_shard (shard, position, epoch) SELECT shard, position, epoch + 1 FROM old_outbox_shard;

-- Format 1 does not record until when retention has removed keys. No later key is missing.
INSERT INTO inbox_retention (only_row, removed_until) SELECT true, coalesce(min(processed_at), CAST(unixepoch('subsec') * 1000 AS INTEGER)) FROM inbox_message;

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
    ids.id, '@relay' AS consumer, lane, shard, state, attempts, next_attempt_at, failing_since,
    parked.id AS log_id, NULL AS idempotency_key, parked_at, NULL AS occurred_nanos,
    headers AS headers, business_key, payload AS payload,
    message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id, causation_id,
    producer, occurred_at, traceparent, tracestate
FROM old_outbox_parked AS parked
JOIN new_ids AS ids ON ids.source = 'parked' AND ids.side = 'relay' AND ids.old_id = parked.id
UNION ALL
SELECT
    id, consumer, CASE WHEN holds THEN lane ELSE char(31, 31) || lower(printf(
        '%s-%s-%s-%s-%s', hex(substr(message_id, 1, 4)), hex(substr(message_id, 5, 2)), hex(substr(message_id, 7, 2)),
        hex(substr(message_id, 9, 2)), hex(substr(message_id, 11))
    )) END,
    NULL, state, attempts, next_attempt_at, failing_since, NULL, idempotency_key, parked_at, occurred_nanos,
    headers, NULL, payload,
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
)
SELECT
    id, consumer, lane, log_id, idempotency_key, parked_at, NULL, occurred_nanos, headers, business_key, payload,
    message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id, causation_id,
    producer, occurred_at, traceparent, tracestate
FROM new_parked
UNION ALL
SELECT
    ids.id, CASE side WHEN 'relay' THEN '@relay' ELSE consumer END, NULL,
    CASE WHEN side = 'relay' AND copy = 1 THEN letter_id END,
    idempotency_key, parked_at, discarded_at, occurred_nanos, headers, business_key, payload,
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
        CAST(round(unixepoch(one.value ->> 'failed_at', 'subsec') * 1000) AS INTEGER), one.value ->> 'cause'
    FROM old_outbox_discarded AS gone
    JOIN new_ids AS ids ON ids.source = 'discarded' AND ids.old_id = gone.id
    JOIN json_each(gone.causes) AS one
) AS attempts
ORDER BY id, place;

INSERT INTO outbox_discarded_archive (
    id, consumer, log_id, idempotency_key, causes, parked_at, discarded_at, occurred_nanos, headers, business_key, payload,
    archived_at, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id, causation_id,
    producer, occurred_at, traceparent, tracestate
)
SELECT
    ids.id, CASE side WHEN 'relay' THEN '@relay' ELSE consumer END, CASE side WHEN 'relay' THEN letter_id END,
    idempotency_key, causes, parked_at, discarded_at, occurred_nanos, headers, business_key, payload,
    archived_at, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id, causation_id,
    producer, occurred_at, traceparent, tracestate
FROM old_outbox_discarded_archive AS gone
JOIN new_ids AS ids USING (side, letter_id)
WHERE ids.source = 'archived' AND ids.old_id = gone.id;

INSERT INTO outbox_operator_note (
    id, run, action, parked_id, consumer, message_id, event_type, operator, reason, noted_at
)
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

-- No id is used twice, including those in the archives. AUTOINCREMENT remembers the id of a deleted row.
INSERT INTO old_sequence SELECT max(id) FROM new_ids;
INSERT INTO outbox_parked_message (
    id, consumer, discarded_at, message_id, event_type, schema_version, occurred_at, payload
)
SELECT id, '', 0, x'', '', 0, 0, '' FROM (SELECT max(last_id) + 1 AS id FROM old_sequence);
DELETE FROM outbox_parked_message WHERE id = (SELECT max(last_id) + 1 FROM old_sequence);
INSERT INTO outbox_operator_note (id, run, action, consumer, message_id, event_type, operator, reason)
SELECT coalesce(max(id), 0) + 1, x'', 'purge', '', x'', '', '', ''
FROM (SELECT id FROM outbox_operator_note UNION ALL SELECT id FROM outbox_operator_note_archive) AS notes;
DELETE FROM outbox_operator_note WHERE action = 'purge';

-- Views in place of the tables that programs and operators may read. Discarded messages have no lane and no shard.
CREATE VIEW inbox_parked AS
SELECT
    id, consumer, lane, idempotency_key, CASE state WHEN 'retrying' THEN 'failing' ELSE state END AS state,
    NOT (substr(lane, 1, 2) = char(31, 31) AND aggregate_id IS NOT NULL) AS holds,
    attempts, coalesce(next_attempt_at, parked_at) AS next_attempt_at, parked_at, failing_since, last_cause,
    message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id, causation_id,
    producer, occurred_at, occurred_nanos, traceparent, tracestate, headers, payload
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
    coalesce(consumer, '') AS consumer, NULL AS shard, lane, idempotency_key, attempts,
    (SELECT min(failed.failed_at) FROM outbox_parked_attempt AS failed WHERE failed.parked_id = parked.id) AS failing_since,
    parked_at, last_cause,
    (
        SELECT json_group_array(json_object(
            'attempt', attempt,
            'failed_at', strftime('%Y-%m-%dT%H:%M:%fZ', failed_at / 1000.0, 'unixepoch'),
            'cause', cause
        ))
        FROM (SELECT * FROM outbox_parked_attempt AS failed WHERE failed.parked_id = parked.id ORDER BY failed.id)
    ) AS causes,
    discarded_at, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id,
    causation_id, producer, occurred_at, occurred_nanos, traceparent, tracestate, headers, business_key,
    payload
FROM outbox_parked AS parked
WHERE discarded_at IS NOT NULL;

-- The rows 2 to 7 stay, and mark the database as upgraded. Earlier programs would delete its history by default.
UPDATE outbox_migration SET compatible_from = version;
INSERT INTO outbox_migration (version, name, compatible_from) VALUES (8, 'upgrade', 8);

-- Some tools continue after an error. Then a check or a copy is missing here, and everything is rolled back.
INSERT INTO upgrade_check
SELECT NULL
WHERE (SELECT count(*) FROM outbox_shard) = (SELECT count(*) FROM old_outbox_shard)
    AND (SELECT count(*) FROM outbox_parked_message) = (SELECT count(*) FROM old_outbox_parked)
        + (SELECT count(*) FROM old_inbox_parked) + (SELECT count(*) FROM old_outbox_discarded)
    AND (SELECT count(*) FROM outbox_discarded_archive) = (SELECT count(*) FROM old_outbox_discarded_archive)
    AND (SELECT count(*) FROM outbox_operator_note) = (SELECT count(*) FROM old_outbox_operator_note)
    AND (SELECT count(*) FROM outbox_operator_note_archive) = (SELECT count(*) FROM old_outbox_operator_note_archive)
    AND (SELECT count(*) FROM inbox_parked_attempt)
        = (SELECT count(*) FROM old_inbox_parked_attempt WHERE parked_id IN (SELECT id FROM old_inbox_parked))
    AND (SELECT count(*) FROM outbox_parked_attempt) >= (SELECT total(json_array_length(causes)) FROM old_outbox_discarded)
        + (SELECT count(*) FROM old_outbox_parked_attempt WHERE parked_id IN (SELECT id FROM old_outbox_parked))
    AND (SELECT max(version) FROM outbox_migration) = 8;
INSERT OR ROLLBACK INTO upgrade_check SELECT CASE WHEN count(*) < 6 THEN 'incomplete' END FROM upgrade_check;

DROP TABLE temp.old_outbox_shard;
DROP TABLE temp.old_outbox_parked;
DROP TABLE temp.old_outbox_parked_attempt;
DROP TABLE temp.old_inbox_parked;
DROP TABLE temp.old_inbox_parked_attempt;
DROP TABLE temp.old_outbox_discarded;
DROP TABLE temp.old_outbox_discarded_archive;
DROP TABLE temp.old_outbox_operator_note;
DROP TABLE temp.old_outbox_operator_note_archive;
DROP TABLE temp.old_sequence;
DROP TABLE temp.new_ids;
DROP TABLE temp.new_parked;
DROP TABLE temp.upgrade_check;
RELEASE upgrade;
