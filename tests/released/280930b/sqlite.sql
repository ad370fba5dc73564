-- A SQLite database that "v2_program write" filled on main 280930b. "v2_program read" must pass on a copy of it.
-- Restore: sqlite3 copy.db < this file
-- It holds: published events and 3 unpublished ones (one of schema version 1); 2 scheduled events (due, and in 2200);
-- 5 messages parked by the relay and 8 by consumers (retrying, waiting, dead, dead in a lane of its own, too early for
-- a saga); 2 discarded; inbox keys; 3 external calls (answered and handled, answered with a dead handler, unknown);
-- 6 sagas (not started, completed, compensated, 3 running with a timeout, of which one is due); 3 notes of operators.
-- STORED in program.rs has the exact list.
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE accounts (
    id text PRIMARY KEY, balance_cents bigint NOT NULL, balance_iso text NOT NULL,
    event_count bigint NOT NULL, version bigint NOT NULL);
INSERT INTO accounts VALUES('relay-dead',200,'EUR',2,2);
INSERT INTO accounts VALUES('relay-discarded',100,'EUR',1,1);
INSERT INTO accounts VALUES('relay-passed',0,'EUR',2,2);
INSERT INTO accounts VALUES('inbox-dead',200,'EUR',2,2);
INSERT INTO accounts VALUES('inbox-discarded',100,'EUR',1,1);
INSERT INTO accounts VALUES('inbox-passed',0,'EUR',2,2);
INSERT INTO accounts VALUES('relay-retrying',200,'EUR',2,2);
INSERT INTO accounts VALUES('inbox-retrying',200,'EUR',2,2);
INSERT INTO accounts VALUES('handled',300,'EUR',3,3);
INSERT INTO accounts VALUES('unpublished',200,'EUR',2,2);
CREATE TABLE ledgers (
    name text PRIMARY KEY, numbers text NOT NULL, version bigint NOT NULL);
