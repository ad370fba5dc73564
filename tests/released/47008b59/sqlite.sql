-- A SQLite database that "v5_program write" filled on main 47008b59. "v5_program read" must pass on a copy of it.
-- Restore: sqlite3 copy.db < this file
-- It holds: 2 shops of two tenants, with an integer enum and two lists in one table; the stored retention, broker and header
-- of the tenants; 16 external calls or messages for them: done (3), not claimed, claimed, not sent, unknown (to be retried,
-- looked up, and settled), refused with its failure event and a message behind it, answered with a failed handler, settled,
-- given a new key, and waiting for a turn of a rate limit (2); 3 unread events, of which one is a tick and one is tracked;
-- 2 scheduled events (due, and in 50 years). STORED in program.rs has the exact list.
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
INSERT INTO outbox_migration VALUES(1,'outbox',1,1798921888196);
INSERT INTO outbox_migration VALUES(8,'upgrade',1,1798921888216);
INSERT INTO outbox_migration VALUES(9,'history',1,1798921888310);
INSERT INTO outbox_migration VALUES(11,'attempts',1,1798921888321);
INSERT INTO outbox_migration VALUES(12,'routing',1,1798921888323);
INSERT INTO outbox_migration VALUES(13,'requests',1,1798921888329);
INSERT INTO outbox_migration VALUES(14,'sequences',1,1798921888333);
INSERT INTO outbox_migration VALUES(15,'subscriptions',1,1798921888355);
INSERT INTO outbox_migration VALUES(16,'recurring',1,1798921888373);
INSERT INTO outbox_migration VALUES(17,'delays',1,1798921888377);
INSERT INTO outbox_migration VALUES(18,'settings',1,1798921888384);
INSERT INTO outbox_migration VALUES(19,'tenancy',1,1798921888384);
INSERT INTO outbox_migration VALUES(21,'rates',1,1798921888391);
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
INSERT INTO outbox_message VALUES(1,55,X'01a2d819a6be75bda999150fe80e6aa1','PayOut',1,'Order','operator',1,'01a2d819-a6be-75bd-a999-150fe80e6aa1',NULL,'shop',1798921889475,NULL,NULL,'{"tenant":"green"}',NULL,'{"order":"operator"}');
INSERT INTO outbox_message VALUES(2,34,X'01a2d819a711743184cdcbb975d88e1d','PayOut',1,'Order','settled',1,'01a2d819-a711-7431-84cd-cbb975d88e1d',NULL,'shop',1798921889558,NULL,NULL,'{"tenant":"green"}',NULL,'{"order":"settled"}');
INSERT INTO outbox_message VALUES(3,11,X'01a2d819a73370e0bdb5573518ab9abd','PayOut',1,'Order','new-key',1,'01a2d819-a733-70e0-bdb5-573518ab9abd',NULL,'shop',1798921889624,NULL,NULL,'{"tenant":"green"}',NULL,'{"order":"new-key"}');
INSERT INTO outbox_message VALUES(4,29,X'01a2d819a7c87566afc5cb0b62389402','Charge',1,'Order','done',1,'01a2d819-a7c8-7566-afc5-cb0b62389402',NULL,'shop',1798921889890,NULL,NULL,'{"tenant":"blue"}',NULL,'{"order":"done"}');
INSERT INTO outbox_message VALUES(5,19,X'01a2d819a86d72479d2d4f6ab39b6b21','Charge',1,'Order','answered',1,'01a2d819-a86d-7247-9d2d-4f6ab39b6b21',NULL,'shop',1798921890119,NULL,NULL,'{"tenant":"blue"}',NULL,'{"order":"answered"}');
INSERT INTO outbox_message VALUES(6,53,X'01a2d819a98970cf8d4d19be737c3bd2','Charge',1,'Order','refused',1,'01a2d819-a989-70cf-8d4d-19be737c3bd2',NULL,'shop',1798921890299,NULL,NULL,'{"tenant":"green"}',NULL,'{"order":"refused"}');
INSERT INTO outbox_message VALUES(7,53,X'01a2d819aa3d7362b4b25df6bf6f480e','Charge',1,'Order','refused',2,'01a2d819-aa3d-7362-b4b2-5df6bf6f480e',NULL,'shop',1798921890458,NULL,NULL,'{"tenant":"green"}',NULL,'{"order":"behind"}');
INSERT INTO outbox_message VALUES(8,44,X'01a2d819b9f0759db3b4b900247f7866','Noted',1,NULL,NULL,NULL,'01a2d819-a989-70cf-8d4d-19be737c3bd2','01a2d819-a989-70cf-8d4d-19be737c3bd2','shop',1798921894438,NULL,NULL,'{"eventchain":"[[\"Charge -> charge (failed)\",1]]","tenant":"green"}','@green/failure%20of%20refused','{"text":"failure of refused"}');
INSERT INTO outbox_message VALUES(9,43,X'01a2d819c22e724f9661998514b6e7f4','Text',1,'Order','text-1',1,'01a2d819-c22e-724f-9661-998514b6e7f4',NULL,'shop',1798921896568,NULL,NULL,'{"tenant":"blue"}',NULL,'{"order":"text-1"}');
INSERT INTO outbox_message VALUES(10,2,X'01a2d819c6eb701c98b0acd76c1c467b','Text',1,'Order','text-2',1,'01a2d819-c6eb-701c-98b0-acd76c1c467b',NULL,'shop',1798921897743,NULL,NULL,'{"tenant":"blue"}',NULL,'{"order":"text-2"}');
INSERT INTO outbox_message VALUES(11,28,X'01a2d81a3ddf74119114ee72053d423b','Text',1,'Order','turn-1',1,'01a2d81a-3ddf-7411-9114-ee72053d423b',NULL,'shop',1798921928186,NULL,NULL,'{"tenant":"blue"}',NULL,'{"order":"turn-1"}');
INSERT INTO outbox_message VALUES(12,53,X'01a2d81a419677ca986b31d275f0a344','Text',1,'Order','turn-2',1,'01a2d81a-4196-77ca-986b-31d275f0a344',NULL,'shop',1798921929272,NULL,NULL,'{"tenant":"blue"}',NULL,'{"order":"turn-2"}');
INSERT INTO outbox_message VALUES(13,14,X'01a2d81a45c176939565ddc388ebf0a4','Debit',1,'Order','asked',1,'01a2d81a-45c1-7693-9565-ddc388ebf0a4',NULL,'shop',1798921930311,NULL,NULL,'{"tenant":"blue"}',NULL,'{"order":"asked"}');
INSERT INTO outbox_message VALUES(14,38,X'01a2d81a465d7772831b5c4c8b1136c5','Charge',1,'Order','not-sent',1,'01a2d81a-465d-7772-831b-5c4c8b1136c5',NULL,'shop',1798921930552,NULL,NULL,'{"tenant":"blue"}',NULL,'{"order":"not-sent"}');
INSERT INTO outbox_message VALUES(15,7,X'01a2d81a521d736eacb98d7861937040','Charge',1,'Order','unknown',1,'01a2d81a-521d-736e-acb9-8d7861937040',NULL,'shop',1798921933364,NULL,NULL,'{"tenant":"blue"}',NULL,'{"order":"unknown"}');
INSERT INTO outbox_message VALUES(16,8,X'01a2d81a5911761b8eb7dc4c2e4cbed7','Charge',1,'Order','claimed',1,'01a2d81a-5911-761b-8eb7-dc4c2e4cbed7',NULL,'shop',1798921935147,NULL,NULL,'{"tenant":"blue"}',NULL,'{"order":"claimed"}');
INSERT INTO outbox_message VALUES(17,1,X'01a2d81a613e744ab1668c3b282eccb6','Charge',1,'Order','waiting',1,'01a2d81a-613e-744a-b166-8c3b282eccb6',NULL,'shop',1798921937232,NULL,NULL,'{"tenant":"green"}',NULL,'{"order":"waiting"}');
INSERT INTO outbox_message VALUES(18,63,X'01a2d81a6c207c8fac8f66c3e78236d2','LeapDay',1,'outbox.schedule','leap-day',1798921940,'01a2d81a-6c20-7c8f-ac8f-66c3e78236d2',NULL,'shop',1798921940000,NULL,NULL,'{"outboxschedule":"Asia/Kolkata 30 2 29 2 *"}',NULL,'{}');
INSERT INTO outbox_message VALUES(19,29,X'01a2d81a6e76739c9a51adfb2f661434','Noted',1,NULL,NULL,NULL,'01a2d81a-6e76-739c-9a51-adfb2f661434',NULL,'shop',1798921940614,NULL,NULL,'{"tenant":"green"}','@green/unread','{"text":"unread"}');
INSERT INTO outbox_message VALUES(20,20,X'01a2d81a6eec7123b3c32e6d15d6e1ee','Noted',1,NULL,NULL,NULL,'01a2d81a-6eec-7123-b3c3-2e6d15d6e1ee',NULL,'shop',1798921940745,NULL,NULL,'{"tenant":"blue"}','@blue/tracked','{"text":"tracked"}');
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
INSERT INTO outbox_scheduled VALUES(1,1798921941649,44,X'01a2d81a6e927415b0454820695cdf75','Noted',1,NULL,NULL,NULL,'01a2d81a-6e92-7415-b045-4820695cdf75',NULL,'shop',1798921940649,NULL,NULL,'{"tenant":"green"}','@green/soon','{"text":"soon"}');
INSERT INTO outbox_scheduled VALUES(2,3375721940652,43,X'01a2d81a6eac759595b7d526de86c65b','Noted',1,NULL,NULL,NULL,'01a2d81a-6eac-7595-95b7-d526de86c65b',NULL,'shop',1798921940681,NULL,NULL,'{"tenant":"green"}','@green/far','{"text":"far"}');
CREATE TABLE outbox_shard (
    shard    INTEGER PRIMARY KEY,
    position INTEGER NOT NULL DEFAULT 0,
    epoch    INTEGER NOT NULL DEFAULT 0,
    owner    BLOB
, anchor_position INTEGER, anchor_id INTEGER NOT NULL DEFAULT 0, anchor_message_id BLOB, lowest_id INTEGER NOT NULL DEFAULT 0, anchored_at INTEGER, parkings INTEGER NOT NULL DEFAULT 0);
INSERT INTO outbox_shard VALUES(0,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(1,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(2,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(3,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(4,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(5,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(6,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(7,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(8,15,1,NULL,15,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(9,15,1,NULL,15,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(10,15,1,NULL,15,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(11,15,1,NULL,15,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(12,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(13,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(14,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(15,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(16,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(17,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(18,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(19,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(20,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(21,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(22,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(23,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(24,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(25,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(26,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(27,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(28,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(29,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(30,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(31,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(32,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(33,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(34,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(35,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(36,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(37,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(38,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(39,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(40,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(41,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(42,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(43,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(44,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(45,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(46,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(47,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(48,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(49,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(50,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(51,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(52,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(53,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(54,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(55,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(56,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(57,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(58,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(59,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(60,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(61,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(62,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
INSERT INTO outbox_shard VALUES(63,16,1,NULL,16,16,X'01a2d81a5911761b8eb7dc4c2e4cbed7',1,1798921938194,0);
CREATE TABLE outbox_journal (
    id            INTEGER PRIMARY KEY AUTOINCREMENT,
    instance      BLOB    NOT NULL,
    from_position INTEGER NOT NULL,
    to_position   INTEGER NOT NULL,
    messages      INTEGER NOT NULL,
    published_at  INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
INSERT INTO outbox_journal VALUES(1,X'01a2d819a6c07535bdb72754490f584a',1,7,7,1798921890696);
INSERT INTO outbox_journal VALUES(2,X'01a2d819a6c07535bdb72754490f584a',8,9,2,1798921897473);
INSERT INTO outbox_journal VALUES(3,X'01a2d819a6c07535bdb72754490f584a',10,10,1,1798921902719);
INSERT INTO outbox_journal VALUES(4,X'01a2d819a6c07535bdb72754490f584a',11,11,1,1798921929360);
INSERT INTO outbox_journal VALUES(5,X'01a2d819a6c07535bdb72754490f584a',12,12,1,1798921930110);
INSERT INTO outbox_journal VALUES(6,X'01a2d819a6c07535bdb72754490f584a',13,15,3,1798921935661);
INSERT INTO outbox_journal VALUES(7,X'01a2d819a6c07535bdb72754490f584a',16,16,1,1798921938191);
CREATE TABLE inbox_message (
    consumer        TEXT    NOT NULL,
    idempotency_key TEXT    NOT NULL,
    message_id      BLOB    NOT NULL,
    event_type      TEXT    NOT NULL,
    processed_at    INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    PRIMARY KEY (consumer, idempotency_key)
) WITHOUT ROWID;
INSERT INTO inbox_message VALUES('charge','@blue/done',X'01a2d819a7c87566afc5cb0b62389402','Charge',1798921896247);
INSERT INTO inbox_message VALUES('note','01a2d819-b9f0-759d-b3b4-b900247f7866',X'01a2d819b9f0759db3b4b900247f7866','Noted',1798921895377);
INSERT INTO inbox_message VALUES('sms.send','@blue/text-1',X'01a2d819c22e724f9661998514b6e7f4','Text',1798921897854);
INSERT INTO inbox_message VALUES('sms.send','@blue/text-2',X'01a2d819c6eb701c98b0acd76c1c467b','Text',1798921927707);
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
INSERT INTO inbox_call VALUES(1,'bank.pay-out','pay-out','@green/new-key',X'01a2d819a73370e0bdb5573518ab9abd','PayOut',X'e763544d02438b528b46755a5c92cec8','not_sent',1,NULL,NULL,NULL,'the result of the request is unknown: no response',1798921940494);
INSERT INTO inbox_call VALUES(2,'bank.charge','charge','@blue/answered',X'01a2d819a86d72479d2d4f6ab39b6b21','Charge',X'f55e0eb72ba380d488d295c1c58b00f2','answered',1,1798921892690,NULL,'"old answer ü"',NULL,1798921893104);
INSERT INTO inbox_call VALUES(3,'bank.pay-out','pay-out','@green/operator',X'01a2d819a6be75bda999150fe80e6aa1','PayOut',X'3705597cc88f848d8926ac63890a986b','unknown',1,1798921892815,1798921894818,NULL,'the result of the request is unknown: no response',1798921893235);
INSERT INTO inbox_call VALUES(4,'bank.pay-out','pay-out','@green/settled',X'01a2d819a711743184cdcbb975d88e1d','PayOut',X'ab4f02fd42f38f35afc5f59e17a2418d','settled',1,1798921892891,NULL,'"by the operator"','the result of the request is unknown: no response',1798921940414);
INSERT INTO inbox_call VALUES(5,'bank.charge','charge','@green/refused',X'01a2d819a98970cf8d4d19be737c3bd2','Charge',X'362e0d80d99d8329a894430e9cbb097b','not_sent',1,NULL,NULL,NULL,'the request was rejected: no such account',1798921894339);
INSERT INTO inbox_call VALUES(6,'bank.charge','charge','@blue/done',X'01a2d819a7c87566afc5cb0b62389402','Charge',X'8395662348b28162a455145ed9c6ae1b','answered',1,1798921895298,NULL,'"old answer ü"',NULL,1798921896067);
INSERT INTO inbox_call VALUES(7,'sms.send','sms.send','@blue/text-1',X'01a2d819c22e724f9661998514b6e7f4','Text',X'758c1b22fad08f9c8971ab4b3bac4c52','answered',1,1798921897203,NULL,'null',NULL,1798921897630);
INSERT INTO inbox_call VALUES(8,'sms.send','sms.send','@blue/text-2',X'01a2d819c6eb701c98b0acd76c1c467b','Text',X'db320e8853f0868cbc6afc7ada1b6666','answered',1,1798921927373,NULL,'null',NULL,1798921927492);
INSERT INTO inbox_call VALUES(9,'sms.send','sms.send','@blue/turn-1',X'01a2d81a3ddf74119114ee72053d423b','Text',X'e4c5e48cd8f189b2aa66fcc29013a3ba','not_sent',0,NULL,NULL,NULL,NULL,1798921929194);
INSERT INTO inbox_call VALUES(10,'sms.send','sms.send','@blue/turn-2',X'01a2d81a419677ca986b31d275f0a344','Text',X'70b26872bcb58d0fb4c35289a50af39b','not_sent',0,NULL,NULL,NULL,NULL,1798921931510);
INSERT INTO inbox_call VALUES(11,'bank.debit','debit','@blue/asked',X'01a2d81a45c176939565ddc388ebf0a4','Debit',X'321f7d25afcc81858f1ebd6f5daab996','unknown',1,1798921932067,1798921934104,NULL,'the result of the request is unknown: no response',1798921932371);
INSERT INTO inbox_call VALUES(12,'bank.charge','charge','@blue/not-sent',X'01a2d81a465d7772831b5c4c8b1136c5','Charge',X'396a5d47c0a1808eb923449468b073e0','not_sent',1,NULL,NULL,NULL,'the request was not sent or not accepted: busy',1798921932773);
INSERT INTO inbox_call VALUES(13,'bank.charge','charge','@blue/unknown',X'01a2d81a521d736eacb98d7861937040','Charge',X'f5120513abbc8f898e2d5224b567f7ae','unknown',1,1798921934244,NULL,NULL,'the result of the request is unknown: no response',1798921934385);
INSERT INTO inbox_call VALUES(14,'bank.charge','charge','@blue/claimed',X'01a2d81a5911761b8eb7dc4c2e4cbed7','Charge',X'6e99198ba2e5865bbed6c7af6a706198','running',1,1798921936171,1798921976171,NULL,NULL,1798921936171);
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
INSERT INTO inbox_group VALUES(1,'shop',1798921889170,1);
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
INSERT INTO inbox_consumer VALUES(1,'charge','Charge',1,1,1798921889179,1798921889179,NULL);
INSERT INTO inbox_consumer VALUES(2,'debit','Debit',1,1,1798921889179,1798921889179,NULL);
INSERT INTO inbox_consumer VALUES(3,'leap','LeapDay',1,1,1798921889179,1798921889179,NULL);
INSERT INTO inbox_consumer VALUES(4,'note','Noted',1,1,1798921889179,1798921889179,NULL);
INSERT INTO inbox_consumer VALUES(5,'pay-out','PayOut',1,1,1798921889179,1798921889179,NULL);
INSERT INTO inbox_consumer VALUES(6,'sms.send','Text',1,1,1798921889179,1798921889179,NULL);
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
INSERT INTO outbox_parked_lane VALUES('charge','Orderanswered',NULL,'operator',NULL,1,1798921894129,'Charge',1,NULL,1,39619031202434);
INSERT INTO outbox_parked_lane VALUES('charge','Orderclaimed',NULL,'retry',1798921976215,0,NULL,'Charge',1,NULL,NULL,NULL);
INSERT INTO outbox_parked_lane VALUES('charge','Ordernot-sent',NULL,'retry',1798921977791,1,1798921932791,'Charge',1,NULL,13,168900450140709);
INSERT INTO outbox_parked_lane VALUES('charge','Orderrefused',NULL,'operator',NULL,1,1798921894357,'Charge',1,NULL,3,161233542322910);
INSERT INTO outbox_parked_lane VALUES('charge','Orderunknown',NULL,'retry',1798921979389,1,1798921934389,'Charge',1,NULL,14,80262868691404);
INSERT INTO outbox_parked_lane VALUES('charge','Orderwaiting',NULL,'retry',1798921937443,0,NULL,'Charge',1,NULL,NULL,NULL);
INSERT INTO outbox_parked_lane VALUES('debit','Orderasked',NULL,'retry',1798921977391,1,1798921932391,'Debit',1,NULL,12,80262868691404);
INSERT INTO outbox_parked_lane VALUES('pay-out','Ordernew-key',NULL,'retry',1798921940479,0,NULL,'PayOut',1,NULL,5,144074385117672);
INSERT INTO outbox_parked_lane VALUES('pay-out','Orderoperator',NULL,'operator',NULL,2,1798921893259,'PayOut',1,NULL,2,144074385117672);
INSERT INTO outbox_parked_lane VALUES('pay-out','Ordersettled',NULL,'retry',1798921940413,0,NULL,'PayOut',1,NULL,4,144074385117672);
INSERT INTO outbox_parked_lane VALUES('sms.send','Orderturn-1',NULL,'retry',1798921957225,0,NULL,'Text',1,NULL,NULL,NULL);
INSERT INTO outbox_parked_lane VALUES('sms.send','Orderturn-2',NULL,'retry',1798921987274,0,NULL,'Text',1,NULL,NULL,NULL);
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
INSERT INTO outbox_parked_message VALUES(1,'charge','Orderanswered',NULL,2,'@blue/answered',1798921890931,NULL,X'01a2d819a86d72479d2d4f6ab39b6b21','Charge',1,'Order','answered',1,'01a2d819-a86d-7247-9d2d-4f6ab39b6b21',NULL,'shop',1798921890119,119000000,NULL,NULL,'{"tenant":"blue"}',NULL,'{"order":"answered"}');
INSERT INTO outbox_parked_message VALUES(2,'pay-out','Orderoperator',NULL,3,'@green/operator',1798921891031,NULL,X'01a2d819a6be75bda999150fe80e6aa1','PayOut',1,'Order','operator',1,'01a2d819-a6be-75bd-a999-150fe80e6aa1',NULL,'shop',1798921889475,475000000,NULL,NULL,'{"tenant":"green"}',NULL,'{"order":"operator"}');
INSERT INTO outbox_parked_message VALUES(3,'charge','Orderrefused',NULL,5,'@green/refused',1798921891088,NULL,X'01a2d819a98970cf8d4d19be737c3bd2','Charge',1,'Order','refused',1,'01a2d819-a989-70cf-8d4d-19be737c3bd2',NULL,'shop',1798921890299,299000000,NULL,NULL,'{"tenant":"green"}',NULL,'{"order":"refused"}');
INSERT INTO outbox_parked_message VALUES(4,'pay-out','Ordersettled',NULL,4,'@green/settled',1798921891182,NULL,X'01a2d819a711743184cdcbb975d88e1d','PayOut',1,'Order','settled',1,'01a2d819-a711-7431-84cd-cbb975d88e1d',NULL,'shop',1798921889558,558000000,NULL,NULL,'{"tenant":"green"}',NULL,'{"order":"settled"}');
INSERT INTO outbox_parked_message VALUES(5,'pay-out','Ordernew-key',NULL,1,'@green/new-key',1798921891212,NULL,X'01a2d819a73370e0bdb5573518ab9abd','PayOut',1,'Order','new-key',1,'01a2d819-a733-70e0-bdb5-573518ab9abd',NULL,'shop',1798921889624,624000000,NULL,NULL,'{"tenant":"green"}',NULL,'{"order":"new-key"}');
INSERT INTO outbox_parked_message VALUES(7,'charge','Orderrefused',NULL,NULL,'@green/behind',1798921891568,NULL,X'01a2d819aa3d7362b4b25df6bf6f480e','Charge',1,'Order','refused',2,'01a2d819-aa3d-7362-b4b2-5df6bf6f480e',NULL,'shop',1798921890458,458000000,NULL,NULL,'{"tenant":"green"}',NULL,'{"order":"behind"}');
INSERT INTO outbox_parked_message VALUES(10,'sms.send','Orderturn-1',NULL,9,'@blue/turn-1',1798921928610,NULL,X'01a2d81a3ddf74119114ee72053d423b','Text',1,'Order','turn-1',1,'01a2d81a-3ddf-7411-9114-ee72053d423b',NULL,'shop',1798921928186,186000000,NULL,NULL,'{"tenant":"blue"}',NULL,'{"order":"turn-1"}');
INSERT INTO outbox_parked_message VALUES(11,'sms.send','Orderturn-2',NULL,10,'@blue/turn-2',1798921929644,NULL,X'01a2d81a419677ca986b31d275f0a344','Text',1,'Order','turn-2',1,'01a2d81a-4196-77ca-986b-31d275f0a344',NULL,'shop',1798921929272,272000000,NULL,NULL,'{"tenant":"blue"}',NULL,'{"order":"turn-2"}');
INSERT INTO outbox_parked_message VALUES(12,'debit','Orderasked',NULL,11,'@blue/asked',1798921930722,NULL,X'01a2d81a45c176939565ddc388ebf0a4','Debit',1,'Order','asked',1,'01a2d81a-45c1-7693-9565-ddc388ebf0a4',NULL,'shop',1798921930311,311000000,NULL,NULL,'{"tenant":"blue"}',NULL,'{"order":"asked"}');
INSERT INTO outbox_parked_message VALUES(13,'charge','Ordernot-sent',NULL,12,'@blue/not-sent',1798921931603,NULL,X'01a2d81a465d7772831b5c4c8b1136c5','Charge',1,'Order','not-sent',1,'01a2d81a-465d-7772-831b-5c4c8b1136c5',NULL,'shop',1798921930552,552000000,NULL,NULL,'{"tenant":"blue"}',NULL,'{"order":"not-sent"}');
INSERT INTO outbox_parked_message VALUES(14,'charge','Orderunknown',NULL,13,'@blue/unknown',1798921933613,NULL,X'01a2d81a521d736eacb98d7861937040','Charge',1,'Order','unknown',1,'01a2d81a-521d-736e-acb9-8d7861937040',NULL,'shop',1798921933364,364000000,NULL,NULL,'{"tenant":"blue"}',NULL,'{"order":"unknown"}');
INSERT INTO outbox_parked_message VALUES(15,'charge','Orderclaimed',NULL,14,'@blue/claimed',1798921935424,NULL,X'01a2d81a5911761b8eb7dc4c2e4cbed7','Charge',1,'Order','claimed',1,'01a2d81a-5911-761b-8eb7-dc4c2e4cbed7',NULL,'shop',1798921935147,147000000,NULL,NULL,'{"tenant":"blue"}',NULL,'{"order":"claimed"}');
INSERT INTO outbox_parked_message VALUES(16,'charge','Orderwaiting',NULL,NULL,'@green/waiting',1798921937447,NULL,X'01a2d81a613e744ab1668c3b282eccb6','Charge',1,'Order','waiting',1,'01a2d81a-613e-744a-b166-8c3b282eccb6',NULL,'shop',1798921937232,232000000,NULL,NULL,'{"tenant":"green"}',NULL,'{"order":"waiting"}');
CREATE TABLE outbox_parked_attempt (
    id        INTEGER PRIMARY KEY AUTOINCREMENT,
    parked_id INTEGER NOT NULL REFERENCES outbox_parked_message ON DELETE CASCADE,
    attempt   INTEGER NOT NULL,
    failed_at INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    cause     TEXT    NOT NULL
);
INSERT INTO outbox_parked_attempt VALUES(1,5,1,1798921893038,'the result of the request is unknown: no response');
INSERT INTO outbox_parked_attempt VALUES(2,2,1,1798921893330,'the result of the request is unknown: no response');
INSERT INTO outbox_parked_attempt VALUES(3,4,1,1798921893456,'the result of the request is unknown: no response');
INSERT INTO outbox_parked_attempt VALUES(4,1,1,1798921894225,'a bug');
INSERT INTO outbox_parked_attempt VALUES(5,3,1,1798921894376,'the request was rejected: no such account');
INSERT INTO outbox_parked_attempt VALUES(6,5,2,1798921894901,'the result of external call 1 (bank.pay-out) is unknown; search for the key 3eadaab9-2f03-8efc-8583-8a7336de0c93 at the provider, and settle the call');
INSERT INTO outbox_parked_attempt VALUES(7,2,2,1798921895113,'the result of external call 3 (bank.pay-out) is unknown; search for the key 3705597c-c88f-848d-8926-ac63890a986b at the provider, and settle the call');
INSERT INTO outbox_parked_attempt VALUES(8,4,2,1798921895606,'the result of external call 4 (bank.pay-out) is unknown; search for the key ab4f02fd-42f3-8f35-afc5-f59e17a2418d at the provider, and settle the call');
INSERT INTO outbox_parked_attempt VALUES(9,12,1,1798921932447,'the result of the request is unknown: no response');
INSERT INTO outbox_parked_attempt VALUES(10,13,1,1798921932839,'the request was not sent or not accepted: busy');
INSERT INTO outbox_parked_attempt VALUES(11,14,1,1798921934437,'the result of the request is unknown: no response');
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
INSERT INTO outbox_operator_note VALUES(2,X'01a2d81a6dc575f79dc925376ad3095f','happened',NULL,NULL,'pay-out',X'01a2d819a711743184cdcbb975d88e1d','PayOut','eve','the bank''s statement',1798921940421);
INSERT INTO outbox_operator_note VALUES(3,X'01a2d81a6e0e758e98958170c6c4f923','did_not_happen',NULL,NULL,'pay-out',X'01a2d819a73370e0bdb5573518ab9abd','PayOut','eve','the bank''s statement',1798921940494);
INSERT INTO outbox_operator_note VALUES(4,X'01a2d81a6e577376a50c4db7f7a4dfec','raise_schedule',NULL,NULL,'leap-day',X'00000000000000000000000000000000','','eve','a trial',1798921940567);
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
INSERT INTO outbox_subscription VALUES('shop','',0,'reading',17,1,1798921889170000,1798921938127,17,X'01a2d81a613e744ab1668c3b282eccb6');
INSERT INTO outbox_subscription VALUES('shop','',1,'reading',17,1,1798921889170000,1798921938127,17,X'01a2d81a613e744ab1668c3b282eccb6');
INSERT INTO outbox_subscription VALUES('shop','',2,'reading',17,1,1798921889170000,1798921938127,17,X'01a2d81a613e744ab1668c3b282eccb6');
INSERT INTO outbox_subscription VALUES('shop','',3,'reading',17,1,1798921889170000,1798921938127,17,X'01a2d81a613e744ab1668c3b282eccb6');
INSERT INTO outbox_subscription VALUES('shop','',4,'reading',17,1,1798921889170000,1798921938127,17,X'01a2d81a613e744ab1668c3b282eccb6');
INSERT INTO outbox_subscription VALUES('shop','',5,'reading',17,1,1798921889170000,1798921938127,17,X'01a2d81a613e744ab1668c3b282eccb6');
INSERT INTO outbox_subscription VALUES('shop','',6,'reading',17,1,1798921889170000,1798921938127,17,X'01a2d81a613e744ab1668c3b282eccb6');
INSERT INTO outbox_subscription VALUES('shop','',7,'reading',17,1,1798921889170000,1798921938127,17,X'01a2d81a613e744ab1668c3b282eccb6');
INSERT INTO outbox_subscription VALUES('shop','',8,'reading',17,1,1798921889170000,1798921938127,17,X'01a2d81a613e744ab1668c3b282eccb6');
INSERT INTO outbox_subscription VALUES('shop','',9,'reading',17,1,1798921889170000,1798921938127,17,X'01a2d81a613e744ab1668c3b282eccb6');
INSERT INTO outbox_subscription VALUES('shop','',10,'reading',17,1,1798921889170000,1798921938127,17,X'01a2d81a613e744ab1668c3b282eccb6');
INSERT INTO outbox_subscription VALUES('shop','',11,'reading',17,1,1798921889170000,1798921938127,17,X'01a2d81a613e744ab1668c3b282eccb6');
INSERT INTO outbox_subscription VALUES('shop','',12,'reading',17,1,1798921889170000,1798921938127,17,X'01a2d81a613e744ab1668c3b282eccb6');
INSERT INTO outbox_subscription VALUES('shop','',13,'reading',17,1,1798921889170000,1798921938127,17,X'01a2d81a613e744ab1668c3b282eccb6');
INSERT INTO outbox_subscription VALUES('shop','',14,'reading',17,1,1798921889170000,1798921938127,17,X'01a2d81a613e744ab1668c3b282eccb6');
INSERT INTO outbox_subscription VALUES('shop','',15,'reading',17,1,1798921889170000,1798921938127,17,X'01a2d81a613e744ab1668c3b282eccb6');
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
INSERT INTO outbox_recurring VALUES('leap-day','30 2 29 2 *','Asia/Kolkata',0,'LeapDay',1,'{}',NULL,'shop',1835384400000,1798921940000,'11695d60548819df873df0f890a13d12',1798921960282,NULL);
CREATE TABLE inbox_delay (
    minute     INTEGER NOT NULL,
    consumer   TEXT    NOT NULL,
    instance   BLOB    NOT NULL,
    sampled_at INTEGER NOT NULL,
    at_broker  INTEGER NOT NULL,
    longest    INTEGER NOT NULL,
    PRIMARY KEY (minute, consumer, instance)
) STRICT, WITHOUT ROWID;
INSERT INTO inbox_delay VALUES(29982032,'charge',X'01a2d819a81872c2910c7a8b3e3d5fa9',1798921936488,0,4577);
INSERT INTO inbox_delay VALUES(29982032,'debit',X'01a2d819a81872c2910c7a8b3e3d5fa9',1798921936488,0,5493);
INSERT INTO inbox_delay VALUES(29982032,'sms.send',X'01a2d819a81872c2910c7a8b3e3d5fa9',1798921936488,0,7745);
CREATE TABLE outbox_retention (
    subject     TEXT    NOT NULL,
    consumer    TEXT    NOT NULL,
    age         INTEGER NOT NULL,
    at_least    INTEGER NOT NULL,
    archives    INTEGER NOT NULL,
    declared_at INTEGER NOT NULL,
    PRIMARY KEY (subject, consumer, age, at_least, archives)
) STRICT, WITHOUT ROWID;
INSERT INTO outbox_retention VALUES('dead_letters','',9223372036854775807,0,0,1798921889369);
INSERT INTO outbox_retention VALUES('inbox','',1576800000000,0,0,1798921889369);
INSERT INTO outbox_retention VALUES('inbox','note',3153600000000,0,0,1798921889369);
INSERT INTO outbox_retention VALUES('journal','',1576800000000,0,0,1798921889369);
INSERT INTO outbox_retention VALUES('outbox','',1576800000000,0,0,1798921889362);
INSERT INTO outbox_retention VALUES('requests','',1576800000000,0,0,1798921889369);
CREATE TABLE outbox_broker (
    only_row INTEGER PRIMARY KEY CHECK (only_row = 1),
    kind     TEXT    NOT NULL
) STRICT;
INSERT INTO outbox_broker VALUES(1,'database');
CREATE TABLE inbox_source (
    service TEXT    PRIMARY KEY,
    last_id INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE outbox_tenancy (
    only_row       INTEGER PRIMARY KEY CHECK (only_row = 1),
    header         TEXT    NOT NULL,
    default_tenant TEXT
) STRICT;
INSERT INTO outbox_tenancy VALUES(1,'tenant',NULL);
CREATE TABLE inbox_rate (
    name TEXT PRIMARY KEY,
    token_at INTEGER NOT NULL
) STRICT;
INSERT INTO inbox_rate VALUES('sms.send',1798921926909000);
CREATE TABLE inbox_rate_turn (
    parked_id INTEGER PRIMARY KEY,
    consumer TEXT NOT NULL,
    attempts INTEGER NOT NULL,
    name TEXT NOT NULL,
    spacing INTEGER NOT NULL,
    turn_at INTEGER NOT NULL,
    UNIQUE (name, spacing, turn_at)
) STRICT;
INSERT INTO inbox_rate_turn VALUES(9,'sms.send',0,'sms.send',30000000,1798921927008000);
INSERT INTO inbox_rate_turn VALUES(10,'sms.send',0,'sms.send',30000000,1798921957159000);
INSERT INTO inbox_rate_turn VALUES(11,'sms.send',0,'sms.send',30000000,1798921987159000);
CREATE TABLE IF NOT EXISTS "shop" (
    "id" TEXT NOT NULL,
    "plan" INTEGER NOT NULL,
    "tracked" TEXT,
    "version" INTEGER NOT NULL,
    PRIMARY KEY ("id")
);
INSERT INTO shop VALUES('blue',1,'{"consumer":"note","events":[{"id":"01a2d81a-6eec-7123-b3c3-2e6d15d6e1ee","key":null}]}',3);
INSERT INTO shop VALUES('green',20,'null',2);
CREATE TABLE IF NOT EXISTS "line" (
    "shop_id" TEXT NOT NULL,
    "kind" VARCHAR(255) NOT NULL,
    "place" INTEGER NOT NULL,
    "what" TEXT NOT NULL,
    "row_id" INTEGER NOT NULL,
    PRIMARY KEY ("row_id")
);
INSERT INTO line VALUES('green','effect',0,'note failure of refused',1);
INSERT INTO line VALUES('blue','effect',0,'done: old answer ü',2);
INSERT INTO line VALUES('blue','request',0,'new-key 3eadaab9-2f03-8efc-8583-8a7336de0c93',3);
INSERT INTO line VALUES('blue','request',1,'answered f55e0eb7-2ba3-80d4-88d2-95c1c58b00f2',4);
INSERT INTO line VALUES('blue','request',2,'operator 3705597c-c88f-848d-8926-ac63890a986b',5);
INSERT INTO line VALUES('blue','request',3,'settled ab4f02fd-42f3-8f35-afc5-f59e17a2418d',6);
INSERT INTO line VALUES('blue','request',4,'refused 362e0d80-d99d-8329-a894-430e9cbb097b',7);
INSERT INTO line VALUES('blue','request',5,'done 83956623-48b2-8162-a455-145ed9c6ae1b',8);
INSERT INTO line VALUES('blue','request',6,'text-1 758c1b22-fad0-8f9c-8971-ab4b3bac4c52',9);
INSERT INTO line VALUES('blue','request',7,'text-2 db320e88-53f0-868c-bc6a-fc7ada1b6666',10);
INSERT INTO line VALUES('blue','request',8,'asked 321f7d25-afcc-8185-8f1e-bd6f5daab996',11);
INSERT INTO line VALUES('blue','request',9,'not-sent 396a5d47-c0a1-808e-b923-449468b073e0',12);
INSERT INTO line VALUES('blue','request',10,'unknown f5120513-abbc-8f89-8e2d-5224b567f7ae',13);
INSERT INTO line VALUES('blue','request',11,'claimed 6e99198b-a2e5-865b-bed6-c7af6a706198',14);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('outbox_operator_note',4);
INSERT INTO sqlite_sequence VALUES('inbox_consumer',6);
INSERT INTO sqlite_sequence VALUES('outbox_message',20);
INSERT INTO sqlite_sequence VALUES('outbox_journal',7);
INSERT INTO sqlite_sequence VALUES('outbox_parked_message',16);
INSERT INTO sqlite_sequence VALUES('inbox_call',14);
INSERT INTO sqlite_sequence VALUES('outbox_parked_attempt',11);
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
CREATE INDEX "line_shop_id_kind_index" ON "line" ("shop_id", "kind");
COMMIT;
