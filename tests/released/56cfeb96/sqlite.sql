-- A SQLite database that "v4_program write" filled on main 56cfeb96. "v4_program read" must pass on a copy of it.
-- Restore: sqlite3 copy.db < this file; sqlite3 copy.db.keys < keys.sqlite.sql
-- It holds: 2 fleets of two tenants with separate keys, with sets of ids, nested children (one archived) and enums with
-- data; a reader of the outbox with 3 unread events, and a consumer that has not read its history yet; a declared and a
-- committed schedule, and an unread tick; a stored rejection; a dead letter and 2 running sagas with a timeout, all with
-- encrypted fields; 2 scheduled events (due, and in 50 years). STORED in program.rs has the exact list.
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE outbox_migration (
    version         INTEGER PRIMARY KEY,
    name            TEXT    NOT NULL,
    -- The oldest migration that a program must know to work with the tables after this one. A program
    -- that knows fewer refuses to start. NULL: a program must know this migration itself.
    compatible_from INTEGER,
    applied_at      INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
INSERT INTO outbox_migration VALUES(1,'outbox',1,1798788805604);
INSERT INTO outbox_migration VALUES(8,'upgrade',1,1798788805615);
INSERT INTO outbox_migration VALUES(9,'history',1,1798788805735);
INSERT INTO outbox_migration VALUES(11,'attempts',1,1798788805735);
INSERT INTO outbox_migration VALUES(12,'routing',1,1798788805739);
INSERT INTO outbox_migration VALUES(13,'requests',1,1798788805739);
INSERT INTO outbox_migration VALUES(14,'sequences',1,1798788805743);
INSERT INTO outbox_migration VALUES(15,'subscriptions',1,1798788805744);
INSERT INTO outbox_migration VALUES(16,'recurring',1,1798788805746);
INSERT INTO outbox_migration VALUES(17,'delays',1,1798788805747);
CREATE TABLE outbox_lease (
    owner         BLOB    PRIMARY KEY,
    role          TEXT    NOT NULL CHECK (role IN ('relay', 'consumer', 'retention')),
    started_at    INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    ends_at       INTEGER NOT NULL,
    -- When the relay last published. NULL: never, or the broker does not accept its messages.
    published_at  INTEGER,
    -- The maximum number of shards while only other relays can publish. NULL: an equal share. 0 for consumers whose
    -- broker assigns partitions.
    max_shards    INTEGER,
    -- The number of the list of consumers that the instance uses, see `inbox_group`.
    consumer_list INTEGER,
    -- The instance's own handlers, as a JSON array of their ids in `inbox_consumer`.
    handlers      TEXT,
    -- For operators: the host name and the process id, and the problems that only this process knows, one in each line.
    process       TEXT    NOT NULL DEFAULT '',
    health        TEXT    NOT NULL DEFAULT ''
) WITHOUT ROWID;
CREATE TABLE outbox_message (
    id             INTEGER PRIMARY KEY AUTOINCREMENT,
    shard          INTEGER CHECK (shard BETWEEN 0 AND 63),
    message_id     BLOB    NOT NULL DEFAULT (randomblob(16)) CHECK (length(message_id) = 16),
    event_type     TEXT    NOT NULL,
    schema_version INTEGER NOT NULL DEFAULT 1 CHECK (schema_version > 0),
    aggregate_type TEXT,
    aggregate_id   TEXT,
    sequence       INTEGER,
    correlation_id TEXT,
    causation_id   TEXT,
    producer       TEXT,
    -- Other writers may use SQLite before 3.42, which has no `unixepoch('subsec')`.
    occurred_at    INTEGER NOT NULL DEFAULT (CAST(round((julianday('now') - 2440587.5) * 86400000) AS INTEGER)),
    traceparent    TEXT,
    tracestate     TEXT,
    headers        TEXT CHECK (headers IS NULL OR json_valid(headers)),
    business_key   TEXT,
    payload        TEXT    NOT NULL CHECK (json_valid(payload)),
    CHECK ((aggregate_type IS NULL) = (aggregate_id IS NULL))
);
INSERT INTO outbox_message VALUES(1,9,X'01a2d02af68775cc9e35d3841916d62a','Inspected',1,'Fleet','blue',2,'01a2d02a-f687-75cc-9e35-d3841916d62a',NULL,'depot',1798788806290,NULL,NULL,'{"tenant":"blue"}',NULL,'{"job":1}');
INSERT INTO outbox_message VALUES(2,9,X'01a2d02af688719d92d576096486cc70','Billed',1,'Fleet','blue',3,'01a2d02a-f687-75cc-9e35-d3841916d62a',NULL,'depot',1798788806290,NULL,NULL,'{"tenant":"blue"}',NULL,'{"job":1,"email":"pd1.c708fd15de27c25855f83bae5c9bcc28.o-zUbE6VS2pjDDOvjIqOQXwRlLHWB-egOnVfuFrjzQpWLeN77c30IHOgEcMeUin1be4RH4CuzKnw4LG39_Oc_F-MD4Gi21HLGIlrn-BUua5aMZDjE3z5O3dm9_i2v9UTy_9uJEaAzGo"}');
INSERT INTO outbox_message VALUES(3,9,X'01a2d02af75176e6a47d8df0cbec32b3','Inspected',1,'Fleet','blue',4,'01a2d02a-f751-76e6-a47d-8df0cbec32b3',NULL,'depot',1798788806489,NULL,NULL,'{"tenant":"blue"}',NULL,'{"job":2}');
INSERT INTO outbox_message VALUES(4,9,X'01a2d02af7527512bfe1f8e5fc92a890','Billed',1,'Fleet','blue',5,'01a2d02a-f751-76e6-a47d-8df0cbec32b3',NULL,'depot',1798788806489,NULL,NULL,'{"tenant":"blue"}',NULL,'{"job":2,"email":"pd1.0ea9e0894ea1df116aa43295d056e69b.mtfDIXU-xx2L4FT6Ce2hkw29Z7AVdC3kDdpFJt9oO05g2m3-26G620pDpaNzqeV7Wr7RCzsSG5y3D47qWGT2hdupfZzG6QO8oHx3f_7S7WaAQYvWQ81Tx8J0YKM_0A5JhaibZFtPRy0"}');
INSERT INTO outbox_message VALUES(5,53,X'01a2d02b14db756a9df2be4f669a0543','Inspected',1,'Fleet','green',2,'01a2d02b-14db-756a-9df2-be4f669a0543',NULL,'depot',1798788814059,NULL,NULL,'{"tenant":"green"}',NULL,'{"job":1}');
INSERT INTO outbox_message VALUES(6,53,X'01a2d02b14db756a9df2be5001e008f0','Billed',1,'Fleet','green',3,'01a2d02b-14db-756a-9df2-be4f669a0543',NULL,'depot',1798788814059,NULL,NULL,'{"tenant":"green"}',NULL,'{"job":1,"email":"pd1.8d83f59aeeb24d79fdfa637fae1eef91.yABxKFlukFRzRcoHGn-p0Qsc5XUYPIiEdLRcZSz9v4P0dayK4Pqr41qpeEIZbgQhV0eXsFuKbaAn13I3ysH0taVFQOQO2ewUxZdbCD7GhilEpCyyi7rUkKr3HSkR4z55s2uoPMzOLL4"}');
INSERT INTO outbox_message VALUES(7,63,X'01a2d02b14b07639959208c093be392d','LeapDay',1,'outbox.schedule','leap-day',1798788814,'01a2d02b-14b0-7639-9592-08c093be392d',NULL,'depot',1798788814000,NULL,NULL,NULL,NULL,'{}');
CREATE TABLE outbox_scheduled (
    id             INTEGER PRIMARY KEY AUTOINCREMENT,
    due_at         INTEGER NOT NULL,
    shard          INTEGER CHECK (shard BETWEEN 0 AND 63),
    message_id     BLOB    NOT NULL DEFAULT (randomblob(16)) CHECK (length(message_id) = 16),
    event_type     TEXT    NOT NULL,
    schema_version INTEGER NOT NULL DEFAULT 1 CHECK (schema_version > 0),
    aggregate_type TEXT,
    aggregate_id   TEXT,
    sequence       INTEGER,
    correlation_id TEXT,
    causation_id   TEXT,
    producer       TEXT,
    -- When the event was raised.
    occurred_at    INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    traceparent    TEXT,
    tracestate     TEXT,
    headers        TEXT CHECK (headers IS NULL OR json_valid(headers)),
    business_key   TEXT,
    payload        TEXT    NOT NULL CHECK (json_valid(payload)),
    CHECK ((aggregate_type IS NULL) = (aggregate_id IS NULL))
);
INSERT INTO outbox_scheduled VALUES(1,3375588814246,27,X'01a2d02b159572d9a7b410e9b546f3f0','Due',1,NULL,NULL,NULL,'01a2d02b-1595-72d9-a7b4-10e9b546f3f0',NULL,'depot',1798788814246,NULL,NULL,'{"tenant":"green"}','@green/far','{"name":"far"}');
INSERT INTO outbox_scheduled VALUES(2,1798788815246,17,X'01a2d02b159572d9a7b410ea3d12bc2c','Due',1,NULL,NULL,NULL,'01a2d02b-1595-72d9-a7b4-10e9b546f3f0',NULL,'depot',1798788814246,NULL,NULL,'{"tenant":"green"}','@green/soon','{"name":"soon"}');
CREATE TABLE outbox_shard (
    shard    INTEGER PRIMARY KEY,
    position INTEGER NOT NULL DEFAULT 0,
    epoch    INTEGER NOT NULL DEFAULT 0,
    owner    BLOB
, anchor_position INTEGER, anchor_id INTEGER NOT NULL DEFAULT 0, anchor_message_id BLOB, lowest_id INTEGER NOT NULL DEFAULT 0, anchored_at INTEGER, parkings INTEGER NOT NULL DEFAULT 0);
INSERT INTO outbox_shard VALUES(0,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(1,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(2,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(3,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(4,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(5,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(6,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(7,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(8,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(9,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812123,0);
INSERT INTO outbox_shard VALUES(10,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(11,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(12,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(13,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(14,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(15,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(16,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(17,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(18,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(19,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(20,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(21,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(22,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(23,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(24,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(25,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(26,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(27,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(28,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(29,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(30,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(31,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(32,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(33,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(34,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(35,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(36,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(37,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(38,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(39,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(40,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(41,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(42,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(43,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(44,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(45,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(46,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(47,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(48,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(49,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(50,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(51,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(52,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(53,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(54,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(55,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(56,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(57,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(58,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(59,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(60,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(61,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(62,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
INSERT INTO outbox_shard VALUES(63,4,2,NULL,4,4,X'01a2d02af7527512bfe1f8e5fc92a890',1,1798788812679,0);
CREATE TABLE outbox_journal (
    id            INTEGER PRIMARY KEY AUTOINCREMENT,
    instance      BLOB    NOT NULL,
    from_position INTEGER NOT NULL,
    to_position   INTEGER NOT NULL,
    messages      INTEGER NOT NULL,
    published_at  INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
INSERT INTO outbox_journal VALUES(1,X'01a2d02af9ef7579b71ddc1aa461436e',1,4,4,1798788808279);
CREATE TABLE inbox_message (
    consumer        TEXT    NOT NULL,
    idempotency_key TEXT    NOT NULL,
    message_id      BLOB    NOT NULL,
    event_type      TEXT    NOT NULL,
    processed_at    INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    PRIMARY KEY (consumer, idempotency_key)
) WITHOUT ROWID;
INSERT INTO inbox_message VALUES('inspect','@blue/1',X'01a2d02af68775cc9e35d3841916d62a','Inspected',1798788809491);
INSERT INTO inbox_message VALUES('inspect','@blue/2',X'01a2d02af75176e6a47d8df0cbec32b3','Inspected',1798788810476);
INSERT INTO inbox_message VALUES('mail','@blue/1',X'01a2d02af688719d92d576096486cc70','Billed',1798788810011);
INSERT INTO inbox_message VALUES('payment','payment/%40blue%2F1:01a2d02a-f688-719d-92d5-76096486cc70',X'01a2d02af688719d92d576096486cc70','Billed',1798788810275);
INSERT INTO inbox_message VALUES('payment','payment/%40blue%2F2:01a2d02a-f752-7512-bfe1-f8e5fc92a890',X'01a2d02af7527512bfe1f8e5fc92a890','Billed',1798788811271);
CREATE TABLE inbox_call (
    id              INTEGER PRIMARY KEY AUTOINCREMENT,
    name            TEXT    NOT NULL,
    -- The first message that needed the call, with its consumer and its key in the inbox.
    consumer        TEXT    NOT NULL,
    idempotency_key TEXT    NOT NULL,
    message_id      BLOB    NOT NULL,
    event_type      TEXT    NOT NULL,
    -- The idempotency key for the provider.
    call_key        BLOB    NOT NULL,
    state           TEXT    NOT NULL DEFAULT 'not_sent'
        CHECK (state IN ('not_sent', 'running', 'unknown', 'answered', 'settled')),
    -- The fencing token. It increases with each claim.
    attempts        INTEGER NOT NULL DEFAULT 0,
    first_sent_at   INTEGER CHECK ((first_sent_at IS NULL) = (state = 'not_sent')),
    -- No request starts before this time.
    lease_until     INTEGER,
    answer          TEXT    CHECK ((answer IS NOT NULL) = (state IN ('answered', 'settled'))),
    last_cause      TEXT,
    changed_at      INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    UNIQUE (name, event_type, idempotency_key),
    UNIQUE (message_id, name)
);
CREATE TABLE inbox_saga (
    -- `saga` and `id` as one text. The idempotency keys of the saga's messages begin with it and a colon.
    key           TEXT    PRIMARY KEY,
    -- The name of the saga and of its consumer.
    saga          TEXT    NOT NULL,
    id            TEXT    NOT NULL,
    -- not_started, running, completed or compensated.
    status        TEXT    NOT NULL DEFAULT 'not_started',
    -- The user's struct as JSON, and its version.
    state         TEXT    NOT NULL DEFAULT 'null',
    state_version INTEGER NOT NULL DEFAULT 0,
    -- Timeouts, compensations and the sequence of the last event, as JSON.
    progress      TEXT    NOT NULL DEFAULT '{}',
    -- The names of these timeouts, separated by spaces, and when the next one is due.
    timeouts      TEXT    NOT NULL DEFAULT '',
    due_at        INTEGER,
    -- Before the start: when the first message arrived.
    started_at    INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    ended_at      INTEGER,
    overdue_at    INTEGER,
    -- It increases with each change.
    version       INTEGER NOT NULL DEFAULT 0
);
INSERT INTO inbox_saga VALUES('payment/%40blue%2F1','payment','@blue/1','running','{"email":"pd1.c708fd15de27c25855f83bae5c9bcc28.o-zUbE6VS2pjDDOvjIqOQXwRlLHWB-egOnVfuFrjzQpWLeN77c30IHOgEcMeUin1be4RH4CuzKnw4LG39_Oc_F-MD4Gi21HLGIlrn-BUua5aMZDjE3z5O3dm9_i2v9UTy_9uJEaAzGo"}',1,'{"id":"1","run":"01a2d02a-f688-719d-92d5-76096486cc70","correlation_id":"01a2d02a-f687-75cc-9e35-d3841916d62a","headers":[["tenant","blue"]],"sequence":0,"timeouts":[{"name":"not_paid","after":315360000000,"message":null}],"undos":[],"is_compensated":false,"has_parked":false}','not_paid',2114148810321,1798788810321,NULL,NULL,1);
INSERT INTO inbox_saga VALUES('payment/%40blue%2F2','payment','@blue/2','running','{"email":"pd1.0ea9e0894ea1df116aa43295d056e69b.mtfDIXU-xx2L4FT6Ce2hkw29Z7AVdC3kDdpFJt9oO05g2m3-26G620pDpaNzqeV7Wr7RCzsSG5y3D47qWGT2hdupfZzG6QO8oHx3f_7S7WaAQYvWQ81Tx8J0YKM_0A5JhaibZFtPRy0"}',1,'{"id":"2","run":"01a2d02a-f752-7512-bfe1-f8e5fc92a890","correlation_id":"01a2d02a-f751-76e6-a47d-8df0cbec32b3","headers":[["tenant","blue"]],"sequence":0,"timeouts":[{"name":"not_paid","after":315360000000,"message":null}],"undos":[],"is_compensated":false,"has_parked":false}','not_paid',2114148811316,1798788811316,NULL,NULL,1);
CREATE TABLE inbox_retention (
    only_row      INTEGER PRIMARY KEY CHECK (only_row = 1),
    removed_until INTEGER NOT NULL
);
CREATE TABLE inbox_group (
    only_row       INTEGER PRIMARY KEY CHECK (only_row = 1),
    consumer_group TEXT    NOT NULL,
    registered_at  INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    -- The number of the list of consumers. It grows with each change of `inbox_consumer`.
    consumer_list  INTEGER NOT NULL DEFAULT 1
);
INSERT INTO inbox_group VALUES(1,'depot',1798788807009,2);
CREATE TABLE inbox_consumer (
    id             INTEGER PRIMARY KEY AUTOINCREMENT,
    consumer       TEXT    NOT NULL,
    event_type     TEXT    NOT NULL,
    oldest_version INTEGER NOT NULL,
    newest_version INTEGER NOT NULL,
    registered_at  INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    -- When an instance last had the handler. It is up to an hour too old.
    seen_at        INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    -- Since when the handler gets no messages, because no instance had it for 7 days or an operator has ended it.
    ended_at       INTEGER,
    UNIQUE (consumer, event_type, oldest_version, newest_version)
);
INSERT INTO inbox_consumer VALUES(1,'payment','@timeout',1,1,1798788807010,1798788813263,NULL);
INSERT INTO inbox_consumer VALUES(2,'mail','Billed',1,1,1798788807010,1798788813263,NULL);
INSERT INTO inbox_consumer VALUES(3,'payment','Billed',1,1,1798788807010,1798788813263,NULL);
INSERT INTO inbox_consumer VALUES(4,'due','Due',1,1,1798788807010,1798788813263,NULL);
INSERT INTO inbox_consumer VALUES(5,'dun','Dunned',1,1,1798788807010,1798788813263,NULL);
INSERT INTO inbox_consumer VALUES(6,'inspect','Inspected',1,1,1798788807010,1798788813263,NULL);
INSERT INTO inbox_consumer VALUES(7,'leap','LeapDay',1,1,1798788807010,1798788813263,NULL);
INSERT INTO inbox_consumer VALUES(8,'history','@history',0,0,1798788813226,1798788813226,1798788813226);
INSERT INTO inbox_consumer VALUES(15,'history','Inspected',1,1,1798788813263,1798788813263,NULL);
CREATE TABLE inbox_partition (
    partition INTEGER PRIMARY KEY CHECK (partition >= 0),
    owner     BLOB
);
INSERT INTO inbox_partition VALUES(0,NULL);
INSERT INTO inbox_partition VALUES(1,NULL);
INSERT INTO inbox_partition VALUES(2,NULL);
INSERT INTO inbox_partition VALUES(3,NULL);
INSERT INTO inbox_partition VALUES(4,NULL);
INSERT INTO inbox_partition VALUES(5,NULL);
INSERT INTO inbox_partition VALUES(6,NULL);
INSERT INTO inbox_partition VALUES(7,NULL);
INSERT INTO inbox_partition VALUES(8,NULL);
INSERT INTO inbox_partition VALUES(9,NULL);
INSERT INTO inbox_partition VALUES(10,NULL);
INSERT INTO inbox_partition VALUES(11,NULL);
INSERT INTO inbox_partition VALUES(12,NULL);
INSERT INTO inbox_partition VALUES(13,NULL);
INSERT INTO inbox_partition VALUES(14,NULL);
INSERT INTO inbox_partition VALUES(15,NULL);
CREATE TABLE outbox_parked_lane (
    consumer        TEXT    NOT NULL,
    lane            TEXT    NOT NULL,
    shard           INTEGER CHECK ((shard IS NOT NULL) = (consumer = '@relay')),
    waits_for       TEXT    NOT NULL CHECK (waits_for IN ('retry', 'operator', 'program', 'other_release')),
    next_attempt_at INTEGER CHECK ((next_attempt_at IS NOT NULL) = (waits_for = 'retry')),
    attempts        INTEGER NOT NULL DEFAULT 0,
    failing_since   INTEGER,
    -- The event type and version of the first message, and the release that could not decode it, which is empty for
    -- 'program'. They are valid only for 'program' and 'other_release'.
    event_type      TEXT,
    schema_version  INTEGER,
    failed_release  TEXT,
    -- The message that failed, and the fingerprint of its last error. They are valid only while `attempts` is above 0.
    failed_id       INTEGER,
    cause_id        INTEGER,
    PRIMARY KEY (consumer, lane)
) WITHOUT ROWID;
INSERT INTO outbox_parked_lane VALUES('mail','Fleetblue',NULL,'operator',NULL,1,1798788810988,'Billed',1,NULL,1,28198432853316);
CREATE TABLE outbox_parked_message (
    id              INTEGER PRIMARY KEY AUTOINCREMENT,
    consumer        TEXT    NOT NULL,
    lane            TEXT,
    -- The id in `outbox_message`, for the relay's messages.
    log_id          INTEGER,
    -- The id in `inbox_call`, from the first attempt of the message's external call.
    call_id         INTEGER,
    -- NULL for the relay's messages, and where the handler's key could not be computed.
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
    -- The nanoseconds of `occurred_at`, for messages from a broker.
    occurred_nanos  INTEGER,
    traceparent     TEXT,
    tracestate      TEXT,
    headers         TEXT,
    business_key    TEXT,
    payload         TEXT    NOT NULL,
    FOREIGN KEY (consumer, lane) REFERENCES outbox_parked_lane
);
INSERT INTO outbox_parked_message VALUES(1,'mail','Fleetblue',NULL,NULL,'@blue/2',1798788811008,NULL,X'01a2d02af7527512bfe1f8e5fc92a890','Billed',1,'Fleet','blue',5,'01a2d02a-f751-76e6-a47d-8df0cbec32b3',NULL,'depot',1798788806489,489000000,NULL,NULL,'{"tenant":"blue"}',NULL,'{"job":2,"email":"pd1.0ea9e0894ea1df116aa43295d056e69b.mtfDIXU-xx2L4FT6Ce2hkw29Z7AVdC3kDdpFJt9oO05g2m3-26G620pDpaNzqeV7Wr7RCzsSG5y3D47qWGT2hdupfZzG6QO8oHx3f_7S7WaAQYvWQ81Tx8J0YKM_0A5JhaibZFtPRy0"}');
CREATE TABLE outbox_parked_attempt (
    id        INTEGER PRIMARY KEY AUTOINCREMENT,
    parked_id INTEGER NOT NULL REFERENCES outbox_parked_message ON DELETE CASCADE,
    attempt   INTEGER NOT NULL,
    failed_at INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    cause     TEXT    NOT NULL
);
INSERT INTO outbox_parked_attempt VALUES(1,1,1,1798788811083,'the address is refused');
CREATE TABLE outbox_message_archive (
    id             INTEGER PRIMARY KEY,
    shard          INTEGER,
    message_id     BLOB    NOT NULL,
    event_type     TEXT    NOT NULL,
    schema_version INTEGER NOT NULL,
    aggregate_type TEXT,
    aggregate_id   TEXT,
    sequence       INTEGER,
    correlation_id TEXT,
    causation_id   TEXT,
    producer       TEXT,
    occurred_at    INTEGER NOT NULL,
    traceparent    TEXT,
    tracestate     TEXT,
    headers        TEXT,
    business_key   TEXT,
    payload        TEXT    NOT NULL,
    archived_at    INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
CREATE TABLE outbox_journal_archive (
    id            INTEGER PRIMARY KEY,
    instance      BLOB    NOT NULL,
    from_position INTEGER NOT NULL,
    to_position   INTEGER NOT NULL,
    messages      INTEGER NOT NULL,
    published_at  INTEGER NOT NULL,
    archived_at   INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
CREATE TABLE inbox_message_archive (
    consumer        TEXT    NOT NULL,
    idempotency_key TEXT    NOT NULL,
    message_id      BLOB    NOT NULL,
    event_type      TEXT    NOT NULL,
    processed_at    INTEGER NOT NULL,
    archived_at     INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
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
CREATE TABLE outbox_incident (
    kind        TEXT    PRIMARY KEY,
    detected_at INTEGER,
    detail      TEXT    NOT NULL DEFAULT '',
    position    INTEGER NOT NULL DEFAULT 0,
    last_seen   TEXT    NOT NULL DEFAULT ''
) WITHOUT ROWID;
CREATE TABLE outbox_operator_note (
    id         INTEGER PRIMARY KEY AUTOINCREMENT,
    run        BLOB    NOT NULL,
    action     TEXT    NOT NULL,
    parked_id  INTEGER CHECK ((parked_id IS NOT NULL) = (action IN ('requeue', 'discard'))),
    -- For a saga, `message_id` is the message that started it, and `event_type` is empty.
    saga_id    TEXT,
    consumer   TEXT    NOT NULL,
    message_id BLOB    NOT NULL,
    event_type TEXT    NOT NULL,
    operator   TEXT    NOT NULL,
    reason     TEXT    NOT NULL,
    noted_at   INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
INSERT INTO outbox_operator_note VALUES(2,X'01a2d02b152b7543a43d81d63c94e2dd','raise_schedule',NULL,NULL,'leap-day',X'00000000000000000000000000000000','','eve','a trial',1798788814126);
CREATE TABLE inbox_attempt (
    consumer    TEXT    NOT NULL,
    message_id  BLOB    NOT NULL,
    has_crashed INTEGER NOT NULL DEFAULT 0,
    runs_alone  INTEGER NOT NULL DEFAULT 0,
    started_at  INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    PRIMARY KEY (consumer, message_id)
) WITHOUT ROWID;
CREATE TABLE outbox_routing (
    source  TEXT NOT NULL PRIMARY KEY,
    routing TEXT NOT NULL
);
CREATE TABLE outbox_request (
    id          BLOB    NOT NULL PRIMARY KEY,
    fingerprint BLOB    NOT NULL,
    operation   TEXT    NOT NULL,
    answer      TEXT    NOT NULL DEFAULT '',
    claimed_at  INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
INSERT INTO outbox_request VALUES(X'6da3f5428b3e5ba440b3f207fc26e543',X'280a71da49085c3e72f1cb8ebef3614b','drivers.hire','{"Err":"no vacancy"}',1798788806172);
CREATE TABLE inbox_sequence (
    consumer      TEXT    NOT NULL,
    stream        TEXT    NOT NULL,
    number        INTEGER,
    aggregate     TEXT,
    occurred_at   INTEGER,
    highest_early INTEGER,
    changed_at    INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    PRIMARY KEY (consumer, stream)
) WITHOUT ROWID;
CREATE TABLE outbox_start (
    only_row INTEGER NOT NULL PRIMARY KEY CHECK (only_row = 1),
    position INTEGER NOT NULL,
    first_id INTEGER
);
INSERT INTO outbox_start VALUES(1,0,1);
CREATE TABLE outbox_subscription (
    consumer_group    TEXT    NOT NULL,
    consumer          TEXT    NOT NULL,
    partition         INTEGER NOT NULL,
    state             TEXT    NOT NULL DEFAULT 'reading',
    position          INTEGER NOT NULL,
    epoch             INTEGER NOT NULL DEFAULT 0,
    inbox             INTEGER,
    active_until      INTEGER,
    anchor_id         INTEGER,
    anchor_message_id BLOB,
    PRIMARY KEY (consumer_group, consumer, partition)
) WITHOUT ROWID;
INSERT INTO outbox_subscription VALUES('depot','',0,'reading',4,1,1798788807009000,1798788812697,4,X'01a2d02af7527512bfe1f8e5fc92a890');
INSERT INTO outbox_subscription VALUES('depot','',1,'reading',4,1,1798788807009000,1798788812697,4,X'01a2d02af7527512bfe1f8e5fc92a890');
INSERT INTO outbox_subscription VALUES('depot','',2,'reading',4,1,1798788807009000,1798788812697,4,X'01a2d02af7527512bfe1f8e5fc92a890');
INSERT INTO outbox_subscription VALUES('depot','',3,'reading',4,1,1798788807009000,1798788812697,4,X'01a2d02af7527512bfe1f8e5fc92a890');
INSERT INTO outbox_subscription VALUES('depot','',4,'reading',4,1,1798788807009000,1798788812697,4,X'01a2d02af7527512bfe1f8e5fc92a890');
INSERT INTO outbox_subscription VALUES('depot','',5,'reading',4,1,1798788807009000,1798788812697,4,X'01a2d02af7527512bfe1f8e5fc92a890');
INSERT INTO outbox_subscription VALUES('depot','',6,'reading',4,1,1798788807009000,1798788812697,4,X'01a2d02af7527512bfe1f8e5fc92a890');
INSERT INTO outbox_subscription VALUES('depot','',7,'reading',4,1,1798788807009000,1798788812697,4,X'01a2d02af7527512bfe1f8e5fc92a890');
INSERT INTO outbox_subscription VALUES('depot','',8,'reading',4,1,1798788807009000,1798788812697,4,X'01a2d02af7527512bfe1f8e5fc92a890');
INSERT INTO outbox_subscription VALUES('depot','',9,'reading',4,1,1798788807009000,1798788812697,4,X'01a2d02af7527512bfe1f8e5fc92a890');
INSERT INTO outbox_subscription VALUES('depot','',10,'reading',4,1,1798788807009000,1798788812697,4,X'01a2d02af7527512bfe1f8e5fc92a890');
INSERT INTO outbox_subscription VALUES('depot','',11,'reading',4,1,1798788807009000,1798788812697,4,X'01a2d02af7527512bfe1f8e5fc92a890');
INSERT INTO outbox_subscription VALUES('depot','',12,'reading',4,1,1798788807009000,1798788812697,4,X'01a2d02af7527512bfe1f8e5fc92a890');
INSERT INTO outbox_subscription VALUES('depot','',13,'reading',4,1,1798788807009000,1798788812697,4,X'01a2d02af7527512bfe1f8e5fc92a890');
INSERT INTO outbox_subscription VALUES('depot','',14,'reading',4,1,1798788807009000,1798788812697,4,X'01a2d02af7527512bfe1f8e5fc92a890');
INSERT INTO outbox_subscription VALUES('depot','',15,'reading',4,1,1798788807009000,1798788812697,4,X'01a2d02af7527512bfe1f8e5fc92a890');
INSERT INTO outbox_subscription VALUES('depot','history',0,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO outbox_subscription VALUES('depot','history',1,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO outbox_subscription VALUES('depot','history',2,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO outbox_subscription VALUES('depot','history',3,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO outbox_subscription VALUES('depot','history',4,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO outbox_subscription VALUES('depot','history',5,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO outbox_subscription VALUES('depot','history',6,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO outbox_subscription VALUES('depot','history',7,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO outbox_subscription VALUES('depot','history',8,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO outbox_subscription VALUES('depot','history',9,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO outbox_subscription VALUES('depot','history',10,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO outbox_subscription VALUES('depot','history',11,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO outbox_subscription VALUES('depot','history',12,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO outbox_subscription VALUES('depot','history',13,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO outbox_subscription VALUES('depot','history',14,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO outbox_subscription VALUES('depot','history',15,'reading',0,0,NULL,NULL,NULL,NULL);
CREATE TABLE outbox_recurring (
    name           TEXT    NOT NULL PRIMARY KEY,
    expression     TEXT    NOT NULL,
    time_zone      TEXT    NOT NULL,
    raises_missed  INTEGER NOT NULL,
    event_type     TEXT    NOT NULL,
    schema_version INTEGER NOT NULL CHECK (schema_version > 0),
    payload        TEXT    NOT NULL CHECK (json_valid(payload)),
    headers        TEXT    CHECK (headers IS NULL OR json_valid(headers)),
    producer       TEXT    NOT NULL,
    next_at        INTEGER NOT NULL CHECK (next_at BETWEEN 0 AND 253370764800000),
    last_at        INTEGER CHECK (last_at BETWEEN 0 AND 253370764800000),
    fingerprint    TEXT,
    declared_until INTEGER CHECK ((declared_until IS NULL) = (fingerprint IS NULL)),
    problem        TEXT
);
INSERT INTO outbox_recurring VALUES('leap-day','30 2 29 2 *','UTC',1,'LeapDay',1,'{}',NULL,'depot',1835404200000,1798788814000,'43d7bcf503195ccc10642a8e226c4875',1798788843468,NULL);
INSERT INTO outbox_recurring VALUES('Due/@green/report','* * * * *','Europe/Berlin',0,'Due',1,'{"name":"report"}','{"tenant":"green"}','depot',1798788840000,NULL,NULL,NULL,NULL);
CREATE TABLE inbox_delay (
    minute     INTEGER NOT NULL,
    consumer   TEXT    NOT NULL,
    instance   BLOB    NOT NULL,
    sampled_at INTEGER NOT NULL,
    at_broker  INTEGER NOT NULL,
    longest    INTEGER NOT NULL,
    PRIMARY KEY (minute, consumer, instance)
) STRICT, WITHOUT ROWID;
INSERT INTO inbox_delay VALUES(29979813,'inspect',X'01a2d02afba876888de4649eaa3e938a',1798788812215,0,3313);
CREATE TABLE IF NOT EXISTS "fleet" (
    "id" TEXT NOT NULL,
    "version" INTEGER NOT NULL,
    PRIMARY KEY ("id")
);
INSERT INTO fleet VALUES('blue',9);
INSERT INTO fleet VALUES('green',4);
CREATE TABLE IF NOT EXISTS "fleet_driver" (
    "fleet_id" TEXT NOT NULL,
    "driver_id" INTEGER NOT NULL,
    PRIMARY KEY ("fleet_id", "driver_id"),
    FOREIGN KEY ("fleet_id") REFERENCES "fleet" ("id")
);
INSERT INTO fleet_driver VALUES('blue',3);
INSERT INTO fleet_driver VALUES('blue',7);
INSERT INTO fleet_driver VALUES('green',3);
INSERT INTO fleet_driver VALUES('green',7);
INSERT INTO fleet_driver VALUES('green',5);
CREATE TABLE IF NOT EXISTS "vehicle" (
    "fleet_id" TEXT NOT NULL,
    "id" INTEGER NOT NULL,
    "plate" TEXT NOT NULL,
    "state" TEXT NOT NULL,
    "dock" INTEGER,
    "driver" INTEGER,
    "lost" TEXT,
    "deleted_at" DATETIME,
    PRIMARY KEY ("id"),
    FOREIGN KEY ("fleet_id") REFERENCES "fleet" ("id")
);
INSERT INTO vehicle VALUES('blue',1,'KÖ-1','reserved',4,7,NULL,NULL);
INSERT INTO vehicle VALUES('blue',2,'KÖ-2','retired',NULL,NULL,NULL,NULL);
INSERT INTO vehicle VALUES('blue',3,'KÖ-3','retired',NULL,NULL,NULL,'2027-01-01T07:33:34.316Z');
INSERT INTO vehicle VALUES('green',4,'KÖ-4','parked',3,NULL,NULL,NULL);
INSERT INTO vehicle VALUES('green',5,'KÖ-5','lost',NULL,NULL,'at sea 🌊',NULL);
CREATE TABLE IF NOT EXISTS "inspection" (
    "vehicle_id" INTEGER NOT NULL,
    "line" INTEGER NOT NULL,
    "job" INTEGER NOT NULL,
    "row_id" INTEGER NOT NULL,
    PRIMARY KEY ("row_id"),
    FOREIGN KEY ("vehicle_id") REFERENCES "vehicle" ("id")
);
INSERT INTO inspection VALUES(1,0,9,1);
INSERT INTO inspection VALUES(2,0,8,2);
INSERT INTO inspection VALUES(2,1,6,3);
INSERT INTO inspection VALUES(3,0,5,4);
INSERT INTO inspection VALUES(1,1,1,5);
INSERT INTO inspection VALUES(1,2,2,6);
CREATE TABLE IF NOT EXISTS "effect" (
    "fleet_id" TEXT NOT NULL,
    "what" TEXT NOT NULL,
    "row_id" INTEGER NOT NULL,
    PRIMARY KEY ("row_id"),
    FOREIGN KEY ("fleet_id") REFERENCES "fleet" ("id")
);
INSERT INTO effect VALUES('blue','mail ada@example.com',1);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('outbox_operator_note',2);
INSERT INTO sqlite_sequence VALUES('outbox_message',7);
INSERT INTO sqlite_sequence VALUES('inbox_consumer',16);
INSERT INTO sqlite_sequence VALUES('outbox_journal',1);
INSERT INTO sqlite_sequence VALUES('outbox_parked_message',1);
INSERT INTO sqlite_sequence VALUES('outbox_parked_attempt',1);
INSERT INTO sqlite_sequence VALUES('outbox_scheduled',2);
CREATE UNIQUE INDEX outbox_message_business_key
    ON outbox_message (event_type, business_key)
    WHERE business_key IS NOT NULL;
CREATE INDEX outbox_message_correlation ON outbox_message (correlation_id)
    WHERE correlation_id IS NOT NULL;
CREATE INDEX outbox_scheduled_due ON outbox_scheduled (due_at, id);
CREATE INDEX outbox_scheduled_correlation ON outbox_scheduled (correlation_id)
    WHERE correlation_id IS NOT NULL;
CREATE UNIQUE INDEX outbox_scheduled_business_key
    ON outbox_scheduled (event_type, business_key)
    WHERE business_key IS NOT NULL;
CREATE INDEX inbox_message_processed_at ON inbox_message (processed_at);
CREATE INDEX inbox_message_id ON inbox_message (message_id);
CREATE INDEX inbox_call_unsettled ON inbox_call (id) WHERE state IN ('running', 'unknown');
CREATE INDEX inbox_call_finished ON inbox_call (changed_at) WHERE state NOT IN ('running', 'unknown');
CREATE INDEX inbox_saga_due ON inbox_saga (saga, due_at) WHERE due_at IS NOT NULL;
CREATE INDEX inbox_saga_running ON inbox_saga (saga, overdue_at) WHERE status = 'running';
CREATE INDEX inbox_saga_status ON inbox_saga (status, key);
CREATE INDEX inbox_saga_ended ON inbox_saga (coalesce(ended_at, started_at)) WHERE status <> 'running';
CREATE TRIGGER outbox_lease_ended AFTER DELETE ON outbox_lease
BEGIN
    UPDATE outbox_shard SET owner = NULL WHERE owner = OLD.owner;
    UPDATE inbox_partition SET owner = NULL WHERE owner = OLD.owner;
END;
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
CREATE INDEX outbox_message_occurred ON outbox_message (occurred_at);
CREATE INDEX outbox_operator_note_message ON outbox_operator_note (message_id);
CREATE INDEX outbox_operator_note_run ON outbox_operator_note (run);
CREATE INDEX outbox_request_claimed_at ON outbox_request (claimed_at);
CREATE INDEX outbox_recurring_due ON outbox_recurring (next_at) WHERE problem IS NULL;
CREATE INDEX outbox_recurring_invalid ON outbox_recurring (name) WHERE problem IS NOT NULL;
CREATE INDEX "vehicle_fleet_id_index" ON "vehicle" ("fleet_id");
CREATE INDEX "inspection_vehicle_id_index" ON "inspection" ("vehicle_id");
CREATE INDEX "effect_fleet_id_index" ON "effect" ("fleet_id");
COMMIT;