INSERT INTO ledgers VALUES('shipped-completed','[500]',1);
INSERT INTO ledgers VALUES('call-handled','[1]',1);
INSERT INTO ledgers VALUES('relay-passed','[2]',1);
INSERT INTO ledgers VALUES('inbox-passed','[2]',1);
INSERT INTO ledgers VALUES('handled','[1,2,3]',3);
CREATE TABLE outbox_migration (
    version         INTEGER PRIMARY KEY,
    name            TEXT    NOT NULL,
    -- The oldest migration that a program must know to work with the tables after this one. A program
    -- that knows fewer refuses to start. NULL: a program must know this migration itself.
    compatible_from INTEGER,
    applied_at      INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
INSERT INTO outbox_migration VALUES(1,'outbox',1,1798224901728);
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
INSERT INTO outbox_message VALUES(1,55,X'01a2ae8e76f371e3ac39ffaf85b81686','OrderPlaced',1,NULL,NULL,NULL,'01a2ae8e-76f3-71e3-ac39-ffaf85b81686','request 7f3a','shop',1798224901879,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"order":"completed","cents":500}');
INSERT INTO outbox_message VALUES(2,2,X'01a2ae8e77297749b72eb8937c0b995e','StockWanted',1,'ordering.fulfilment','completed',1,'01a2ae8e-76f3-71e3-ac39-ffaf85b81686','01a2ae8e-76f3-71e3-ac39-ffaf85b81686','shop',1798224901937,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,NULL,NULL,'{"order":"completed"}');
INSERT INTO outbox_message VALUES(3,27,X'01a2ae8e77e877318964fa621dcd007e','OrderPaid',1,NULL,NULL,NULL,'01a2ae8e-77e8-7731-8964-fa621dcd007e','request 7f3a','shop',1798224902123,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"order":"completed"}');
INSERT INTO outbox_message VALUES(4,51,X'01a2ae8e77ed72d89f869ca4f50ceee5','OrderPaid',1,NULL,NULL,NULL,'01a2ae8e-77ed-72d8-9f86-9ca4f50ceee5','request 7f3a','shop',1798224902130,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"order":"not-started"}');
INSERT INTO outbox_message VALUES(5,2,X'01a2ae8e77fe77eabbd3397e582f506f','ShipmentWanted',1,'ordering.fulfilment','completed',2,'01a2ae8e-77e8-7731-8964-fa621dcd007e','01a2ae8e-77e8-7731-8964-fa621dcd007e','shop',1798224902158,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,NULL,NULL,'{"order":"completed","cents":500}');
INSERT INTO outbox_message VALUES(6,34,X'01a2ae8e77f57025a66755aa57a0069c','OrderPlaced',1,NULL,NULL,NULL,'01a2ae8e-77f5-7025-a667-55aa57a0069c','request 7f3a','shop',1798224902165,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"order":"compensated","cents":500}');
INSERT INTO outbox_message VALUES(7,53,X'01a2ae8e781671bcb48e4d54d37f416a','OrderPlaced',1,NULL,NULL,NULL,'01a2ae8e-7816-71bc-b48e-4d54d37f416a','request 7f3a','shop',1798224902225,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"order":"running","cents":500}');
INSERT INTO outbox_message VALUES(8,47,X'01a2ae8e786176d2b76f76f8f45a1f91','StockWanted',1,'ordering.fulfilment','compensated',1,'01a2ae8e-77f5-7025-a667-55aa57a0069c','01a2ae8e-77f5-7025-a667-55aa57a0069c','shop',1798224902246,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,NULL,NULL,'{"order":"compensated"}');
INSERT INTO outbox_message VALUES(9,43,X'01a2ae8e785977199d0b46a95e8c75ab','OrderPlaced',1,NULL,NULL,NULL,'01a2ae8e-7859-7719-9d0b-46a95e8c75ab','request 7f3a','shop',1798224902280,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"order":"timeout-far","cents":500}');
INSERT INTO outbox_message VALUES(10,45,X'01a2ae8e78c277adad3db5e924aff28a','StockWanted',1,'ordering.fulfilment','running',1,'01a2ae8e-7816-71bc-b48e-4d54d37f416a','01a2ae8e-7816-71bc-b48e-4d54d37f416a','shop',1798224902343,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,NULL,NULL,'{"order":"running"}');
INSERT INTO outbox_message VALUES(11,38,X'01a2ae8e78927055b6561b8140c6e124','ChargeWanted',1,NULL,NULL,NULL,'01a2ae8e-7892-7055-b656-1b8140c6e124','request 7f3a','shop',1798224902347,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"name":"call-handled"}');
INSERT INTO outbox_message VALUES(12,62,X'01a2ae8e78da7172a866cb2d65ba90a2','StockWanted',1,'ordering.fulfilment','timeout-far',1,'01a2ae8e-7859-7719-9d0b-46a95e8c75ab','01a2ae8e-7859-7719-9d0b-46a95e8c75ab','shop',1798224902363,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,NULL,NULL,'{"order":"timeout-far"}');
INSERT INTO outbox_message VALUES(13,19,X'01a2ae8e78cc75c881c86aec70a03469','ChargeWanted',1,NULL,NULL,NULL,'01a2ae8e-78cc-75c8-81c8-6aec70a03469','request 7f3a','shop',1798224902370,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"name":"call-answered"}');
INSERT INTO outbox_message VALUES(14,8,X'01a2ae8e78e77469a0cb67670b143376','ChargeWanted',1,NULL,NULL,NULL,'01a2ae8e-78e7-7469-a0cb-67670b143376','request 7f3a','shop',1798224902403,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"name":"call-unknown"}');
INSERT INTO outbox_message VALUES(15,47,X'01a2ae8e8eca70fb8c7447ab52753012','StockReturnWanted',1,'ordering.fulfilment','compensated',2,'01a2ae8e-77f5-7025-a667-55aa57a0069c','01a2ae8e-8ec9-741c-be6b-598049081a00','shop',1798224907978,NULL,NULL,NULL,NULL,'{"order":"compensated"}');
INSERT INTO outbox_message VALUES(16,57,X'01a2ae8e8ed571379470fff68e49ec99','account.deposited',2,'Account','relay-dead',1,'relay-dead','request 7f3a','shop',1798224907997,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}','relay-dead:1','{"account":"relay-dead","number":1}');
INSERT INTO outbox_message VALUES(17,57,X'01a2ae8e8eea70fc9228d902eed033fe','account.deposited',2,'Account','relay-dead',2,'relay-dead','request 7f3a','shop',1798224908019,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}','relay-dead:2','{"account":"relay-dead","number":2}');
INSERT INTO outbox_message VALUES(18,33,X'01a2ae8e8ef971f5a73a2e738e7b0117','account.deposited',2,'Account','relay-discarded',1,'relay-discarded','request 7f3a','shop',1798224908065,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}','relay-discarded:1','{"account":"relay-discarded","number":1}');
INSERT INTO outbox_message VALUES(19,62,X'01a2ae8e8f2a75a0945cd4ff69534b9c','Rated',1,'Account','relay-passed',1,'relay-passed','request 7f3a','shop',1798224908083,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"account":"relay-passed","number":1}');
INSERT INTO outbox_message VALUES(20,62,X'01a2ae8e8f4076e69d373b5f57de6a9a','Rated',1,'Account','relay-passed',2,'relay-passed','request 7f3a','shop',1798224908146,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"account":"relay-passed","number":2}');
INSERT INTO outbox_message VALUES(21,51,X'01a2ae8e8f83773f95502ac20ae48510','account.deposited',2,'Account','inbox-dead',1,'inbox-dead','request 7f3a','shop',1798224908170,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}','inbox-dead:1','{"account":"inbox-dead","number":1}');
INSERT INTO outbox_message VALUES(22,51,X'01a2ae8e8f9274269055ab9d80387ecd','account.deposited',2,'Account','inbox-dead',2,'inbox-dead','request 7f3a','shop',1798224908200,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}','inbox-dead:2','{"account":"inbox-dead","number":2}');
INSERT INTO outbox_message VALUES(23,14,X'01a2ae8e8fab7216b3274d690f5b2a51','account.deposited',2,'Account','inbox-discarded',1,'inbox-discarded','request 7f3a','shop',1798224908227,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}','inbox-discarded:1','{"account":"inbox-discarded","number":1}');
INSERT INTO outbox_message VALUES(24,4,X'01a2ae8e8fc571b9917a550d7a310007','Rated',1,'Account','inbox-passed',1,'inbox-passed','request 7f3a','shop',1798224908230,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"account":"inbox-passed","number":1}');
INSERT INTO outbox_message VALUES(25,4,X'01a2ae8e8fcb750da36b35ea00402541','Rated',1,'Account','inbox-passed',2,'inbox-passed','request 7f3a','shop',1798224908242,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"account":"inbox-passed","number":2}');
INSERT INTO outbox_message VALUES(26,60,X'01a2ae8e91e07070a6d15b2d30da4a44','account.deposited',2,'Account','relay-retrying',1,'relay-retrying','request 7f3a','shop',1798224908772,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}','relay-retrying:1','{"account":"relay-retrying","number":1}');
INSERT INTO outbox_message VALUES(27,60,X'01a2ae8e91ee7118b95f2a49209c1b7f','account.deposited',2,'Account','relay-retrying',2,'relay-retrying','request 7f3a','shop',1798224908798,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}','relay-retrying:2','{"account":"relay-retrying","number":2}');
INSERT INTO outbox_message VALUES(28,32,X'01a2ae8e92107388b704c5fd211e835c','account.deposited',2,'Account','inbox-retrying',1,'inbox-retrying','request 7f3a','shop',1798224908828,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}','inbox-retrying:1','{"account":"inbox-retrying","number":1}');
INSERT INTO outbox_message VALUES(29,32,X'01a2ae8e922f7729b20f5a4bd714b51b','account.deposited',2,'Account','inbox-retrying',2,'inbox-retrying','request 7f3a','shop',1798224908866,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}','inbox-retrying:2','{"account":"inbox-retrying","number":2}');
INSERT INTO outbox_message VALUES(30,3,X'01a2ae8e94fe72d59d865176b137b793','account.deposited',2,'Account','handled',1,'handled','request 7f3a','shop',1798224909572,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}','handled:1','{"account":"handled","number":1}');
INSERT INTO outbox_message VALUES(31,3,X'01a2ae8e950c77d49564da3a7432a11d','account.deposited',2,'Account','handled',2,'handled','request 7f3a','shop',1798224909590,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}','handled:2','{"account":"handled","number":2}');
INSERT INTO outbox_message VALUES(32,3,X'01a2ae8e9522769f9f245a326ecf3304','account.deposited',2,'Account','handled',3,'handled','request 7f3a','shop',1798224909626,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}','handled:3','{"account":"handled","number":3}');
INSERT INTO outbox_message VALUES(33,41,X'01a2ae8e96a4764798107c2137b412c4','OrderPlaced',1,NULL,NULL,NULL,'01a2ae8e-96a4-7647-9810-7c2137b412c4','request 7f3a','shop',1798224909991,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"order":"timeout-due","cents":500}');
INSERT INTO outbox_message VALUES(34,41,X'01a2ae8e96bf71f2a39a8ea7ac8d5b2e','StockWanted',1,'ordering.fulfilment','timeout-due',1,'01a2ae8e-96a4-7647-9810-7c2137b412c4','01a2ae8e-96a4-7647-9810-7c2137b412c4','shop',1798224910019,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,NULL,NULL,'{"order":"timeout-due"}');
INSERT INTO outbox_message VALUES(35,3,X'01a2ae8e99b9739ebe00e187906ab69f','account.deposited',2,'Account','unpublished',1,'unpublished','request 7f3a','shop',1798224910780,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}','unpublished:1','{"account":"unpublished","number":1}');
INSERT INTO outbox_message VALUES(36,3,X'01a2ae8e99bf72fc9d4a91042b162fe8','account.deposited',2,'Account','unpublished',2,'unpublished','request 7f3a','shop',1798224910785,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}','unpublished:2','{"account":"unpublished","number":2}');
INSERT INTO outbox_message VALUES(37,18,X'01a2ae8e99c3749bb4a434b07d0eac38','account.deposited',1,NULL,NULL,NULL,'01a2ae8e-99c3-749b-b4a4-34b07d0eac38','request 7f3a','shop',1798224910788,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"account":"version-1"}');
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
INSERT INTO outbox_scheduled VALUES(1,1798224911789,0,X'01a2ae8e99c3749bb4a434b1b894a6f1','ReminderDue',1,NULL,NULL,NULL,'01a2ae8e-99c3-749b-b4a4-34b07d0eac38','request 7f3a','shop',1798224910789,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}','scheduled-due','{"account":"scheduled-due"}');
INSERT INTO outbox_scheduled VALUES(2,7258118400000,23,X'01a2ae8e99c3749bb4a434b2ea8b30c2','ReminderDue',1,NULL,NULL,NULL,'01a2ae8e-99c3-749b-b4a4-34b07d0eac38','request 7f3a','shop',1798224910789,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}','scheduled-far','{"account":"scheduled-far"}');
CREATE TABLE outbox_shard (
    shard    INTEGER PRIMARY KEY,
    position INTEGER NOT NULL DEFAULT 0,
    epoch    INTEGER NOT NULL DEFAULT 0,
    owner    BLOB
);
INSERT INTO outbox_shard VALUES(0,34,1,NULL);
INSERT INTO outbox_shard VALUES(1,34,1,NULL);
INSERT INTO outbox_shard VALUES(2,34,1,NULL);
INSERT INTO outbox_shard VALUES(3,34,1,NULL);
INSERT INTO outbox_shard VALUES(4,34,1,NULL);
INSERT INTO outbox_shard VALUES(5,34,1,NULL);
INSERT INTO outbox_shard VALUES(6,34,1,NULL);
INSERT INTO outbox_shard VALUES(7,34,1,NULL);
INSERT INTO outbox_shard VALUES(8,34,1,NULL);
INSERT INTO outbox_shard VALUES(9,34,1,NULL);
INSERT INTO outbox_shard VALUES(10,34,1,NULL);
INSERT INTO outbox_shard VALUES(11,34,1,NULL);
INSERT INTO outbox_shard VALUES(12,34,1,NULL);
INSERT INTO outbox_shard VALUES(13,34,1,NULL);
INSERT INTO outbox_shard VALUES(14,34,1,NULL);
INSERT INTO outbox_shard VALUES(15,34,1,NULL);
INSERT INTO outbox_shard VALUES(16,34,1,NULL);
INSERT INTO outbox_shard VALUES(17,34,1,NULL);
INSERT INTO outbox_shard VALUES(18,34,1,NULL);
INSERT INTO outbox_shard VALUES(19,34,1,NULL);
INSERT INTO outbox_shard VALUES(20,34,1,NULL);
INSERT INTO outbox_shard VALUES(21,34,1,NULL);
INSERT INTO outbox_shard VALUES(22,34,1,NULL);
INSERT INTO outbox_shard VALUES(23,34,1,NULL);
INSERT INTO outbox_shard VALUES(24,34,1,NULL);
INSERT INTO outbox_shard VALUES(25,34,1,NULL);
INSERT INTO outbox_shard VALUES(26,34,1,NULL);
INSERT INTO outbox_shard VALUES(27,34,1,NULL);
INSERT INTO outbox_shard VALUES(28,34,1,NULL);
INSERT INTO outbox_shard VALUES(29,34,1,NULL);
INSERT INTO outbox_shard VALUES(30,34,1,NULL);
INSERT INTO outbox_shard VALUES(31,34,1,NULL);
INSERT INTO outbox_shard VALUES(32,34,1,NULL);
INSERT INTO outbox_shard VALUES(33,34,1,NULL);
INSERT INTO outbox_shard VALUES(34,34,1,NULL);
INSERT INTO outbox_shard VALUES(35,34,1,NULL);
INSERT INTO outbox_shard VALUES(36,34,1,NULL);
INSERT INTO outbox_shard VALUES(37,34,1,NULL);
INSERT INTO outbox_shard VALUES(38,34,1,NULL);
INSERT INTO outbox_shard VALUES(39,34,1,NULL);
INSERT INTO outbox_shard VALUES(40,34,1,NULL);
INSERT INTO outbox_shard VALUES(41,34,1,NULL);
INSERT INTO outbox_shard VALUES(42,34,1,NULL);
INSERT INTO outbox_shard VALUES(43,34,1,NULL);
INSERT INTO outbox_shard VALUES(44,34,1,NULL);
INSERT INTO outbox_shard VALUES(45,34,1,NULL);
INSERT INTO outbox_shard VALUES(46,34,1,NULL);
INSERT INTO outbox_shard VALUES(47,34,1,NULL);
INSERT INTO outbox_shard VALUES(48,34,1,NULL);
INSERT INTO outbox_shard VALUES(49,34,1,NULL);
INSERT INTO outbox_shard VALUES(50,34,1,NULL);
INSERT INTO outbox_shard VALUES(51,34,1,NULL);
INSERT INTO outbox_shard VALUES(52,34,1,NULL);
INSERT INTO outbox_shard VALUES(53,34,1,NULL);
INSERT INTO outbox_shard VALUES(54,34,1,NULL);
INSERT INTO outbox_shard VALUES(55,34,1,NULL);
INSERT INTO outbox_shard VALUES(56,34,1,NULL);
INSERT INTO outbox_shard VALUES(57,34,1,NULL);
INSERT INTO outbox_shard VALUES(58,34,1,NULL);
INSERT INTO outbox_shard VALUES(59,34,1,NULL);
INSERT INTO outbox_shard VALUES(60,34,1,NULL);
INSERT INTO outbox_shard VALUES(61,34,1,NULL);
INSERT INTO outbox_shard VALUES(62,34,1,NULL);
INSERT INTO outbox_shard VALUES(63,34,1,NULL);
CREATE TABLE outbox_journal (
    id            INTEGER PRIMARY KEY AUTOINCREMENT,
    instance      BLOB    NOT NULL,
    from_position INTEGER NOT NULL,
    to_position   INTEGER NOT NULL,
    messages      INTEGER NOT NULL,
    published_at  INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
INSERT INTO outbox_journal VALUES(1,X'01a2ae8e76c87468b3b15fd8e41feda3',1,1,1,1798224901959);
INSERT INTO outbox_journal VALUES(2,X'01a2ae8e76c87468b3b15fd8e41feda3',2,2,1,1798224902027);
INSERT INTO outbox_journal VALUES(3,X'01a2ae8e76c87468b3b15fd8e41feda3',3,3,1,1798224902193);
INSERT INTO outbox_journal VALUES(4,X'01a2ae8e76c87468b3b15fd8e41feda3',4,5,2,1798224902304);
INSERT INTO outbox_journal VALUES(5,X'01a2ae8e76c87468b3b15fd8e41feda3',6,9,4,1798224902397);
INSERT INTO outbox_journal VALUES(6,X'01a2ae8e76c87468b3b15fd8e41feda3',10,13,4,1798224902470);
INSERT INTO outbox_journal VALUES(7,X'01a2ae8e76c87468b3b15fd8e41feda3',14,14,1,1798224902604);
INSERT INTO outbox_journal VALUES(8,X'01a2ae8e76c87468b3b15fd8e41feda3',15,15,1,1798224908005);
INSERT INTO outbox_journal VALUES(9,X'01a2ae8e76c87468b3b15fd8e41feda3',20,20,1,1798224908313);
INSERT INTO outbox_journal VALUES(10,X'01a2ae8e76c87468b3b15fd8e41feda3',21,23,2,1798224908397);
INSERT INTO outbox_journal VALUES(11,X'01a2ae8e76c87468b3b15fd8e41feda3',22,25,3,1798224908495);
INSERT INTO outbox_journal VALUES(12,X'01a2ae8e76c87468b3b15fd8e41feda3',28,28,1,1798224908978);
INSERT INTO outbox_journal VALUES(13,X'01a2ae8e76c87468b3b15fd8e41feda3',29,29,1,1798224909203);
INSERT INTO outbox_journal VALUES(14,X'01a2ae8e76c87468b3b15fd8e41feda3',30,30,1,1798224909593);
INSERT INTO outbox_journal VALUES(15,X'01a2ae8e76c87468b3b15fd8e41feda3',31,32,2,1798224909679);
INSERT INTO outbox_journal VALUES(16,X'01a2ae8e76c87468b3b15fd8e41feda3',33,33,1,1798224910035);
INSERT INTO outbox_journal VALUES(17,X'01a2ae8e76c87468b3b15fd8e41feda3',34,34,1,1798224910174);
CREATE TABLE inbox_message (
    consumer        TEXT    NOT NULL,
    idempotency_key TEXT    NOT NULL,
    message_id      BLOB    NOT NULL,
    event_type      TEXT    NOT NULL,
    processed_at    INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    PRIMARY KEY (consumer, idempotency_key)
) WITHOUT ROWID;
INSERT INTO inbox_message VALUES('ledger.deposits','handled:1:v1',X'01a2ae8e94fe72d59d865176b137b793','account.deposited',1798224909580);
INSERT INTO inbox_message VALUES('ledger.deposits','handled:2:v1',X'01a2ae8e950c77d49564da3a7432a11d','account.deposited',1798224909612);
INSERT INTO inbox_message VALUES('ledger.deposits','handled:3:v1',X'01a2ae8e9522769f9f245a326ecf3304','account.deposited',1798224909640);
INSERT INTO inbox_message VALUES('ledger.ratings','01a2ae8e-8f40-76e6-9d37-3b5f57de6a9a',X'01a2ae8e8f4076e69d373b5f57de6a9a','Rated',1798224908204);
INSERT INTO inbox_message VALUES('ledger.ratings','01a2ae8e-8fcb-750d-a36b-35ea00402541',X'01a2ae8e8fcb750da36b35ea00402541','Rated',1798224908419);
INSERT INTO inbox_message VALUES('ordering.fulfilment','ordering.fulfilment/compensated:01a2ae8e-77f5-7025-a667-55aa57a0069c',X'01a2ae8e77f57025a66755aa57a0069c','OrderPlaced',1798224902239);
INSERT INTO inbox_message VALUES('ordering.fulfilment','ordering.fulfilment/completed:01a2ae8e-76f3-71e3-ac39-ffaf85b81686',X'01a2ae8e76f371e3ac39ffaf85b81686','OrderPlaced',1798224901924);
INSERT INTO inbox_message VALUES('ordering.fulfilment','ordering.fulfilment/completed:01a2ae8e-77e8-7731-8964-fa621dcd007e',X'01a2ae8e77e877318964fa621dcd007e','OrderPaid',1798224902136);
INSERT INTO inbox_message VALUES('ordering.fulfilment','ordering.fulfilment/running:01a2ae8e-7816-71bc-b48e-4d54d37f416a',X'01a2ae8e781671bcb48e4d54d37f416a','OrderPlaced',1798224902328);
INSERT INTO inbox_message VALUES('ordering.fulfilment','ordering.fulfilment/timeout-due:01a2ae8e-96a4-7647-9810-7c2137b412c4',X'01a2ae8e96a4764798107c2137b412c4','OrderPlaced',1798224910006);
INSERT INTO inbox_message VALUES('ordering.fulfilment','ordering.fulfilment/timeout-far:01a2ae8e-7859-7719-9d0b-46a95e8c75ab',X'01a2ae8e785977199d0b46a95e8c75ab','OrderPlaced',1798224902352);
INSERT INTO inbox_message VALUES('payment','call-handled:charge',X'01a2ae8e78927055b6561b8140c6e124','ChargeWanted',1798224902537);
INSERT INTO inbox_message VALUES('shipping','completed:ship',X'01a2ae8e77fe77eabbd3397e582f506f','ShipmentWanted',1798224902211);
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
INSERT INTO inbox_call VALUES(1,'bank.charge','payment','call-handled:charge',X'01a2ae8e78927055b6561b8140c6e124','ChargeWanted',X'01a2ae8e795677b2b3614bb78972bcf6','answered',1,1798224902498,NULL,'1',NULL,1798224902510);
INSERT INTO inbox_call VALUES(2,'bank.charge','payment','call-unknown:charge',X'01a2ae8e78e77469a0cb67670b143376','ChargeWanted',X'01a2ae8e7996706b9717f16b285247d0','unknown',1,1798224902553,1798224904554,NULL,'the result of the request is unknown: status 500',1798224902636);
INSERT INTO inbox_call VALUES(3,'bank.charge','payment','call-answered:charge',X'01a2ae8e78cc75c881c86aec70a03469','ChargeWanted',X'01a2ae8e79b87759b27928c0be521955','answered',1,1798224902589,NULL,'1',NULL,1798224902646);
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
INSERT INTO inbox_saga VALUES('ordering.fulfilment/completed','ordering.fulfilment','completed','completed','{"cents":500}',1,'{"id":"\"completed\"","run":"01a2ae8e-76f3-71e3-ac39-ffaf85b81686","correlation_id":"01a2ae8e-76f3-71e3-ac39-ffaf85b81686","sequence":2,"timeouts":[],"undos":[{"event_type":"StockReturnWanted","schema_version":1,"business_key":null,"payload":"{\"order\":\"completed\"}"}],"is_compensated":false,"has_parked":false}','',NULL,1798224901928,1798224902138,NULL,2);
INSERT INTO inbox_saga VALUES('ordering.fulfilment/not-started','ordering.fulfilment','not-started','not_started','null',0,'{"id":"","run":"00000000-0000-0000-0000-000000000000","correlation_id":"","sequence":0,"timeouts":[],"undos":[],"is_compensated":false,"has_parked":true}','',NULL,1798224902172,NULL,NULL,1);
INSERT INTO inbox_saga VALUES('ordering.fulfilment/compensated','ordering.fulfilment','compensated','compensated','{"cents":500}',1,'{"id":"\"compensated\"","run":"01a2ae8e-77f5-7025-a667-55aa57a0069c","correlation_id":"01a2ae8e-77f5-7025-a667-55aa57a0069c","sequence":2,"timeouts":[],"undos":[],"is_compensated":true,"has_parked":false}','',NULL,1798224902241,1798224907977,NULL,2);
INSERT INTO inbox_saga VALUES('ordering.fulfilment/running','ordering.fulfilment','running','running','{"cents":500}',1,'{"id":"\"running\"","run":"01a2ae8e-7816-71bc-b48e-4d54d37f416a","correlation_id":"01a2ae8e-7816-71bc-b48e-4d54d37f416a","sequence":1,"timeouts":[{"name":"not_paid","after":315360000000,"message":null}],"undos":[{"event_type":"StockReturnWanted","schema_version":1,"business_key":null,"payload":"{\"order\":\"running\"}"}],"is_compensated":false,"has_parked":false}','not_paid',2113584902334,1798224902334,NULL,NULL,1);
INSERT INTO inbox_saga VALUES('ordering.fulfilment/timeout-far','ordering.fulfilment','timeout-far','running','{"cents":500}',1,'{"id":"\"timeout-far\"","run":"01a2ae8e-7859-7719-9d0b-46a95e8c75ab","correlation_id":"01a2ae8e-7859-7719-9d0b-46a95e8c75ab","sequence":1,"timeouts":[{"name":"not_paid","after":315360000000,"message":null}],"undos":[{"event_type":"StockReturnWanted","schema_version":1,"business_key":null,"payload":"{\"order\":\"timeout-far\"}"}],"is_compensated":false,"has_parked":false}','not_paid',2113584902361,1798224902361,NULL,NULL,1);
INSERT INTO inbox_saga VALUES('ordering.fulfilment/timeout-due','ordering.fulfilment','timeout-due','running','{"cents":500}',1,'{"id":"\"timeout-due\"","run":"01a2ae8e-96a4-7647-9810-7c2137b412c4","correlation_id":"01a2ae8e-96a4-7647-9810-7c2137b412c4","sequence":1,"timeouts":[{"name":"not_paid","after":5000,"message":null}],"undos":[{"event_type":"StockReturnWanted","schema_version":1,"business_key":null,"payload":"{\"order\":\"timeout-due\"}"}],"is_compensated":false,"has_parked":false}','not_paid',1798224915010,1798224910010,NULL,NULL,1);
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
INSERT INTO inbox_group VALUES(1,'shop',1798224901773,1);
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
INSERT INTO inbox_consumer VALUES(1,'ordering.fulfilment','@timeout',1,1,1798224901774,1798224901774,NULL);
INSERT INTO inbox_consumer VALUES(2,'payment','ChargeWanted',1,1,1798224901774,1798224901774,NULL);
INSERT INTO inbox_consumer VALUES(3,'ordering.fulfilment','OrderPaid',1,1,1798224901774,1798224901774,NULL);
INSERT INTO inbox_consumer VALUES(4,'ordering.fulfilment','OrderPlaced',1,1,1798224901774,1798224901774,NULL);
INSERT INTO inbox_consumer VALUES(5,'ledger.ratings','Rated',1,1,1798224901774,1798224901774,NULL);
INSERT INTO inbox_consumer VALUES(6,'remind','ReminderDue',1,1,1798224901774,1798224901774,NULL);
INSERT INTO inbox_consumer VALUES(7,'shipping','ShipmentWanted',1,1,1798224901774,1798224901774,NULL);
INSERT INTO inbox_consumer VALUES(8,'ledger.deposits','account.deposited',1,2,1798224901774,1798224901774,NULL);
CREATE TABLE inbox_partition (
    partition INTEGER PRIMARY KEY CHECK (partition >= 0),
    owner     BLOB
);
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
INSERT INTO outbox_parked_lane VALUES('@relay','19',62,'operator',NULL,1,1798224908218,NULL,NULL,NULL,8,117755523172560);
INSERT INTO outbox_parked_lane VALUES('@relay','Accountrelay-dead',57,'operator',NULL,1,1798224908037,NULL,NULL,NULL,5,117755523172560);
INSERT INTO outbox_parked_lane VALUES('@relay','Accountrelay-discarded',33,'retry',1798224910738,0,NULL,NULL,NULL,NULL,7,117755523172560);
INSERT INTO outbox_parked_lane VALUES('@relay','Accountrelay-retrying',60,'retry',1798224912667,1,1798224909093,NULL,NULL,NULL,15,230779470109863);
INSERT INTO outbox_parked_lane VALUES('ledger.deposits','Accountinbox-dead',NULL,'operator',NULL,1,1798224908245,'account.deposited',2,NULL,9,94472147702262);
INSERT INTO outbox_parked_lane VALUES('ledger.deposits','Accountinbox-discarded',NULL,'retry',1798224910763,0,NULL,'account.deposited',2,NULL,10,94472147702262);
INSERT INTO outbox_parked_lane VALUES('ledger.deposits','Accountinbox-retrying',NULL,'retry',1798224913962,2,1798224908911,'account.deposited',2,NULL,13,242464637902915);
INSERT INTO outbox_parked_lane VALUES('ledger.ratings','01a2ae8e-8fc5-71b9-917a-550d7a310007',NULL,'operator',NULL,1,1798224908365,'Rated',1,NULL,12,94472147702262);
INSERT INTO outbox_parked_lane VALUES('ordering.fulfilment','ordering.fulfilment/not-started',NULL,'retry',1798311302174,1,1798224902174,'OrderPaid',1,NULL,1,241084350240059);
INSERT INTO outbox_parked_lane VALUES('payment','01a2ae8e-78cc-75c8-81c8-6aec70a03469',NULL,'operator',NULL,1,1798224902654,'ChargeWanted',1,NULL,3,94472147702262);
INSERT INTO outbox_parked_lane VALUES('payment','01a2ae8e-78e7-7469-a0cb-67670b143376',NULL,'operator',NULL,2,1798224902637,'ChargeWanted',1,NULL,4,48785954949822);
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
INSERT INTO outbox_parked_message VALUES(1,'ordering.fulfilment','ordering.fulfilment/not-started',NULL,NULL,'ordering.fulfilment/not-started:01a2ae8e-77ed-72d8-9f86-9ca4f50ceee5',1798224902176,NULL,X'01a2ae8e77ed72d89f869ca4f50ceee5','OrderPaid',1,NULL,NULL,NULL,'01a2ae8e-77ed-72d8-9f86-9ca4f50ceee5','request 7f3a','shop',1798224902130,130000000,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"order":"not-started"}');
INSERT INTO outbox_parked_message VALUES(3,'payment','01a2ae8e-78cc-75c8-81c8-6aec70a03469',NULL,3,'call-answered:charge',1798224902409,NULL,X'01a2ae8e78cc75c881c86aec70a03469','ChargeWanted',1,NULL,NULL,NULL,'01a2ae8e-78cc-75c8-81c8-6aec70a03469','request 7f3a','shop',1798224902370,370000000,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"name":"call-answered"}');
INSERT INTO outbox_parked_message VALUES(4,'payment','01a2ae8e-78e7-7469-a0cb-67670b143376',NULL,2,'call-unknown:charge',1798224902432,NULL,X'01a2ae8e78e77469a0cb67670b143376','ChargeWanted',1,NULL,NULL,NULL,'01a2ae8e-78e7-7469-a0cb-67670b143376','request 7f3a','shop',1798224902403,403000000,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"name":"call-unknown"}');
INSERT INTO outbox_parked_message VALUES(5,'@relay','Accountrelay-dead',16,NULL,NULL,1798224908046,NULL,X'01a2ae8e8ed571379470fff68e49ec99','account.deposited',2,'Account','relay-dead',1,'relay-dead','request 7f3a','shop',1798224907997,NULL,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}','relay-dead:1','{"account":"relay-dead","number":1}');
INSERT INTO outbox_parked_message VALUES(6,'@relay','Accountrelay-dead',17,NULL,NULL,1798224908111,NULL,X'01a2ae8e8eea70fc9228d902eed033fe','account.deposited',2,'Account','relay-dead',2,'relay-dead','request 7f3a','shop',1798224908019,NULL,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}','relay-dead:2','{"account":"relay-dead","number":2}');
INSERT INTO outbox_parked_message VALUES(7,'@relay',NULL,18,NULL,NULL,1798224908186,1798224910739,X'01a2ae8e8ef971f5a73a2e738e7b0117','account.deposited',2,'Account','relay-discarded',1,'relay-discarded','request 7f3a','shop',1798224908065,NULL,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}','relay-discarded:1','{"account":"relay-discarded","number":1}');
INSERT INTO outbox_parked_message VALUES(8,'@relay','19',19,NULL,NULL,1798224908220,NULL,X'01a2ae8e8f2a75a0945cd4ff69534b9c','Rated',1,'Account','relay-passed',1,'relay-passed','request 7f3a','shop',1798224908083,NULL,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"account":"relay-passed","number":1}');
INSERT INTO outbox_parked_message VALUES(9,'ledger.deposits','Accountinbox-dead',NULL,NULL,'inbox-dead:1:v1',1798224908246,NULL,X'01a2ae8e8f83773f95502ac20ae48510','account.deposited',2,'Account','inbox-dead',1,'inbox-dead','request 7f3a','shop',1798224908170,170000000,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"account":"inbox-dead","number":1}');
INSERT INTO outbox_parked_message VALUES(10,'ledger.deposits',NULL,NULL,NULL,'inbox-discarded:1:v1',1798224908293,1798224910764,X'01a2ae8e8fab7216b3274d690f5b2a51','account.deposited',2,'Account','inbox-discarded',1,'inbox-discarded','request 7f3a','shop',1798224908227,227000000,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"account":"inbox-discarded","number":1}');
INSERT INTO outbox_parked_message VALUES(11,'ledger.deposits','Accountinbox-dead',NULL,NULL,'inbox-dead:2:v1',1798224908333,NULL,X'01a2ae8e8f9274269055ab9d80387ecd','account.deposited',2,'Account','inbox-dead',2,'inbox-dead','request 7f3a','shop',1798224908200,200000000,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"account":"inbox-dead","number":2}');
INSERT INTO outbox_parked_message VALUES(12,'ledger.ratings','01a2ae8e-8fc5-71b9-917a-550d7a310007',NULL,NULL,'01a2ae8e-8fc5-71b9-917a-550d7a310007',1798224908371,NULL,X'01a2ae8e8fc571b9917a550d7a310007','Rated',1,'Account','inbox-passed',1,'inbox-passed','request 7f3a','shop',1798224908230,230000000,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"account":"inbox-passed","number":1}');
INSERT INTO outbox_parked_message VALUES(13,'ledger.deposits','Accountinbox-retrying',NULL,NULL,'inbox-retrying:1:v1',1798224908913,NULL,X'01a2ae8e92107388b704c5fd211e835c','account.deposited',2,'Account','inbox-retrying',1,'inbox-retrying','request 7f3a','shop',1798224908828,828000000,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"account":"inbox-retrying","number":1}');
INSERT INTO outbox_parked_message VALUES(14,'ledger.deposits','Accountinbox-retrying',NULL,NULL,'inbox-retrying:2:v1',1798224909037,NULL,X'01a2ae8e922f7729b20f5a4bd714b51b','account.deposited',2,'Account','inbox-retrying',2,'inbox-retrying','request 7f3a','shop',1798224908866,866000000,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}',NULL,'{"account":"inbox-retrying","number":2}');
INSERT INTO outbox_parked_message VALUES(15,'@relay','Accountrelay-retrying',26,NULL,NULL,1798224909106,NULL,X'01a2ae8e91e07070a6d15b2d30da4a44','account.deposited',2,'Account','relay-retrying',1,'relay-retrying','request 7f3a','shop',1798224908772,NULL,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}','relay-retrying:1','{"account":"relay-retrying","number":1}');
INSERT INTO outbox_parked_message VALUES(16,'@relay','Accountrelay-retrying',27,NULL,NULL,1798224909106,NULL,X'01a2ae8e91ee7118b95f2a49209c1b7f','account.deposited',2,'Account','relay-retrying',2,'relay-retrying','request 7f3a','shop',1798224908798,NULL,'00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',NULL,'{"tenant":"blue"}','relay-retrying:2','{"account":"relay-retrying","number":2}');
CREATE TABLE outbox_parked_attempt (
    id        INTEGER PRIMARY KEY AUTOINCREMENT,
    parked_id INTEGER NOT NULL REFERENCES outbox_parked_message ON DELETE CASCADE,
    attempt   INTEGER NOT NULL,
    failed_at INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    cause     TEXT    NOT NULL
);
INSERT INTO outbox_parked_attempt VALUES(1,1,1,1798224902185,'the saga ordering.fulfilment "not-started" has not started; the message continues after the start');
INSERT INTO outbox_parked_attempt VALUES(2,4,1,1798224902642,'the result of the request is unknown: status 500');
INSERT INTO outbox_parked_attempt VALUES(3,3,1,1798224902667,'the ledger is closed');
INSERT INTO outbox_parked_attempt VALUES(4,4,2,1798224907310,'the result of external call 2 (bank.charge) is unknown; search for the key 01a2ae8e-7996-706b-9717-f16b285247d0 at the provider, and settle the call');
INSERT INTO outbox_parked_attempt VALUES(5,5,1,1798224908051,'the broker rejected the message; change the message or the broker''s limits: the message is too large');
INSERT INTO outbox_parked_attempt VALUES(6,7,1,1798224908189,'the broker rejected the message; change the message or the broker''s limits: the message is too large');
INSERT INTO outbox_parked_attempt VALUES(7,8,1,1798224908221,'the broker rejected the message; change the message or the broker''s limits: the message is too large');
INSERT INTO outbox_parked_attempt VALUES(8,9,1,1798224908254,'the ledger is closed');
INSERT INTO outbox_parked_attempt VALUES(9,10,1,1798224908302,'the ledger is closed');
INSERT INTO outbox_parked_attempt VALUES(10,12,1,1798224908388,'the ledger is closed');
INSERT INTO outbox_parked_attempt VALUES(11,13,1,1798224908942,'the ledger is locked');
INSERT INTO outbox_parked_attempt VALUES(12,15,1,1798224909114,'the broker did not accept the message, which will be retried: the queue is full');
INSERT INTO outbox_parked_attempt VALUES(13,13,2,1798224909354,'the ledger is locked');
CREATE TABLE outbox_operator_note (
    id         INTEGER PRIMARY KEY AUTOINCREMENT,
    run        BLOB    NOT NULL,
    action     TEXT    NOT NULL CHECK (action IN (
        'requeue', 'discard', 'republish', 'happened', 'did_not_happen', 'complete', 'compensate', 'fire_timeout',
        'forget_consumer', 'purge'
    )),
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
INSERT INTO outbox_operator_note VALUES(1,X'01a2ae8e8ec9741cbe6b598049081a00','compensate',NULL,'compensated','ordering.fulfilment',X'01a2ae8e77f57025a66755aa57a0069c','','ada','no such address',1798224907978);
INSERT INTO outbox_operator_note VALUES(2,X'01a2ae8e9982755d87247f333fcbbae4','discard',7,NULL,'@relay',X'01a2ae8e8ef971f5a73a2e738e7b0117','account.deposited','ada','test data',1798224910736);
INSERT INTO outbox_operator_note VALUES(3,X'01a2ae8e999c73969e7ec1e1b5101fa6','discard',10,NULL,'ledger.deposits',X'01a2ae8e8fab7216b3274d690f5b2a51','account.deposited','ada','test data',1798224910762);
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
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('inbox_consumer',8);
INSERT INTO sqlite_sequence VALUES('outbox_message',37);
INSERT INTO sqlite_sequence VALUES('outbox_journal',17);
INSERT INTO sqlite_sequence VALUES('outbox_parked_message',16);
INSERT INTO sqlite_sequence VALUES('outbox_parked_attempt',13);
INSERT INTO sqlite_sequence VALUES('inbox_call',3);
INSERT INTO sqlite_sequence VALUES('outbox_operator_note',3);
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
CREATE INDEX outbox_operator_note_message ON outbox_operator_note (message_id);
CREATE INDEX outbox_operator_note_run ON outbox_operator_note (run);
COMMIT;
