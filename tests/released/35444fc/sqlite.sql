-- A SQLite database that a program on main 35444fc (migrations 1 to 7) filled, then stopped cleanly. Service "bank".
-- Restore: sqlite3 copy.db < this file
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
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE accounts (id text PRIMARY KEY, events bigint NOT NULL, version bigint NOT NULL);
INSERT INTO accounts VALUES('relay-failing',2,2);
INSERT INTO accounts VALUES('handled',3,3);
INSERT INTO accounts VALUES('relay-dead',2,2);
INSERT INTO accounts VALUES('relay-discarded',1,1);
INSERT INTO accounts VALUES('relay-passed',2,2);
INSERT INTO accounts VALUES('inbox-dead',2,2);
INSERT INTO accounts VALUES('inbox-failing',2,2);
INSERT INTO accounts VALUES('inbox-discarded',1,1);
INSERT INTO accounts VALUES('inbox-requeued',1,1);
INSERT INTO accounts VALUES('inbox-passed',2,2);
INSERT INTO accounts VALUES('unpublished',2,2);
CREATE TABLE ledgers (id text PRIMARY KEY, numbers text NOT NULL, version bigint NOT NULL);
INSERT INTO ledgers VALUES('handled','1 2 3',3);
INSERT INTO ledgers VALUES('relay-passed','2',1);
INSERT INTO ledgers VALUES('inbox-passed','2',1);
CREATE TABLE outbox_migration (
    version    INTEGER PRIMARY KEY,
    name       TEXT    NOT NULL,
    applied_at INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
INSERT INTO outbox_migration VALUES(1,'outbox',1798224128457);
INSERT INTO outbox_migration VALUES(2,'parking',1798224128459);
INSERT INTO outbox_migration VALUES(3,'inbox_parking',1798224128466);
INSERT INTO outbox_migration VALUES(4,'scheduled',1798224128472);
INSERT INTO outbox_migration VALUES(5,'retention',1798224128473);
INSERT INTO outbox_migration VALUES(6,'dead_letters',1798224128478);
INSERT INTO outbox_migration VALUES(7,'partitions',1798224128481);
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
    occurred_at    INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    traceparent    TEXT,
    tracestate     TEXT,
    headers        TEXT CHECK (headers IS NULL OR json_valid(headers)),
    business_key   TEXT,
    payload        TEXT NOT NULL CHECK (json_valid(payload)),
    CHECK ((aggregate_type IS NULL) = (aggregate_id IS NULL))
);
INSERT INTO outbox_message VALUES(1,39,X'01a2ae82aa0176d681959e6b073cb3d0','Deposited',1,'Account','relay-failing',1,'process-relay-failing',NULL,'bank',1798224128520,NULL,NULL,'{"tenant":"blue"}','relay-failing:1','{"account":"relay-failing","number":1}');
INSERT INTO outbox_message VALUES(2,39,X'01a2ae82aa1675abb1473db4d71fa14e','Deposited',1,'Account','relay-failing',2,'process-relay-failing',NULL,'bank',1798224128555,NULL,NULL,'{"tenant":"blue"}','relay-failing:2','{"account":"relay-failing","number":2}');
INSERT INTO outbox_message VALUES(3,3,X'01a2ae82aced744fb1fbd0b3fb385bf5','Deposited',1,'Account','handled',1,'process-handled',NULL,'bank',1798224129267,NULL,NULL,'{"tenant":"blue"}','handled:1','{"account":"handled","number":1}');
INSERT INTO outbox_message VALUES(4,3,X'01a2ae82acf7726292a2ac9531ca499d','Deposited',1,'Account','handled',2,'process-handled',NULL,'bank',1798224129285,NULL,NULL,'{"tenant":"blue"}','handled:2','{"account":"handled","number":2}');
INSERT INTO outbox_message VALUES(5,3,X'01a2ae82ad0f7410a02e679fc6181f8a','Deposited',1,'Account','handled',3,'process-handled',NULL,'bank',1798224129326,NULL,NULL,'{"tenant":"blue"}','handled:3','{"account":"handled","number":3}');
INSERT INTO outbox_message VALUES(6,57,X'01a2ae82ad36705a89cf457b7fcd9105','Deposited',1,'Account','relay-dead',1,'process-relay-dead',NULL,'bank',1798224129343,NULL,NULL,'{"tenant":"blue"}','relay-dead:1','{"account":"relay-dead","number":1}');
INSERT INTO outbox_message VALUES(7,57,X'01a2ae82ad4871c0b0f519b9ed512298','Deposited',1,'Account','relay-dead',2,'process-relay-dead',NULL,'bank',1798224129374,NULL,NULL,'{"tenant":"blue"}','relay-dead:2','{"account":"relay-dead","number":2}');
INSERT INTO outbox_message VALUES(8,33,X'01a2ae82ad6374c0881d59df6c164900','Deposited',1,'Account','relay-discarded',1,'process-relay-discarded',NULL,'bank',1798224129399,NULL,NULL,'{"tenant":"blue"}','relay-discarded:1','{"account":"relay-discarded","number":1}');
INSERT INTO outbox_message VALUES(9,62,X'01a2ae82ad7f71819e1b55cfd16035f2','Rated',1,'Account','relay-passed',1,'process-relay-passed',NULL,'bank',1798224129421,NULL,NULL,'{"tenant":"blue"}',NULL,'{"account":"relay-passed","number":1}');
INSERT INTO outbox_message VALUES(10,62,X'01a2ae82ad9871359cc51379fa07771c','Rated',1,'Account','relay-passed',2,'process-relay-passed',NULL,'bank',1798224129453,NULL,NULL,'{"tenant":"blue"}',NULL,'{"account":"relay-passed","number":2}');
INSERT INTO outbox_message VALUES(11,51,X'01a2ae82adb7771889a2716b190e7d8a','Deposited',1,'Account','inbox-dead',1,'process-inbox-dead',NULL,'bank',1798224129476,NULL,NULL,'{"tenant":"blue"}','inbox-dead:1','{"account":"inbox-dead","number":1}');
INSERT INTO outbox_message VALUES(12,51,X'01a2ae82add3717291f74ca341ede836','Deposited',1,'Account','inbox-dead',2,'process-inbox-dead',NULL,'bank',1798224129527,NULL,NULL,'{"tenant":"blue"}','inbox-dead:2','{"account":"inbox-dead","number":2}');
INSERT INTO outbox_message VALUES(13,7,X'01a2ae82affa710ba0f106fa42433e3f','Deposited',1,'Account','inbox-failing',1,'process-inbox-failing',NULL,'bank',1798224130122,NULL,NULL,'{"tenant":"blue"}','inbox-failing:1','{"account":"inbox-failing","number":1}');
INSERT INTO outbox_message VALUES(14,7,X'01a2ae82b05574f6930f057ebdee92f0','Deposited',1,'Account','inbox-failing',2,'process-inbox-failing',NULL,'bank',1798224130168,NULL,NULL,'{"tenant":"blue"}','inbox-failing:2','{"account":"inbox-failing","number":2}');
INSERT INTO outbox_message VALUES(15,14,X'01a2ae82b08270df9185d8cbee9fef2f','Deposited',1,'Account','inbox-discarded',1,'process-inbox-discarded',NULL,'bank',1798224130199,NULL,NULL,'{"tenant":"blue"}','inbox-discarded:1','{"account":"inbox-discarded","number":1}');
INSERT INTO outbox_message VALUES(16,57,X'01a2ae82b0a47142bf6f3be0732b4697','Deposited',1,'Account','inbox-requeued',1,'process-inbox-requeued',NULL,'bank',1798224130238,NULL,NULL,'{"tenant":"blue"}','inbox-requeued:1','{"account":"inbox-requeued","number":1}');
INSERT INTO outbox_message VALUES(17,4,X'01a2ae82b0c57430820744ccb9568f8e','Rated',1,'Account','inbox-passed',1,'process-inbox-passed',NULL,'bank',1798224130311,NULL,NULL,'{"tenant":"blue"}',NULL,'{"account":"inbox-passed","number":1}');
INSERT INTO outbox_message VALUES(18,4,X'01a2ae82b10f768f9cc583a63f6168e2','Rated',1,'Account','inbox-passed',2,'process-inbox-passed',NULL,'bank',1798224130345,NULL,NULL,'{"tenant":"blue"}',NULL,'{"account":"inbox-passed","number":2}');
INSERT INTO outbox_message VALUES(19,3,X'01a2ae8330bf73b78a7d18284465c389','Deposited',1,'Account','unpublished',1,'process-unpublished',NULL,'bank',1798224163008,NULL,NULL,'{"tenant":"blue"}','unpublished:1','{"account":"unpublished","number":1}');
INSERT INTO outbox_message VALUES(20,3,X'01a2ae8330c57145a1fbde752af78b97','Deposited',1,'Account','unpublished',2,'process-unpublished',NULL,'bank',1798224163014,NULL,NULL,'{"tenant":"blue"}','unpublished:2','{"account":"unpublished","number":2}');
CREATE TABLE outbox_shard (
    shard       INTEGER PRIMARY KEY,
    position    INTEGER NOT NULL DEFAULT 0,
    epoch       INTEGER NOT NULL DEFAULT 0,
    owner       BLOB,
    lease_until INTEGER
);
INSERT INTO outbox_shard VALUES(0,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(1,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(2,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(3,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(4,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(5,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(6,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(7,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(8,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(9,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(10,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(11,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(12,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(13,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(14,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(15,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(16,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(17,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(18,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(19,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(20,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(21,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(22,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(23,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(24,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(25,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(26,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(27,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(28,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(29,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(30,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(31,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(32,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(33,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(34,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(35,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(36,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(37,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(38,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(39,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(40,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(41,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(42,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(43,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(44,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(45,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(46,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(47,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(48,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(49,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(50,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(51,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(52,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(53,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(54,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(55,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(56,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(57,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(58,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(59,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(60,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(61,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(62,18,1,NULL,NULL);
INSERT INTO outbox_shard VALUES(63,18,1,NULL,NULL);
CREATE TABLE outbox_relay (
    instance    BLOB PRIMARY KEY,
    started_at  INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    lease_until INTEGER NOT NULL
) WITHOUT ROWID;
CREATE TABLE outbox_journal (
    id            INTEGER PRIMARY KEY AUTOINCREMENT,
    instance      BLOB    NOT NULL,
    from_position INTEGER NOT NULL,
    to_position   INTEGER NOT NULL,
    messages      INTEGER NOT NULL,
    published_at  INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
INSERT INTO outbox_journal VALUES(1,X'01a2ae82a9f575ea97088d326936b3e4',3,3,1,1798224129296);
INSERT INTO outbox_journal VALUES(2,X'01a2ae82a9f575ea97088d326936b3e4',4,4,1,1798224129367);
INSERT INTO outbox_journal VALUES(3,X'01a2ae82a9f575ea97088d326936b3e4',5,5,1,1798224129432);
INSERT INTO outbox_journal VALUES(4,X'01a2ae82a9f575ea97088d326936b3e4',10,10,1,1798224130048);
INSERT INTO outbox_journal VALUES(5,X'01a2ae82a9f575ea97088d326936b3e4',11,12,2,1798224130188);
INSERT INTO outbox_journal VALUES(6,X'01a2ae82a9f575ea97088d326936b3e4',13,13,1,1798224130251);
INSERT INTO outbox_journal VALUES(7,X'01a2ae82a9f575ea97088d326936b3e4',14,14,1,1798224130349);
INSERT INTO outbox_journal VALUES(8,X'01a2ae82a9f575ea97088d326936b3e4',15,17,3,1798224130411);
INSERT INTO outbox_journal VALUES(9,X'01a2ae82a9f575ea97088d326936b3e4',18,18,1,1798224130489);
CREATE TABLE inbox_message (
    consumer        TEXT    NOT NULL,
    idempotency_key TEXT    NOT NULL,
    message_id      BLOB    NOT NULL,
    event_type      TEXT    NOT NULL,
    processed_at    INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    PRIMARY KEY (consumer, idempotency_key)
) WITHOUT ROWID;
INSERT INTO inbox_message VALUES('ledger.book','handled:1',X'01a2ae82aced744fb1fbd0b3fb385bf5','Deposited',1798224129274);
INSERT INTO inbox_message VALUES('ledger.book','handled:2',X'01a2ae82acf7726292a2ac9531ca499d','Deposited',1798224129331);
INSERT INTO inbox_message VALUES('ledger.book','handled:3',X'01a2ae82ad0f7410a02e679fc6181f8a','Deposited',1798224129356);
INSERT INTO inbox_message VALUES('ledger.rate','01a2ae82-ad98-7135-9cc5-1379fa07771c',X'01a2ae82ad9871359cc51379fa07771c','Rated',1798224129495);
INSERT INTO inbox_message VALUES('ledger.rate','01a2ae82-b10f-768f-9cc5-83a63f6168e2',X'01a2ae82b10f768f9cc583a63f6168e2','Rated',1798224130431);
CREATE TABLE outbox_parked (
    id              INTEGER PRIMARY KEY,
    shard           INTEGER NOT NULL CHECK (shard BETWEEN 0 AND 63),
    lane            TEXT    NOT NULL,
    state           TEXT    NOT NULL CHECK (state IN ('dead', 'failing', 'waiting')),
    attempts        INTEGER NOT NULL DEFAULT 0,
    next_attempt_at INTEGER,
    failing_since   INTEGER,
    parked_at       INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    last_cause      TEXT,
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
    traceparent     TEXT,
    tracestate      TEXT,
    headers         TEXT,
    business_key    TEXT,
    payload         TEXT    NOT NULL,
    CHECK ((state = 'failing') = (next_attempt_at IS NOT NULL))
);
INSERT INTO outbox_parked VALUES(1,39,'Accountrelay-failing','failing',2,1798224141627,1798224129304,1798224129304,'the broker can''t take the message now; it will be offered again: the queue is full',X'01a2ae82aa0176d681959e6b073cb3d0','Deposited',1,'Account','relay-failing',1,'process-relay-failing',NULL,'bank',1798224128520,NULL,NULL,'{"tenant":"blue"}','relay-failing:1','{"account":"relay-failing","number":1}');
INSERT INTO outbox_parked VALUES(2,39,'Accountrelay-failing','waiting',0,NULL,NULL,1798224129306,NULL,X'01a2ae82aa1675abb1473db4d71fa14e','Deposited',1,'Account','relay-failing',2,'process-relay-failing',NULL,'bank',1798224128555,NULL,NULL,'{"tenant":"blue"}','relay-failing:2','{"account":"relay-failing","number":2}');
INSERT INTO outbox_parked VALUES(6,57,'Accountrelay-dead','dead',1,NULL,1798224129382,1798224129382,'the broker refuses the message; change the message or the broker''s limits: the message is too large',X'01a2ae82ad36705a89cf457b7fcd9105','Deposited',1,'Account','relay-dead',1,'process-relay-dead',NULL,'bank',1798224129343,NULL,NULL,'{"tenant":"blue"}','relay-dead:1','{"account":"relay-dead","number":1}');
INSERT INTO outbox_parked VALUES(7,57,'Accountrelay-dead','waiting',0,NULL,NULL,1798224129409,NULL,X'01a2ae82ad4871c0b0f519b9ed512298','Deposited',1,'Account','relay-dead',2,'process-relay-dead',NULL,'bank',1798224129374,NULL,NULL,'{"tenant":"blue"}','relay-dead:2','{"account":"relay-dead","number":2}');
INSERT INTO outbox_parked VALUES(9,62,'9','dead',1,NULL,1798224129466,1798224129466,'the broker refuses the message; change the message or the broker''s limits: the message is too large',X'01a2ae82ad7f71819e1b55cfd16035f2','Rated',1,'Account','relay-passed',1,'process-relay-passed',NULL,'bank',1798224129421,NULL,NULL,'{"tenant":"blue"}',NULL,'{"account":"relay-passed","number":1}');
CREATE TABLE outbox_parked_attempt (
    id        INTEGER PRIMARY KEY AUTOINCREMENT,
    parked_id INTEGER NOT NULL,
    attempt   INTEGER NOT NULL,
    failed_at INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    cause     TEXT    NOT NULL
);
INSERT INTO outbox_parked_attempt VALUES(1,1,1,1798224129303,'the broker can''t take the message now; it will be offered again: the queue is full');
INSERT INTO outbox_parked_attempt VALUES(2,6,1,1798224129381,'the broker refuses the message; change the message or the broker''s limits: the message is too large');
INSERT INTO outbox_parked_attempt VALUES(4,9,1,1798224129464,'the broker refuses the message; change the message or the broker''s limits: the message is too large');
INSERT INTO outbox_parked_attempt VALUES(5,1,2,1798224135426,'the broker can''t take the message now; it will be offered again: the queue is full');
CREATE TABLE inbox_parked (
    id              INTEGER PRIMARY KEY AUTOINCREMENT,
    consumer        TEXT    NOT NULL,
    lane            TEXT    NOT NULL,
    idempotency_key TEXT,
    state           TEXT    NOT NULL CHECK (state IN ('failing', 'waiting', 'dead')),
    holds           INTEGER NOT NULL DEFAULT 1,
    attempts        INTEGER NOT NULL DEFAULT 0,
    next_attempt_at INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    parked_at       INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    failing_since   INTEGER,
    last_cause      TEXT,
    message_id      BLOB    NOT NULL CHECK (length(message_id) = 16),
    event_type      TEXT    NOT NULL,
    schema_version  INTEGER NOT NULL,
    aggregate_type  TEXT,
    aggregate_id    TEXT,
    sequence        INTEGER,
    correlation_id  TEXT    NOT NULL,
    causation_id    TEXT,
    producer        TEXT    NOT NULL,
    occurred_at     INTEGER NOT NULL,
    -- The whole fraction of the second, which the time is too coarse for.
    occurred_nanos  INTEGER NOT NULL,
    traceparent     TEXT,
    tracestate      TEXT,
    headers         TEXT CHECK (headers IS NULL OR json_valid(headers)),
    payload         TEXT    NOT NULL,
    UNIQUE (consumer, message_id)
);
INSERT INTO inbox_parked VALUES(1,'ledger.book','Accountinbox-dead','inbox-dead:1','dead',1,1,1798224130073,1798224130073,1798224130073,'account 17 is closed',X'01a2ae82adb7771889a2716b190e7d8a','Deposited',1,'Account','inbox-dead',1,'process-inbox-dead',NULL,'bank',1798224129476,476000000,NULL,NULL,'{"tenant":"blue"}','{"account":"inbox-dead","number":1}');
INSERT INTO inbox_parked VALUES(2,'ledger.book','Accountinbox-dead','inbox-dead:2','waiting',1,0,1798224130146,1798224130146,NULL,NULL,X'01a2ae82add3717291f74ca341ede836','Deposited',1,'Account','inbox-dead',2,'process-inbox-dead',NULL,'bank',1798224129527,527000000,NULL,NULL,'{"tenant":"blue"}','{"account":"inbox-dead","number":2}');
INSERT INTO inbox_parked VALUES(3,'ledger.book','Accountinbox-failing','inbox-failing:1','failing',1,9,1798224167397,1798224130204,1798224130204,'the ledger is locked',X'01a2ae82affa710ba0f106fa42433e3f','Deposited',1,'Account','inbox-failing',1,'process-inbox-failing',NULL,'bank',1798224130122,122000000,NULL,NULL,'{"tenant":"blue"}','{"account":"inbox-failing","number":1}');
INSERT INTO inbox_parked VALUES(4,'ledger.book','Accountinbox-failing','inbox-failing:2','waiting',1,0,1798224130277,1798224130277,NULL,NULL,X'01a2ae82b05574f6930f057ebdee92f0','Deposited',1,'Account','inbox-failing',2,'process-inbox-failing',NULL,'bank',1798224130168,168000000,NULL,NULL,'{"tenant":"blue"}','{"account":"inbox-failing","number":2}');
INSERT INTO inbox_parked VALUES(6,'ledger.book','Accountinbox-requeued','inbox-requeued:1','failing',1,0,1798224163003,1798224130380,NULL,'account 17 is closed',X'01a2ae82b0a47142bf6f3be0732b4697','Deposited',1,'Account','inbox-requeued',1,'process-inbox-requeued',NULL,'bank',1798224130238,238000000,NULL,NULL,'{"tenant":"blue"}','{"account":"inbox-requeued","number":1}');
INSERT INTO inbox_parked VALUES(7,'ledger.rate','Accountinbox-passed','01a2ae82-b0c5-7430-8207-44ccb9568f8e','dead',0,1,1798224130398,1798224130398,1798224130398,'account 17 is closed',X'01a2ae82b0c57430820744ccb9568f8e','Rated',1,'Account','inbox-passed',1,'process-inbox-passed',NULL,'bank',1798224130311,311000000,NULL,NULL,'{"tenant":"blue"}','{"account":"inbox-passed","number":1}');
CREATE TABLE inbox_parked_attempt (
    id        INTEGER PRIMARY KEY AUTOINCREMENT,
    parked_id INTEGER NOT NULL REFERENCES inbox_parked (id) ON DELETE CASCADE,
    attempt   INTEGER NOT NULL,
    failed_at INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    cause     TEXT    NOT NULL
);
INSERT INTO inbox_parked_attempt VALUES(1,1,1,1798224130074,'account 17 is closed');
INSERT INTO inbox_parked_attempt VALUES(2,3,1,1798224130211,'the ledger is locked');
INSERT INTO inbox_parked_attempt VALUES(4,6,1,1798224130388,'account 17 is closed');
INSERT INTO inbox_parked_attempt VALUES(5,7,1,1798224130400,'account 17 is closed');
INSERT INTO inbox_parked_attempt VALUES(6,3,2,1798224131321,'the ledger is locked');
INSERT INTO inbox_parked_attempt VALUES(7,3,3,1798224133446,'the ledger is locked');
INSERT INTO inbox_parked_attempt VALUES(8,3,4,1798224140411,'the ledger is locked');
INSERT INTO inbox_parked_attempt VALUES(9,3,5,1798224147056,'the ledger is locked');
INSERT INTO inbox_parked_attempt VALUES(10,3,6,1798224149506,'the ledger is locked');
INSERT INTO inbox_parked_attempt VALUES(11,3,7,1798224151352,'the ledger is locked');
INSERT INTO inbox_parked_attempt VALUES(12,3,8,1798224158702,'the ledger is locked');
INSERT INTO inbox_parked_attempt VALUES(13,3,9,1798224161825,'the ledger is locked');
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
    occurred_at    INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    traceparent    TEXT,
    tracestate     TEXT,
    headers        TEXT CHECK (headers IS NULL OR json_valid(headers)),
    business_key   TEXT,
    payload        TEXT NOT NULL CHECK (json_valid(payload)),
    CHECK ((aggregate_type IS NULL) = (aggregate_id IS NULL))
);
INSERT INTO outbox_scheduled VALUES(1,1798224164017,18,X'01a2ae8330c875f1991c00189eee2b54','Reminded',1,NULL,NULL,NULL,'01a2ae83-30c8-75f1-991c-00189eee2b54',NULL,'bank',1798224163017,NULL,NULL,NULL,'soon','{"name":"soon"}');
INSERT INTO outbox_scheduled VALUES(2,7258118400000,29,X'01a2ae8330c875f1991c001985830b84','Reminded',1,NULL,NULL,NULL,'01a2ae83-30c8-75f1-991c-00189eee2b54',NULL,'bank',1798224163017,NULL,NULL,NULL,'in-2200','{"name":"in-2200"}');
CREATE TABLE outbox_cleaner (
    id          INTEGER PRIMARY KEY CHECK (id = 1),
    owner       BLOB,
    lease_until INTEGER
);
INSERT INTO outbox_cleaner VALUES(1,NULL,NULL);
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
CREATE TABLE outbox_discarded (
    id              INTEGER PRIMARY KEY AUTOINCREMENT,
    side            TEXT    NOT NULL CHECK (side IN ('relay', 'inbox')),
    letter_id       INTEGER NOT NULL,
    consumer        TEXT    NOT NULL DEFAULT '',
    shard           INTEGER,
    lane            TEXT    NOT NULL,
    idempotency_key TEXT,
    attempts        INTEGER NOT NULL,
    failing_since   INTEGER,
    parked_at       INTEGER NOT NULL,
    last_cause      TEXT,
    causes          TEXT    NOT NULL,
    discarded_at    INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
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
    UNIQUE (side, letter_id)
);
INSERT INTO outbox_discarded VALUES(1,'relay',8,'',33,'Accountrelay-discarded',NULL,1,1798224129440,1798224129440,'the broker refuses the message; change the message or the broker''s limits: the message is too large','[{"attempt":1,"failed_at":"2026-12-25T18:42:09.439Z","cause":"the broker refuses the message; change the message or the broker''s limits: the message is too large"}]',1798224162956,X'01a2ae82ad6374c0881d59df6c164900','Deposited',1,'Account','relay-discarded',1,'process-relay-discarded',NULL,'bank',1798224129399,NULL,NULL,NULL,'{"tenant":"blue"}','relay-discarded:1','{"account":"relay-discarded","number":1}');
INSERT INTO outbox_discarded VALUES(2,'inbox',5,'ledger.book',NULL,'Accountinbox-discarded','inbox-discarded:1',1,1798224130326,1798224130326,'account 17 is closed','[{"attempt":1,"failed_at":"2026-12-25T18:42:10.327Z","cause":"account 17 is closed"}]',1798224162988,X'01a2ae82b08270df9185d8cbee9fef2f','Deposited',1,'Account','inbox-discarded',1,'process-inbox-discarded',NULL,'bank',1798224130199,199000000,NULL,NULL,'{"tenant":"blue"}',NULL,'{"account":"inbox-discarded","number":1}');
CREATE TABLE outbox_discarded_archive (
    id              INTEGER PRIMARY KEY,
    side            TEXT    NOT NULL,
    letter_id       INTEGER NOT NULL,
    consumer        TEXT    NOT NULL,
    shard           INTEGER,
    lane            TEXT    NOT NULL,
    idempotency_key TEXT,
    attempts        INTEGER NOT NULL,
    failing_since   INTEGER,
    parked_at       INTEGER NOT NULL,
    last_cause      TEXT,
    causes          TEXT    NOT NULL,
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
CREATE TABLE outbox_operator_note (
    id         INTEGER PRIMARY KEY AUTOINCREMENT,
    run        BLOB    NOT NULL,
    act        TEXT    NOT NULL CHECK (act IN ('requeue', 'discard')),
    side       TEXT    NOT NULL CHECK (side IN ('relay', 'inbox')),
    letter_id  INTEGER NOT NULL,
    consumer   TEXT    NOT NULL DEFAULT '',
    message_id BLOB    NOT NULL,
    event_type TEXT    NOT NULL,
    operator   TEXT    NOT NULL,
    reason     TEXT    NOT NULL,
    noted_at   INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
INSERT INTO outbox_operator_note VALUES(1,X'01a2ae833082759a98ba8fe4a73b317f','discard','relay',8,'',X'01a2ae82ad6374c0881d59df6c164900','Deposited','ada','test data',1798224162953);
INSERT INTO outbox_operator_note VALUES(2,X'01a2ae83309c77219f0c79215b8d02fc','discard','inbox',5,'ledger.book',X'01a2ae82b08270df9185d8cbee9fef2f','Deposited','ada','test data',1798224162988);
INSERT INTO outbox_operator_note VALUES(3,X'01a2ae8330b372b0b4d32ce1579305f8','requeue','inbox',6,'ledger.book',X'01a2ae82b0a47142bf6f3be0732b4697','Deposited','ada','the account is open again',1798224163003);
CREATE TABLE outbox_operator_note_archive (
    id          INTEGER PRIMARY KEY,
    run         BLOB    NOT NULL,
    act         TEXT    NOT NULL,
    side        TEXT    NOT NULL,
    letter_id   INTEGER NOT NULL,
    consumer    TEXT    NOT NULL,
    message_id  BLOB    NOT NULL,
    event_type  TEXT    NOT NULL,
    operator    TEXT    NOT NULL,
    reason      TEXT    NOT NULL,
    noted_at    INTEGER NOT NULL,
    archived_at INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
CREATE TABLE inbox_member (
    consumer_group TEXT    NOT NULL,
    instance       BLOB    NOT NULL,
    lease_until    INTEGER NOT NULL,
    PRIMARY KEY (consumer_group, instance)
);
CREATE TABLE inbox_partition (
    consumer_group TEXT    NOT NULL,
    partition      INTEGER NOT NULL CHECK (partition >= 0),
    owner          BLOB,
    lease_until    INTEGER,
    PRIMARY KEY (consumer_group, partition)
);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('outbox_message',20);
INSERT INTO sqlite_sequence VALUES('outbox_journal',9);
INSERT INTO sqlite_sequence VALUES('outbox_parked_attempt',5);
INSERT INTO sqlite_sequence VALUES('inbox_parked',7);
INSERT INTO sqlite_sequence VALUES('inbox_parked_attempt',13);
INSERT INTO sqlite_sequence VALUES('outbox_operator_note',3);
INSERT INTO sqlite_sequence VALUES('outbox_discarded',2);
INSERT INTO sqlite_sequence VALUES('outbox_scheduled',2);
CREATE UNIQUE INDEX outbox_message_business_key
    ON outbox_message (event_type, business_key)
    WHERE business_key IS NOT NULL;
CREATE INDEX outbox_parked_lane ON outbox_parked (shard, lane, state, id);
CREATE INDEX outbox_parked_due ON outbox_parked (next_attempt_at) WHERE state = 'failing';
CREATE INDEX outbox_parked_attempt_of ON outbox_parked_attempt (parked_id, id);
CREATE INDEX inbox_parked_lane ON inbox_parked (consumer, lane, id) WHERE holds;
CREATE INDEX inbox_parked_passed ON inbox_parked (next_attempt_at) WHERE NOT holds AND state <> 'dead';
CREATE INDEX inbox_parked_attempt_parked ON inbox_parked_attempt (parked_id, id);
CREATE INDEX outbox_scheduled_due ON outbox_scheduled (due_at, id);
CREATE UNIQUE INDEX outbox_scheduled_business_key
    ON outbox_scheduled (event_type, business_key)
    WHERE business_key IS NOT NULL;
CREATE INDEX inbox_message_processed_at ON inbox_message (processed_at);
CREATE INDEX outbox_operator_note_message ON outbox_operator_note (message_id);
COMMIT;
