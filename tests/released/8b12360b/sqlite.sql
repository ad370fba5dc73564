-- A SQLite database that "v7_program write" filled on main 8b12360b. "v7_program read" must pass on a copy of it.
-- Restore: sqlite3 copy.db < this file
-- It holds the outboxes of two services, shop and mailer (with the prefix `mailer_`), as processes left them when they died:
-- 21 handles of jobs: scheduled, waiting, running, retrying, done, failed, and 6 cancelled (one is due in 50 years); a claimed
-- and an answered call, whose messages are parked; two late consumers that share a reader, and one that reads the history;
-- a paused, a renamed, an ended and a moved consumer; 2 messages that wait for a rate limit; 2 events that were rescheduled
-- after they were published; an aggregate with a map of children, validated values and an enum of events; messages that are
-- early, outdated, undecodable, invalid, replayed, rejected by the broker or without a handler, that reuse a key, have an
-- unknown result or an undecodable answer, or crash the process; a decided replay. STORED in program.rs has the exact list.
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
INSERT INTO outbox_migration VALUES(1,'outbox',1,1799404403706);
INSERT INTO outbox_migration VALUES(8,'upgrade',1,1799404403706);
INSERT INTO outbox_migration VALUES(9,'history',1,1799404403727);
INSERT INTO outbox_migration VALUES(11,'attempts',1,1799404403728);
INSERT INTO outbox_migration VALUES(12,'routing',1,1799404403728);
INSERT INTO outbox_migration VALUES(13,'requests',1,1799404403728);
INSERT INTO outbox_migration VALUES(14,'sequences',1,1799404403728);
INSERT INTO outbox_migration VALUES(15,'subscriptions',1,1799404403729);
INSERT INTO outbox_migration VALUES(16,'recurring',1,1799404403729);
INSERT INTO outbox_migration VALUES(17,'delays',1,1799404403730);
INSERT INTO outbox_migration VALUES(18,'settings',1,1799404403730);
INSERT INTO outbox_migration VALUES(19,'tenancy',1,1799404403732);
INSERT INTO outbox_migration VALUES(21,'rates',1,1799404403732);
INSERT INTO outbox_migration VALUES(22,'jobs',1,1799404403733);
INSERT INTO outbox_migration VALUES(23,'backlogs',1,1799404403736);
INSERT INTO outbox_migration VALUES(24,'cancellations',1,1799404403737);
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
INSERT INTO outbox_lease VALUES(X'01a2f4dcf45a760ea9299f2b3d9cfbca','retention',1799404513544,1799404594590,NULL,NULL,NULL,NULL,'vm:5759','');
INSERT INTO outbox_lease VALUES(X'01a2f4dcf4607088853a010db754dcf5','relay',1799404450975,1799404547061,NULL,NULL,NULL,NULL,'vm:5759','');
INSERT INTO outbox_lease VALUES(X'01a2f4dcf6f275899cd2694e42b38b7f','consumer',1799404451668,1799404550844,1796812535844,NULL,5,'[1,2,3,4,5,6,9,10,11,12,13,14,15,16,17,18,33,19,0]','vm:5759','');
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
INSERT INTO outbox_message VALUES(1,43,X'01a2f4dc466274b6ac7d2df784c18bb9','depot.opened',1,'Depot','1',1,'depot',NULL,'shop',1799404406412,NULL,NULL,NULL,NULL,'{"depot":1}');
INSERT INTO outbox_message VALUES(2,43,X'01a2f4dc466274b6ac7d2df86889e1ad','depot.dock-rated',1,'Depot','1',2,'depot',NULL,'shop',1799404406412,NULL,NULL,NULL,NULL,'{"dock":7,"stars":5}');
INSERT INTO outbox_message VALUES(3,43,X'01a2f4dc466274b6ac7d2df945c97815','depot.dock-rated',1,'Depot','1',3,'depot',NULL,'shop',1799404406412,NULL,NULL,NULL,NULL,'{"dock":2,"stars":1}');
INSERT INTO outbox_message VALUES(4,14,X'01a2f4dc46b777d0b96cb53d863271c2','Row',1,'File','a',1,'rows',NULL,'shop',1799404406466,NULL,NULL,NULL,NULL,'{"file":"a","number":1}');
INSERT INTO outbox_message VALUES(5,39,X'01a2f4dc46c3718dad7096752bad20b3','Row',1,'File','b',1,'rows',NULL,'shop',1799404406490,NULL,NULL,NULL,NULL,'{"file":"b","number":1}');
INSERT INTO outbox_message VALUES(6,40,X'01a2f4dc46dc75ff88425215d46982b5','Row',1,'File','c',1,'rows',NULL,'shop',1799404406496,NULL,NULL,NULL,NULL,'{"file":"c","number":1}');
INSERT INTO outbox_message VALUES(7,14,X'01a2f4dc46e876d8ba827b2dff764145','Row',1,'File','a',2,'rows',NULL,'shop',1799404406509,NULL,NULL,NULL,NULL,'{"file":"a","number":2}');
INSERT INTO outbox_message VALUES(8,39,X'01a2f4dc46ee77f288a3add11950e1d6','Row',1,'File','b',2,'rows',NULL,'shop',1799404406514,NULL,NULL,NULL,NULL,'{"file":"b","number":2}');
INSERT INTO outbox_message VALUES(9,40,X'01a2f4dc46f67464969a10dc9d81e5b4','Row',1,'File','c',2,'rows',NULL,'shop',1799404406525,NULL,NULL,NULL,NULL,'{"file":"c","number":2}');
INSERT INTO outbox_message VALUES(10,14,X'01a2f4dc46fe705a9c1c5bf55d436896','Row',1,'File','a',3,'rows',NULL,'shop',1799404406540,NULL,NULL,NULL,NULL,'{"file":"a","number":3}');
INSERT INTO outbox_message VALUES(11,39,X'01a2f4dc470c74d7a5e5d8d8bb5aac7f','Row',1,'File','b',3,'rows',NULL,'shop',1799404406548,NULL,NULL,NULL,NULL,'{"file":"b","number":3}');
INSERT INTO outbox_message VALUES(12,40,X'01a2f4dc4718742eb8c19bb3f4bb5261','Row',1,'File','c',3,'rows',NULL,'shop',1799404406558,NULL,NULL,NULL,NULL,'{"file":"c","number":3}');
INSERT INTO outbox_message VALUES(13,14,X'01a2f4dc471e702fa8380ec20d5b48ce','Row',1,'File','a',4,'rows',NULL,'shop',1799404406561,NULL,NULL,NULL,NULL,'{"file":"a","number":4}');
INSERT INTO outbox_message VALUES(14,39,X'01a2f4dc4721722a9b70a11f67497803','Row',1,'File','b',4,'rows',NULL,'shop',1799404406568,NULL,NULL,NULL,NULL,'{"file":"b","number":4}');
INSERT INTO outbox_message VALUES(15,40,X'01a2f4dc472876d0a28cc101bc23d5d4','Row',1,'File','c',4,'rows',NULL,'shop',1799404406578,NULL,NULL,NULL,NULL,'{"file":"c","number":4}');
INSERT INTO outbox_message VALUES(16,14,X'01a2f4dc4735761c995f30f8f6530a09','Row',1,'File','a',5,'rows',NULL,'shop',1799404406588,NULL,NULL,NULL,NULL,'{"file":"a","number":5}');
INSERT INTO outbox_message VALUES(17,39,X'01a2f4dc473e74858fe215732797df41','Row',1,'File','b',5,'rows',NULL,'shop',1799404406600,NULL,NULL,NULL,NULL,'{"file":"b","number":5}');
INSERT INTO outbox_message VALUES(18,40,X'01a2f4dc474876e3ae1d1a0e385ded24','Row',1,'File','c',5,'rows',NULL,'shop',1799404406610,NULL,NULL,NULL,NULL,'{"file":"c","number":5}');
INSERT INTO outbox_message VALUES(19,14,X'01a2f4dc47537403841b41985fc01483','Row',1,'File','a',6,'rows',NULL,'shop',1799404406612,NULL,NULL,NULL,NULL,'{"file":"a","number":6}');
INSERT INTO outbox_message VALUES(20,39,X'01a2f4dc4755779a994840b7a31d5dac','Row',1,'File','b',6,'rows',NULL,'shop',1799404406614,NULL,NULL,NULL,NULL,'{"file":"b","number":6}');
INSERT INTO outbox_message VALUES(21,40,X'01a2f4dc47577164b44228313a849292','Row',1,'File','c',6,'rows',NULL,'shop',1799404406623,NULL,NULL,NULL,NULL,'{"file":"c","number":6}');
INSERT INTO outbox_message VALUES(22,14,X'01a2f4dc4760779a8b8b690f52af2e04','Row',1,'File','a',7,'rows',NULL,'shop',1799404406627,NULL,NULL,NULL,NULL,'{"file":"a","number":7}');
INSERT INTO outbox_message VALUES(23,39,X'01a2f4dc476377e98010fd8071be706a','Row',1,'File','b',7,'rows',NULL,'shop',1799404406634,NULL,NULL,NULL,NULL,'{"file":"b","number":7}');
INSERT INTO outbox_message VALUES(24,40,X'01a2f4dc47757645a5e7ca439a8ca4c2','Row',1,'File','c',7,'rows',NULL,'shop',1799404406647,NULL,NULL,NULL,NULL,'{"file":"c","number":7}');
INSERT INTO outbox_message VALUES(25,14,X'01a2f4dc47777778a04f46193b1b4289','Row',1,'File','a',8,'rows',NULL,'shop',1799404406654,NULL,NULL,NULL,NULL,'{"file":"a","number":8}');
INSERT INTO outbox_message VALUES(26,39,X'01a2f4dc477e77c1a98f8e8c1830c277','Row',1,'File','b',8,'rows',NULL,'shop',1799404406654,NULL,NULL,NULL,NULL,'{"file":"b","number":8}');
INSERT INTO outbox_message VALUES(27,40,X'01a2f4dc477e77c1a98f8e8d34094796','Row',1,'File','c',8,'rows',NULL,'shop',1799404406655,NULL,NULL,NULL,NULL,'{"file":"c","number":8}');
INSERT INTO outbox_message VALUES(28,14,X'01a2f4dc477f7323840128875fc74a1d','Row',1,'File','a',9,'rows',NULL,'shop',1799404406655,NULL,NULL,NULL,NULL,'{"file":"a","number":9}');
INSERT INTO outbox_message VALUES(29,39,X'01a2f4dc477f732384012888f18f4160','Row',1,'File','b',9,'rows',NULL,'shop',1799404406655,NULL,NULL,NULL,NULL,'{"file":"b","number":9}');
INSERT INTO outbox_message VALUES(30,40,X'01a2f4dc47807242b3d56dd32e398a17','Row',1,'File','c',9,'rows',NULL,'shop',1799404406656,NULL,NULL,NULL,NULL,'{"file":"c","number":9}');
INSERT INTO outbox_message VALUES(31,14,X'01a2f4dc47817723835396deff889a63','Row',1,'File','a',10,'rows',NULL,'shop',1799404406658,NULL,NULL,NULL,NULL,'{"file":"a","number":10}');
INSERT INTO outbox_message VALUES(32,39,X'01a2f4dc4782776a9430a8a8ebc83c62','Row',1,'File','b',10,'rows',NULL,'shop',1799404406661,NULL,NULL,NULL,NULL,'{"file":"b","number":10}');
INSERT INTO outbox_message VALUES(33,40,X'01a2f4dc478577d5b662b4efb5e8b175','Row',1,'File','c',10,'rows',NULL,'shop',1799404406662,NULL,NULL,NULL,NULL,'{"file":"c","number":10}');
INSERT INTO outbox_message VALUES(34,14,X'01a2f4dc4786723b872ea58e25e71adb','Row',1,'File','a',11,'rows',NULL,'shop',1799404406662,NULL,NULL,NULL,NULL,'{"file":"a","number":11}');
INSERT INTO outbox_message VALUES(35,39,X'01a2f4dc4787771cb2c38d2aee38d7ec','Row',1,'File','b',11,'rows',NULL,'shop',1799404406667,NULL,NULL,NULL,NULL,'{"file":"b","number":11}');
INSERT INTO outbox_message VALUES(36,40,X'01a2f4dc478b75639fc10679ca35ae0d','Row',1,'File','c',11,'rows',NULL,'shop',1799404406668,NULL,NULL,NULL,NULL,'{"file":"c","number":11}');
INSERT INTO outbox_message VALUES(37,14,X'01a2f4dc478c70129b8c531190ebbaba','Row',1,'File','a',12,'rows',NULL,'shop',1799404406668,NULL,NULL,NULL,NULL,'{"file":"a","number":12}');
INSERT INTO outbox_message VALUES(38,39,X'01a2f4dc478c70129b8c53127d051d82','Row',1,'File','b',12,'rows',NULL,'shop',1799404406671,NULL,NULL,NULL,NULL,'{"file":"b","number":12}');
INSERT INTO outbox_message VALUES(39,40,X'01a2f4dc478f730fb3f510c480d608ca','Row',1,'File','c',12,'rows',NULL,'shop',1799404406671,NULL,NULL,NULL,NULL,'{"file":"c","number":12}');
INSERT INTO outbox_message VALUES(40,14,X'01a2f4dc478f730fb3f510c5a8b0680c','Row',1,'File','a',13,'rows',NULL,'shop',1799404406672,NULL,NULL,NULL,NULL,'{"file":"a","number":13}');
INSERT INTO outbox_message VALUES(41,39,X'01a2f4dc479073b3a24a8d523d8e4371','Row',1,'File','b',13,'rows',NULL,'shop',1799404406679,NULL,NULL,NULL,NULL,'{"file":"b","number":13}');
INSERT INTO outbox_message VALUES(42,40,X'01a2f4dc479870de9ba63ef2dc18d18b','Row',1,'File','c',13,'rows',NULL,'shop',1799404406680,NULL,NULL,NULL,NULL,'{"file":"c","number":13}');
INSERT INTO outbox_message VALUES(43,14,X'01a2f4dc479971b5877e0d37c27a691c','Row',1,'File','a',14,'rows',NULL,'shop',1799404406683,NULL,NULL,NULL,NULL,'{"file":"a","number":14}');
INSERT INTO outbox_message VALUES(44,39,X'01a2f4dc479b714ebde462668da11b07','Row',1,'File','b',14,'rows',NULL,'shop',1799404406685,NULL,NULL,NULL,NULL,'{"file":"b","number":14}');
INSERT INTO outbox_message VALUES(45,40,X'01a2f4dc479d77d58f2e21a331ed87cc','Row',1,'File','c',14,'rows',NULL,'shop',1799404406705,NULL,NULL,NULL,NULL,'{"file":"c","number":14}');
INSERT INTO outbox_message VALUES(46,14,X'01a2f4dc47b6727c948727f052900da4','Row',1,'File','a',15,'rows',NULL,'shop',1799404406716,NULL,NULL,NULL,NULL,'{"file":"a","number":15}');
INSERT INTO outbox_message VALUES(47,39,X'01a2f4dc47be75a08607986985813bb2','Row',1,'File','b',15,'rows',NULL,'shop',1799404406719,NULL,NULL,NULL,NULL,'{"file":"b","number":15}');
INSERT INTO outbox_message VALUES(48,40,X'01a2f4dc47c2758093d28f62e3785acc','Row',1,'File','c',15,'rows',NULL,'shop',1799404406732,NULL,NULL,NULL,NULL,'{"file":"c","number":15}');
INSERT INTO outbox_message VALUES(49,14,X'01a2f4dc47cf7325a980371c5649d702','Row',1,'File','a',16,'rows',NULL,'shop',1799404406743,NULL,NULL,NULL,NULL,'{"file":"a","number":16}');
INSERT INTO outbox_message VALUES(50,39,X'01a2f4dc47e675d9b51f474fc4e7a953','Row',1,'File','b',16,'rows',NULL,'shop',1799404406771,NULL,NULL,NULL,NULL,'{"file":"b","number":16}');
INSERT INTO outbox_message VALUES(51,40,X'01a2f4dc47f8773c9270c4f21935a8bc','Row',1,'File','c',16,'rows',NULL,'shop',1799404406786,NULL,NULL,NULL,NULL,'{"file":"c","number":16}');
INSERT INTO outbox_message VALUES(52,14,X'01a2f4dc480377babd69bb5e1c2fe18c','Row',1,'File','a',17,'rows',NULL,'shop',1799404406795,NULL,NULL,NULL,NULL,'{"file":"a","number":17}');
INSERT INTO outbox_message VALUES(53,39,X'01a2f4dc480c7356a3d6d7c13d9257cc','Row',1,'File','b',17,'rows',NULL,'shop',1799404406800,NULL,NULL,NULL,NULL,'{"file":"b","number":17}');
INSERT INTO outbox_message VALUES(54,40,X'01a2f4dc481b73a3b404e539126cc7d4','Row',1,'File','c',17,'rows',NULL,'shop',1799404406813,NULL,NULL,NULL,NULL,'{"file":"c","number":17}');
INSERT INTO outbox_message VALUES(55,14,X'01a2f4dc481f743082f3681cbc761b72','Row',1,'File','a',18,'rows',NULL,'shop',1799404406816,NULL,NULL,NULL,NULL,'{"file":"a","number":18}');
INSERT INTO outbox_message VALUES(56,39,X'01a2f4dc482076c28e3e736979f1369c','Row',1,'File','b',18,'rows',NULL,'shop',1799404406821,NULL,NULL,NULL,NULL,'{"file":"b","number":18}');
INSERT INTO outbox_message VALUES(57,40,X'01a2f4dc482d748691667baf9c23121e','Row',1,'File','c',18,'rows',NULL,'shop',1799404406832,NULL,NULL,NULL,NULL,'{"file":"c","number":18}');
INSERT INTO outbox_message VALUES(58,14,X'01a2f4dc483170438b0c06385d948c59','Row',1,'File','a',19,'rows',NULL,'shop',1799404406835,NULL,NULL,NULL,NULL,'{"file":"a","number":19}');
INSERT INTO outbox_message VALUES(59,39,X'01a2f4dc48337278ad4dc3f5dd305164','Row',1,'File','b',19,'rows',NULL,'shop',1799404406839,NULL,NULL,NULL,NULL,'{"file":"b","number":19}');
INSERT INTO outbox_message VALUES(60,40,X'01a2f4dc483b76ff8ec362ae20d84ecd','Row',1,'File','c',19,'rows',NULL,'shop',1799404406852,NULL,NULL,NULL,NULL,'{"file":"c","number":19}');
INSERT INTO outbox_message VALUES(61,14,X'01a2f4dc48457769b466c08094f4383c','Row',1,'File','a',20,'rows',NULL,'shop',1799404406853,NULL,NULL,NULL,NULL,'{"file":"a","number":20}');
INSERT INTO outbox_message VALUES(62,39,X'01a2f4dc484670889b3cb0f838157868','Row',1,'File','b',20,'rows',NULL,'shop',1799404406856,NULL,NULL,NULL,NULL,'{"file":"b","number":20}');
INSERT INTO outbox_message VALUES(63,40,X'01a2f4dc4848778e840f7f203f8fd0c7','Row',1,'File','c',20,'rows',NULL,'shop',1799404406856,NULL,NULL,NULL,NULL,'{"file":"c","number":20}');
INSERT INTO outbox_message VALUES(64,31,X'01a2f4dc467a77e589922afb51473cf6','Reminder',1,NULL,NULL,NULL,'depot',NULL,'shop',1799404406398,NULL,NULL,NULL,'again-far','{"name":"again-far"}');
INSERT INTO outbox_message VALUES(65,26,X'01a2f4dc4684775e9c7543021c75dd05','Reminder',1,NULL,NULL,NULL,'depot',NULL,'shop',1799404406412,NULL,NULL,NULL,'again-soon','{"name":"again-soon"}');
INSERT INTO outbox_message VALUES(66,34,X'01a2f4dc485073e78db6d566917b5d47','Task',1,NULL,NULL,NULL,'done',NULL,'shop',1799404406957,NULL,NULL,NULL,NULL,'{"name":"done"}');
INSERT INTO outbox_message VALUES(67,6,X'01a2f4dc48b4740a8f112b19420cd469','Task',1,NULL,NULL,NULL,'dead',NULL,'shop',1799404406972,NULL,NULL,NULL,NULL,'{"name":"dead"}');
INSERT INTO outbox_message VALUES(68,1,X'01a2f4dc48c570a29436adef1a983a39','Task',1,NULL,NULL,NULL,'cancelled-dead',NULL,'shop',1799404407011,NULL,NULL,NULL,NULL,'{"name":"cancelled-dead"}');
INSERT INTO outbox_message VALUES(69,24,X'01a2f4dc48e470a9b0d89a506584efb5','Export',1,NULL,NULL,NULL,'final',NULL,'shop',1799404407048,NULL,NULL,NULL,NULL,'{"name":"final"}');
INSERT INTO outbox_message VALUES(70,56,X'01a2f4dc491173dfa9bc3cfdae6d935c','Charge',1,NULL,NULL,NULL,'paid',NULL,'shop',1799404407086,NULL,NULL,NULL,NULL,'{"name":"paid"}');
INSERT INTO outbox_message VALUES(71,55,X'01a2f4dc493572349fe3bbc8aecc114b','Task',1,'Order','member',1,'also-dead',NULL,'shop',1799404407130,NULL,NULL,NULL,NULL,'{"name":"also-dead"}');
INSERT INTO outbox_message VALUES(72,55,X'01a2f4dc4966767eae3522f1e35a068f','Task',1,'Order','member',2,'behind',NULL,'shop',1799404407147,NULL,NULL,NULL,NULL,'{"name":"behind"}');
INSERT INTO outbox_message VALUES(73,23,X'01a2f4dc497872558f3aac9264e48c9f','Debit',1,'Order','garbled',1,'garbled-answer',NULL,'shop',1799404407180,NULL,NULL,NULL,NULL,'{"name":"garbled-answer"}');
INSERT INTO outbox_message VALUES(74,25,X'01a2f4dc49a67208927dcee5787cbb9d','Debit',1,'Order','silent',1,'silent',NULL,'shop',1799404407229,NULL,NULL,NULL,NULL,'{"name":"silent"}');
INSERT INTO outbox_message VALUES(75,45,X'01a2f4dc49c0724e81134169bc086570','Fee',1,'Order','fees',1,'first',NULL,'shop',1799404407333,NULL,NULL,NULL,NULL,'{"name":"first"}');
INSERT INTO outbox_message VALUES(76,32,X'01a2f4dc4a357145b9b1d877e4f732ab','Paid',1,'Order','paid',1,'before-move',NULL,'shop',1799404407393,NULL,NULL,NULL,NULL,'{"name":"before-move"}');
INSERT INTO outbox_message VALUES(77,20,X'01a2f4dc4a6c701f8b66f603d25df5d8','Entry',1,'Order','ledger',1,'entry',NULL,'shop',1799404407429,NULL,NULL,NULL,NULL,'{"number":1}');
INSERT INTO outbox_message VALUES(78,20,X'01a2f4dc4a9070049c89ea7e336fd458','Entry',1,'Order','ledger',2,'outdated',NULL,'shop',1799404407455,NULL,NULL,NULL,NULL,'{"number":1}');
INSERT INTO outbox_message VALUES(79,20,X'01a2f4dc4aad71eba7ad5974d6034156','Entry',1,'Order','ledger',3,'early',NULL,'shop',1799404407505,NULL,NULL,NULL,NULL,'{"number":3}');
INSERT INTO outbox_message VALUES(80,7,X'01a2f4dc4ffc73d987df4feeef9227ed','Task',1,NULL,NULL,NULL,'final','01a2f4dc-48e4-70a9-b0d8-9a506584efb5','shop',1799404408829,NULL,NULL,'{"eventchain":"[[\"Export -> export (failed)\",1]]"}',NULL,'{"name":"after final"}');
INSERT INTO outbox_message VALUES(81,25,X'01a2f4dca26575b8a767b92854c1d9a2','Coded',1,'Order','coded',1,'garbled-event',NULL,'shop',1799404429928,NULL,NULL,NULL,NULL,'{"name":"garbled-event"}');
INSERT INTO outbox_message VALUES(82,45,X'01a2f4dca3477001a3823f6f92c0fdf3','Fee',1,'Order','fees',1,'reused-key',NULL,'shop',1799404430159,NULL,NULL,NULL,NULL,'{"name":"reused-key"}');
INSERT INTO outbox_message VALUES(83,32,X'01a2f4dca359728383031cbd86aedb48','Paid',1,'Order','paid',2,'after-move',NULL,'shop',1799404430270,NULL,NULL,NULL,NULL,'{"name":"after-move"}');
INSERT INTO outbox_message VALUES(84,6,X'01a2f4dca3c575c6b70c4fb2d3c8d26d','Report',1,NULL,NULL,NULL,'paused',NULL,'shop',1799404430299,NULL,NULL,NULL,NULL,'{"name":"paused"}');
INSERT INTO outbox_message VALUES(85,1,X'01a2f4dca3e1725fa14e4f9c5d8d0b62','Report',1,NULL,NULL,NULL,'cancelled-paused',NULL,'shop',1799404430325,NULL,NULL,NULL,NULL,'{"name":"cancelled-paused"}');
INSERT INTO outbox_message VALUES(86,39,X'01a2f4dcb0f071f8a2d06df64e9a422e','Poison',1,'Order','crashed',1,'crashed',NULL,'shop',1799404433648,NULL,NULL,NULL,NULL,'{"name":"crashed"}');
INSERT INTO outbox_message VALUES(87,7,X'01a2f4dcf45f73fd9bf67ea01e1fa4d0','Export',1,NULL,NULL,NULL,'running',NULL,'shop',1799404450933,NULL,NULL,NULL,NULL,'{"name":"running"}');
INSERT INTO outbox_message VALUES(88,48,X'01a2f4dcf48770fa9515422a3e30e762','Export',1,NULL,NULL,NULL,'cancelled-running',NULL,'shop',1799404450958,NULL,NULL,NULL,NULL,'{"name":"cancelled-running"}');
INSERT INTO outbox_message VALUES(89,9,X'01a2f4dcf49672a6a42b38af97b817b6','Export',1,NULL,NULL,NULL,'retrying',NULL,'shop',1799404451009,NULL,NULL,NULL,NULL,'{"name":"retrying"}');
INSERT INTO outbox_message VALUES(90,14,X'01a2f4dcf4cb739887f2ffb2b3c55a96','Row',1,'File','a',21,'rows',NULL,'shop',1799404451061,NULL,NULL,NULL,NULL,'{"file":"a","number":21}');
INSERT INTO outbox_message VALUES(91,39,X'01a2f4dcf50077faae208b6354e36fe5','Row',1,'File','b',21,'rows',NULL,'shop',1799404451079,NULL,NULL,NULL,NULL,'{"file":"b","number":21}');
INSERT INTO outbox_message VALUES(92,40,X'01a2f4dcf5087607bbe36cb5b782f739','Row',1,'File','c',21,'rows',NULL,'shop',1799404451091,NULL,NULL,NULL,NULL,'{"file":"c","number":21}');
INSERT INTO outbox_message VALUES(93,14,X'01a2f4dcf5137116ad5a7ee76e75ddf8','Row',1,'File','a',22,'rows',NULL,'shop',1799404451099,NULL,NULL,NULL,NULL,'{"file":"a","number":22}');
INSERT INTO outbox_message VALUES(94,39,X'01a2f4dcf51b7429a7ba7586e84aa3b0','Row',1,'File','b',22,'rows',NULL,'shop',1799404451100,NULL,NULL,NULL,NULL,'{"file":"b","number":22}');
INSERT INTO outbox_message VALUES(95,40,X'01a2f4dcf51c7564908f63b22fb7927e','Row',1,'File','c',22,'rows',NULL,'shop',1799404451103,NULL,NULL,NULL,NULL,'{"file":"c","number":22}');
INSERT INTO outbox_message VALUES(96,14,X'01a2f4dcf52c734588f71aadb3e57efc','Row',1,'File','a',23,'rows',NULL,'shop',1799404451116,NULL,NULL,NULL,NULL,'{"file":"a","number":23}');
INSERT INTO outbox_message VALUES(97,39,X'01a2f4dcf52c734588f71aaee8682c66','Row',1,'File','b',23,'rows',NULL,'shop',1799404451117,NULL,NULL,NULL,NULL,'{"file":"b","number":23}');
INSERT INTO outbox_message VALUES(98,40,X'01a2f4dcf531754ea803b654de8beba7','Row',1,'File','c',23,'rows',NULL,'shop',1799404451121,NULL,NULL,NULL,NULL,'{"file":"c","number":23}');
INSERT INTO outbox_message VALUES(99,14,X'01a2f4dcf531754ea803b655827e0af4','Row',1,'File','a',24,'rows',NULL,'shop',1799404451123,NULL,NULL,NULL,NULL,'{"file":"a","number":24}');
INSERT INTO outbox_message VALUES(100,39,X'01a2f4dcf535717db356a7f7cb79996c','Row',1,'File','b',24,'rows',NULL,'shop',1799404451126,NULL,NULL,NULL,NULL,'{"file":"b","number":24}');
INSERT INTO outbox_message VALUES(101,40,X'01a2f4dcf5387201ba5d3d0563dc67ae','Row',1,'File','c',24,'rows',NULL,'shop',1799404451128,NULL,NULL,NULL,NULL,'{"file":"c","number":24}');
INSERT INTO outbox_message VALUES(102,14,X'01a2f4dcf5387201ba5d3d0688ba8173','Row',1,'File','a',25,'rows',NULL,'shop',1799404451131,NULL,NULL,NULL,NULL,'{"file":"a","number":25}');
INSERT INTO outbox_message VALUES(103,39,X'01a2f4dcf53c750e9520fcf1da20555d','Row',1,'File','b',25,'rows',NULL,'shop',1799404451137,NULL,NULL,NULL,NULL,'{"file":"b","number":25}');
INSERT INTO outbox_message VALUES(104,40,X'01a2f4dcf54272b8aa105ef65474380c','Row',1,'File','c',25,'rows',NULL,'shop',1799404451138,NULL,NULL,NULL,NULL,'{"file":"c","number":25}');
INSERT INTO outbox_message VALUES(105,14,X'01a2f4dcf54272b8aa105ef7d5893f5d','Row',1,'File','a',26,'rows',NULL,'shop',1799404451138,NULL,NULL,NULL,NULL,'{"file":"a","number":26}');
INSERT INTO outbox_message VALUES(106,39,X'01a2f4dcf54272b8aa105ef88ff1bd67','Row',1,'File','b',26,'rows',NULL,'shop',1799404451141,NULL,NULL,NULL,NULL,'{"file":"b","number":26}');
INSERT INTO outbox_message VALUES(107,40,X'01a2f4dcf545746c8c5b8b9800b5948d','Row',1,'File','c',26,'rows',NULL,'shop',1799404451142,NULL,NULL,NULL,NULL,'{"file":"c","number":26}');
INSERT INTO outbox_message VALUES(108,14,X'01a2f4dcf54670809ac8de2e30e359aa','Row',1,'File','a',27,'rows',NULL,'shop',1799404451142,NULL,NULL,NULL,NULL,'{"file":"a","number":27}');
INSERT INTO outbox_message VALUES(109,39,X'01a2f4dcf54670809ac8de2f5bceaade','Row',1,'File','b',27,'rows',NULL,'shop',1799404451143,NULL,NULL,NULL,NULL,'{"file":"b","number":27}');
INSERT INTO outbox_message VALUES(110,40,X'01a2f4dcf54877d2aca0f7ada4f738ff','Row',1,'File','c',27,'rows',NULL,'shop',1799404451145,NULL,NULL,NULL,NULL,'{"file":"c","number":27}');
INSERT INTO outbox_message VALUES(111,14,X'01a2f4dcf54d73c7bbcd0f02f03e93b2','Row',1,'File','a',28,'rows',NULL,'shop',1799404451150,NULL,NULL,NULL,NULL,'{"file":"a","number":28}');
INSERT INTO outbox_message VALUES(112,39,X'01a2f4dcf54f77e399f6e76f7f887133','Row',1,'File','b',28,'rows',NULL,'shop',1799404451153,NULL,NULL,NULL,NULL,'{"file":"b","number":28}');
INSERT INTO outbox_message VALUES(113,40,X'01a2f4dcf5597241b0cfc6b9d0a9fbef','Row',1,'File','c',28,'rows',NULL,'shop',1799404451162,NULL,NULL,NULL,NULL,'{"file":"c","number":28}');
INSERT INTO outbox_message VALUES(114,14,X'01a2f4dcf55a75678c6da0ef18c59639','Row',1,'File','a',29,'rows',NULL,'shop',1799404451163,NULL,NULL,NULL,NULL,'{"file":"a","number":29}');
INSERT INTO outbox_message VALUES(115,39,X'01a2f4dcf55b77958dee061c782d2ab1','Row',1,'File','b',29,'rows',NULL,'shop',1799404451166,NULL,NULL,NULL,NULL,'{"file":"b","number":29}');
INSERT INTO outbox_message VALUES(116,40,X'01a2f4dcf55e737ebd61176028cf6cc6','Row',1,'File','c',29,'rows',NULL,'shop',1799404451167,NULL,NULL,NULL,NULL,'{"file":"c","number":29}');
INSERT INTO outbox_message VALUES(117,14,X'01a2f4dcf55f75e08c2941360250253e','Row',1,'File','a',30,'rows',NULL,'shop',1799404451170,NULL,NULL,NULL,NULL,'{"file":"a","number":30}');
INSERT INTO outbox_message VALUES(118,39,X'01a2f4dcf5647029b6819b13ccabcfae','Row',1,'File','b',30,'rows',NULL,'shop',1799404451173,NULL,NULL,NULL,NULL,'{"file":"b","number":30}');
INSERT INTO outbox_message VALUES(119,40,X'01a2f4dcf5657190b924efb5a0cbe861','Row',1,'File','c',30,'rows',NULL,'shop',1799404451176,NULL,NULL,NULL,NULL,'{"file":"c","number":30}');
INSERT INTO outbox_message VALUES(120,14,X'01a2f4dcf568731db6e32130e6d9ae5f','Row',1,'File','a',31,'rows',NULL,'shop',1799404451176,NULL,NULL,NULL,NULL,'{"file":"a","number":31}');
INSERT INTO outbox_message VALUES(121,39,X'01a2f4dcf569711eb8fab398cc8f5423','Row',1,'File','b',31,'rows',NULL,'shop',1799404451179,NULL,NULL,NULL,NULL,'{"file":"b","number":31}');
INSERT INTO outbox_message VALUES(122,40,X'01a2f4dcf56c7693a4499dcb623edcf7','Row',1,'File','c',31,'rows',NULL,'shop',1799404451180,NULL,NULL,NULL,NULL,'{"file":"c","number":31}');
INSERT INTO outbox_message VALUES(123,14,X'01a2f4dcf56c7693a4499dccfdceab82','Row',1,'File','a',32,'rows',NULL,'shop',1799404451180,NULL,NULL,NULL,NULL,'{"file":"a","number":32}');
INSERT INTO outbox_message VALUES(124,39,X'01a2f4dcf56d75b9b1e3a58c35f54f15','Row',1,'File','b',32,'rows',NULL,'shop',1799404451182,NULL,NULL,NULL,NULL,'{"file":"b","number":32}');
INSERT INTO outbox_message VALUES(125,40,X'01a2f4dcf56e761794c361bc27d59313','Row',1,'File','c',32,'rows',NULL,'shop',1799404451183,NULL,NULL,NULL,NULL,'{"file":"c","number":32}');
INSERT INTO outbox_message VALUES(126,14,X'01a2f4dcf56f71709f3fd4ce2dd796ef','Row',1,'File','a',33,'rows',NULL,'shop',1799404451184,NULL,NULL,NULL,NULL,'{"file":"a","number":33}');
INSERT INTO outbox_message VALUES(127,39,X'01a2f4dcf57070d2b4378dd1ace89b3e','Row',1,'File','b',33,'rows',NULL,'shop',1799404451187,NULL,NULL,NULL,NULL,'{"file":"b","number":33}');
INSERT INTO outbox_message VALUES(128,40,X'01a2f4dcf57475b784146c25911abeef','Row',1,'File','c',33,'rows',NULL,'shop',1799404451188,NULL,NULL,NULL,NULL,'{"file":"c","number":33}');
INSERT INTO outbox_message VALUES(129,14,X'01a2f4dcf57475b784146c2642936b41','Row',1,'File','a',34,'rows',NULL,'shop',1799404451192,NULL,NULL,NULL,NULL,'{"file":"a","number":34}');
INSERT INTO outbox_message VALUES(130,39,X'01a2f4dcf5787476b621ef5009a4c637','Row',1,'File','b',34,'rows',NULL,'shop',1799404451192,NULL,NULL,NULL,NULL,'{"file":"b","number":34}');
INSERT INTO outbox_message VALUES(131,40,X'01a2f4dcf5787476b621ef518ba58067','Row',1,'File','c',34,'rows',NULL,'shop',1799404451192,NULL,NULL,NULL,NULL,'{"file":"c","number":34}');
INSERT INTO outbox_message VALUES(132,14,X'01a2f4dcf5787476b621ef52eb1e607a','Row',1,'File','a',35,'rows',NULL,'shop',1799404451193,NULL,NULL,NULL,NULL,'{"file":"a","number":35}');
INSERT INTO outbox_message VALUES(133,39,X'01a2f4dcf57a76b8adacf25757cc3b5e','Row',1,'File','b',35,'rows',NULL,'shop',1799404451194,NULL,NULL,NULL,NULL,'{"file":"b","number":35}');
INSERT INTO outbox_message VALUES(134,40,X'01a2f4dcf57a76b8adacf25836ca8036','Row',1,'File','c',35,'rows',NULL,'shop',1799404451198,NULL,NULL,NULL,NULL,'{"file":"c","number":35}');
INSERT INTO outbox_message VALUES(135,14,X'01a2f4dcf57e74f4a966d58bae1c72dc','Row',1,'File','a',36,'rows',NULL,'shop',1799404451200,NULL,NULL,NULL,NULL,'{"file":"a","number":36}');
INSERT INTO outbox_message VALUES(136,39,X'01a2f4dcf58071b1a06b73d928c55e1d','Row',1,'File','b',36,'rows',NULL,'shop',1799404451202,NULL,NULL,NULL,NULL,'{"file":"b","number":36}');
INSERT INTO outbox_message VALUES(137,40,X'01a2f4dcf58472699fdec2f500791763','Row',1,'File','c',36,'rows',NULL,'shop',1799404451204,NULL,NULL,NULL,NULL,'{"file":"c","number":36}');
INSERT INTO outbox_message VALUES(138,14,X'01a2f4dcf5857771966eedc0d1b29c8e','Row',1,'File','a',37,'rows',NULL,'shop',1799404451209,NULL,NULL,NULL,NULL,'{"file":"a","number":37}');
INSERT INTO outbox_message VALUES(139,39,X'01a2f4dcf5897477bbadf46fb83ade82','Row',1,'File','b',37,'rows',NULL,'shop',1799404451209,NULL,NULL,NULL,NULL,'{"file":"b","number":37}');
INSERT INTO outbox_message VALUES(140,40,X'01a2f4dcf5897477bbadf470c7953c6c','Row',1,'File','c',37,'rows',NULL,'shop',1799404451211,NULL,NULL,NULL,NULL,'{"file":"c","number":37}');
INSERT INTO outbox_message VALUES(141,14,X'01a2f4dcf58b70dea4a1c78bb99f3db4','Row',1,'File','a',38,'rows',NULL,'shop',1799404451211,NULL,NULL,NULL,NULL,'{"file":"a","number":38}');
INSERT INTO outbox_message VALUES(142,39,X'01a2f4dcf58c70e29f2166dff0380945','Row',1,'File','b',38,'rows',NULL,'shop',1799404451216,NULL,NULL,NULL,NULL,'{"file":"b","number":38}');
INSERT INTO outbox_message VALUES(143,40,X'01a2f4dcf5907290a5d6242bc34b35a1','Row',1,'File','c',38,'rows',NULL,'shop',1799404451218,NULL,NULL,NULL,NULL,'{"file":"c","number":38}');
INSERT INTO outbox_message VALUES(144,14,X'01a2f4dcf59374c6ad23686914fa392e','Row',1,'File','a',39,'rows',NULL,'shop',1799404451221,NULL,NULL,NULL,NULL,'{"file":"a","number":39}');
INSERT INTO outbox_message VALUES(145,39,X'01a2f4dcf59675e493a18b786c7233ed','Row',1,'File','b',39,'rows',NULL,'shop',1799404451223,NULL,NULL,NULL,NULL,'{"file":"b","number":39}');
INSERT INTO outbox_message VALUES(146,40,X'01a2f4dcf5977077be0e144686aa9df7','Row',1,'File','c',39,'rows',NULL,'shop',1799404451226,NULL,NULL,NULL,NULL,'{"file":"c","number":39}');
INSERT INTO outbox_message VALUES(147,14,X'01a2f4dcf59b7386a6ac25d58a52f78a','Row',1,'File','a',40,'rows',NULL,'shop',1799404451229,NULL,NULL,NULL,NULL,'{"file":"a","number":40}');
INSERT INTO outbox_message VALUES(148,39,X'01a2f4dcf59d762b841dec2dc18d0571','Row',1,'File','b',40,'rows',NULL,'shop',1799404451231,NULL,NULL,NULL,NULL,'{"file":"b","number":40}');
INSERT INTO outbox_message VALUES(149,40,X'01a2f4dcf59f768984ea06a96437cfaa','Row',1,'File','c',40,'rows',NULL,'shop',1799404451232,NULL,NULL,NULL,NULL,'{"file":"c","number":40}');
INSERT INTO outbox_message VALUES(150,14,X'01a2f4dcf5a0773c8fc6f36e11e9ed49','Row',1,'File','a',41,'rows',NULL,'shop',1799404451235,NULL,NULL,NULL,NULL,'{"file":"a","number":41}');
INSERT INTO outbox_message VALUES(151,39,X'01a2f4dcf5a377d792d18351d6e6e129','Row',1,'File','b',41,'rows',NULL,'shop',1799404451246,NULL,NULL,NULL,NULL,'{"file":"b","number":41}');
INSERT INTO outbox_message VALUES(152,40,X'01a2f4dcf5ae72618a5b7d5b0aa91ded','Row',1,'File','c',41,'rows',NULL,'shop',1799404451248,NULL,NULL,NULL,NULL,'{"file":"c","number":41}');
INSERT INTO outbox_message VALUES(153,14,X'01a2f4dcf5b4705d9b7a03484b51ebea','Row',1,'File','a',42,'rows',NULL,'shop',1799404451253,NULL,NULL,NULL,NULL,'{"file":"a","number":42}');
INSERT INTO outbox_message VALUES(154,39,X'01a2f4dcf5b570fd97f916d0a800dd27','Row',1,'File','b',42,'rows',NULL,'shop',1799404451256,NULL,NULL,NULL,NULL,'{"file":"b","number":42}');
INSERT INTO outbox_message VALUES(155,40,X'01a2f4dcf5b873ce89d3471e70d066a3','Row',1,'File','c',42,'rows',NULL,'shop',1799404451258,NULL,NULL,NULL,NULL,'{"file":"c","number":42}');
INSERT INTO outbox_message VALUES(156,14,X'01a2f4dcf5ba7363a7d55225968cfd4e','Row',1,'File','a',43,'rows',NULL,'shop',1799404451259,NULL,NULL,NULL,NULL,'{"file":"a","number":43}');
INSERT INTO outbox_message VALUES(157,39,X'01a2f4dcf5bc7501a46361cbcc89738f','Row',1,'File','b',43,'rows',NULL,'shop',1799404451261,NULL,NULL,NULL,NULL,'{"file":"b","number":43}');
INSERT INTO outbox_message VALUES(158,40,X'01a2f4dcf5be73d4be417eaa800056cc','Row',1,'File','c',43,'rows',NULL,'shop',1799404451262,NULL,NULL,NULL,NULL,'{"file":"c","number":43}');
INSERT INTO outbox_message VALUES(159,14,X'01a2f4dcf5bf76b08e6f07f1de00dff3','Row',1,'File','a',44,'rows',NULL,'shop',1799404451264,NULL,NULL,NULL,NULL,'{"file":"a","number":44}');
INSERT INTO outbox_message VALUES(160,39,X'01a2f4dcf5c07261b0a43ee12dbeca1d','Row',1,'File','b',44,'rows',NULL,'shop',1799404451264,NULL,NULL,NULL,NULL,'{"file":"b","number":44}');
INSERT INTO outbox_message VALUES(161,40,X'01a2f4dcf5c07261b0a43ee2a37d1adb','Row',1,'File','c',44,'rows',NULL,'shop',1799404451266,NULL,NULL,NULL,NULL,'{"file":"c","number":44}');
INSERT INTO outbox_message VALUES(162,14,X'01a2f4dcf5c370279fdcc0edb2a541ed','Row',1,'File','a',45,'rows',NULL,'shop',1799404451267,NULL,NULL,NULL,NULL,'{"file":"a","number":45}');
INSERT INTO outbox_message VALUES(163,39,X'01a2f4dcf5c370279fdcc0ee11da504d','Row',1,'File','b',45,'rows',NULL,'shop',1799404451267,NULL,NULL,NULL,NULL,'{"file":"b","number":45}');
INSERT INTO outbox_message VALUES(164,40,X'01a2f4dcf5c370279fdcc0ef2308995d','Row',1,'File','c',45,'rows',NULL,'shop',1799404451268,NULL,NULL,NULL,NULL,'{"file":"c","number":45}');
INSERT INTO outbox_message VALUES(165,14,X'01a2f4dcf5c47189ad834fb817172258','Row',1,'File','a',46,'rows',NULL,'shop',1799404451269,NULL,NULL,NULL,NULL,'{"file":"a","number":46}');
INSERT INTO outbox_message VALUES(166,39,X'01a2f4dcf5c676d9b7280817fb4c6412','Row',1,'File','b',46,'rows',NULL,'shop',1799404451271,NULL,NULL,NULL,NULL,'{"file":"b","number":46}');
INSERT INTO outbox_message VALUES(167,40,X'01a2f4dcf5c774c881fa42ddb791dc03','Row',1,'File','c',46,'rows',NULL,'shop',1799404451272,NULL,NULL,NULL,NULL,'{"file":"c","number":46}');
INSERT INTO outbox_message VALUES(168,14,X'01a2f4dcf5c87381a0b5fb01d7db7ffb','Row',1,'File','a',47,'rows',NULL,'shop',1799404451272,NULL,NULL,NULL,NULL,'{"file":"a","number":47}');
INSERT INTO outbox_message VALUES(169,39,X'01a2f4dcf5c9715981c91f17372c9dad','Row',1,'File','b',47,'rows',NULL,'shop',1799404451274,NULL,NULL,NULL,NULL,'{"file":"b","number":47}');
INSERT INTO outbox_message VALUES(170,40,X'01a2f4dcf5cc75729bf0ffc114a7c86f','Row',1,'File','c',47,'rows',NULL,'shop',1799404451276,NULL,NULL,NULL,NULL,'{"file":"c","number":47}');
INSERT INTO outbox_message VALUES(171,14,X'01a2f4dcf5cd702ea7b65e59b48aac0d','Row',1,'File','a',48,'rows',NULL,'shop',1799404451280,NULL,NULL,NULL,NULL,'{"file":"a","number":48}');
INSERT INTO outbox_message VALUES(172,39,X'01a2f4dcf5d075989273d9fe336b6896','Row',1,'File','b',48,'rows',NULL,'shop',1799404451281,NULL,NULL,NULL,NULL,'{"file":"b","number":48}');
INSERT INTO outbox_message VALUES(173,40,X'01a2f4dcf5d1737dbabc5611671ea402','Row',1,'File','c',48,'rows',NULL,'shop',1799404451282,NULL,NULL,NULL,NULL,'{"file":"c","number":48}');
INSERT INTO outbox_message VALUES(174,14,X'01a2f4dcf5d2704b897ac669211a7d37','Row',1,'File','a',49,'rows',NULL,'shop',1799404451282,NULL,NULL,NULL,NULL,'{"file":"a","number":49}');
INSERT INTO outbox_message VALUES(175,39,X'01a2f4dcf5d371708292ca3b1915e196','Row',1,'File','b',49,'rows',NULL,'shop',1799404451285,NULL,NULL,NULL,NULL,'{"file":"b","number":49}');
INSERT INTO outbox_message VALUES(176,40,X'01a2f4dcf5d57025ad9e1cd570fed4f3','Row',1,'File','c',49,'rows',NULL,'shop',1799404451287,NULL,NULL,NULL,NULL,'{"file":"c","number":49}');
INSERT INTO outbox_message VALUES(177,14,X'01a2f4dcf5d7760c97200c294bdf1896','Row',1,'File','a',50,'rows',NULL,'shop',1799404451287,NULL,NULL,NULL,NULL,'{"file":"a","number":50}');
INSERT INTO outbox_message VALUES(178,39,X'01a2f4dcf5d87088b946f3797e8c2207','Row',1,'File','b',50,'rows',NULL,'shop',1799404451289,NULL,NULL,NULL,NULL,'{"file":"b","number":50}');
INSERT INTO outbox_message VALUES(179,40,X'01a2f4dcf5d976b8830b6a478440cb1d','Row',1,'File','c',50,'rows',NULL,'shop',1799404451295,NULL,NULL,NULL,NULL,'{"file":"c","number":50}');
INSERT INTO outbox_message VALUES(180,14,X'01a2f4dcf5df755dbe7d6a549761f9f0','Row',1,'File','a',51,'rows',NULL,'shop',1799404451295,NULL,NULL,NULL,NULL,'{"file":"a","number":51}');
INSERT INTO outbox_message VALUES(181,39,X'01a2f4dcf5e074078f1fc2b37827f6d0','Row',1,'File','b',51,'rows',NULL,'shop',1799404451296,NULL,NULL,NULL,NULL,'{"file":"b","number":51}');
INSERT INTO outbox_message VALUES(182,40,X'01a2f4dcf5e074078f1fc2b4069781e8','Row',1,'File','c',51,'rows',NULL,'shop',1799404451296,NULL,NULL,NULL,NULL,'{"file":"c","number":51}');
INSERT INTO outbox_message VALUES(183,14,X'01a2f4dcf5e074078f1fc2b5f0f58979','Row',1,'File','a',52,'rows',NULL,'shop',1799404451298,NULL,NULL,NULL,NULL,'{"file":"a","number":52}');
INSERT INTO outbox_message VALUES(184,39,X'01a2f4dcf5e27433b1fe042044872361','Row',1,'File','b',52,'rows',NULL,'shop',1799404451298,NULL,NULL,NULL,NULL,'{"file":"b","number":52}');
INSERT INTO outbox_message VALUES(185,40,X'01a2f4dcf5e47764acab3711d8859799','Row',1,'File','c',52,'rows',NULL,'shop',1799404451300,NULL,NULL,NULL,NULL,'{"file":"c","number":52}');
INSERT INTO outbox_message VALUES(186,14,X'01a2f4dcf5e47764acab37127035b5f9','Row',1,'File','a',53,'rows',NULL,'shop',1799404451301,NULL,NULL,NULL,NULL,'{"file":"a","number":53}');
INSERT INTO outbox_message VALUES(187,39,X'01a2f4dcf5e570c487f1c0864e83fca2','Row',1,'File','b',53,'rows',NULL,'shop',1799404451301,NULL,NULL,NULL,NULL,'{"file":"b","number":53}');
INSERT INTO outbox_message VALUES(188,40,X'01a2f4dcf5e570c487f1c0874729fde7','Row',1,'File','c',53,'rows',NULL,'shop',1799404451303,NULL,NULL,NULL,NULL,'{"file":"c","number":53}');
INSERT INTO outbox_message VALUES(189,14,X'01a2f4dcf5e871b7bfdc2f03986860e6','Row',1,'File','a',54,'rows',NULL,'shop',1799404451305,NULL,NULL,NULL,NULL,'{"file":"a","number":54}');
INSERT INTO outbox_message VALUES(190,39,X'01a2f4dcf5e976a3bab899b8185f8eb6','Row',1,'File','b',54,'rows',NULL,'shop',1799404451305,NULL,NULL,NULL,NULL,'{"file":"b","number":54}');
INSERT INTO outbox_message VALUES(191,40,X'01a2f4dcf5e976a3bab899b9939df34e','Row',1,'File','c',54,'rows',NULL,'shop',1799404451306,NULL,NULL,NULL,NULL,'{"file":"c","number":54}');
INSERT INTO outbox_message VALUES(192,14,X'01a2f4dcf5ea7626a00bc7f2135a9aaf','Row',1,'File','a',55,'rows',NULL,'shop',1799404451308,NULL,NULL,NULL,NULL,'{"file":"a","number":55}');
INSERT INTO outbox_message VALUES(193,39,X'01a2f4dcf5ec75eab466a003891f9d91','Row',1,'File','b',55,'rows',NULL,'shop',1799404451308,NULL,NULL,NULL,NULL,'{"file":"b","number":55}');
INSERT INTO outbox_message VALUES(194,40,X'01a2f4dcf5ec75eab466a004c0f2e540','Row',1,'File','c',55,'rows',NULL,'shop',1799404451308,NULL,NULL,NULL,NULL,'{"file":"c","number":55}');
INSERT INTO outbox_message VALUES(195,14,X'01a2f4dcf5ed726fb5d3e82c4c0c5d02','Row',1,'File','a',56,'rows',NULL,'shop',1799404451309,NULL,NULL,NULL,NULL,'{"file":"a","number":56}');
INSERT INTO outbox_message VALUES(196,39,X'01a2f4dcf5ed726fb5d3e82dc5be3108','Row',1,'File','b',56,'rows',NULL,'shop',1799404451310,NULL,NULL,NULL,NULL,'{"file":"b","number":56}');
INSERT INTO outbox_message VALUES(197,40,X'01a2f4dcf5ee77e899f3528f074a2904','Row',1,'File','c',56,'rows',NULL,'shop',1799404451313,NULL,NULL,NULL,NULL,'{"file":"c","number":56}');
INSERT INTO outbox_message VALUES(198,14,X'01a2f4dcf5f17714a6bf42b2372e0ec3','Row',1,'File','a',57,'rows',NULL,'shop',1799404451313,NULL,NULL,NULL,NULL,'{"file":"a","number":57}');
INSERT INTO outbox_message VALUES(199,39,X'01a2f4dcf5f17714a6bf42b381442ebc','Row',1,'File','b',57,'rows',NULL,'shop',1799404451314,NULL,NULL,NULL,NULL,'{"file":"b","number":57}');
INSERT INTO outbox_message VALUES(200,40,X'01a2f4dcf5f27061960ffbcd2783d647','Row',1,'File','c',57,'rows',NULL,'shop',1799404451314,NULL,NULL,NULL,NULL,'{"file":"c","number":57}');
INSERT INTO outbox_message VALUES(201,14,X'01a2f4dcf5f27061960ffbce48bc7d27','Row',1,'File','a',58,'rows',NULL,'shop',1799404451314,NULL,NULL,NULL,NULL,'{"file":"a","number":58}');
INSERT INTO outbox_message VALUES(202,39,X'01a2f4dcf5f27061960ffbcf90a25674','Row',1,'File','b',58,'rows',NULL,'shop',1799404451315,NULL,NULL,NULL,NULL,'{"file":"b","number":58}');
INSERT INTO outbox_message VALUES(203,40,X'01a2f4dcf5f377569d2a4cadd20d9e25','Row',1,'File','c',58,'rows',NULL,'shop',1799404451316,NULL,NULL,NULL,NULL,'{"file":"c","number":58}');
INSERT INTO outbox_message VALUES(204,14,X'01a2f4dcf5f571578712b90b9e01d090','Row',1,'File','a',59,'rows',NULL,'shop',1799404451318,NULL,NULL,NULL,NULL,'{"file":"a","number":59}');
INSERT INTO outbox_message VALUES(205,39,X'01a2f4dcf5f67211bee8dbe519370028','Row',1,'File','b',59,'rows',NULL,'shop',1799404451318,NULL,NULL,NULL,NULL,'{"file":"b","number":59}');
INSERT INTO outbox_message VALUES(206,40,X'01a2f4dcf5f67211bee8dbe6d4b613f5','Row',1,'File','c',59,'rows',NULL,'shop',1799404451320,NULL,NULL,NULL,NULL,'{"file":"c","number":59}');
INSERT INTO outbox_message VALUES(207,14,X'01a2f4dcf5f8721f9d18a41abcb8e15e','Row',1,'File','a',60,'rows',NULL,'shop',1799404451323,NULL,NULL,NULL,NULL,'{"file":"a","number":60}');
INSERT INTO outbox_message VALUES(208,39,X'01a2f4dcf5fb76558a6248e15a882831','Row',1,'File','b',60,'rows',NULL,'shop',1799404451323,NULL,NULL,NULL,NULL,'{"file":"b","number":60}');
INSERT INTO outbox_message VALUES(209,40,X'01a2f4dcf5fb76558a6248e2700d287e','Row',1,'File','c',60,'rows',NULL,'shop',1799404451323,NULL,NULL,NULL,NULL,'{"file":"c","number":60}');
INSERT INTO outbox_message VALUES(210,14,X'01a2f4dcf5fc72d78ee00c2bf6706caf','Row',1,'File','a',61,'rows',NULL,'shop',1799404451325,NULL,NULL,NULL,NULL,'{"file":"a","number":61}');
INSERT INTO outbox_message VALUES(211,39,X'01a2f4dcf5fd7326a834cc45f3e8df1d','Row',1,'File','b',61,'rows',NULL,'shop',1799404451326,NULL,NULL,NULL,NULL,'{"file":"b","number":61}');
INSERT INTO outbox_message VALUES(212,40,X'01a2f4dcf5fe76f3bd70d4c2a69d928b','Row',1,'File','c',61,'rows',NULL,'shop',1799404451327,NULL,NULL,NULL,NULL,'{"file":"c","number":61}');
INSERT INTO outbox_message VALUES(213,14,X'01a2f4dcf5ff7503b2f8be5cff8e8ea6','Row',1,'File','a',62,'rows',NULL,'shop',1799404451329,NULL,NULL,NULL,NULL,'{"file":"a","number":62}');
INSERT INTO outbox_message VALUES(214,39,X'01a2f4dcf60175d787bb39793cc2406e','Row',1,'File','b',62,'rows',NULL,'shop',1799404451329,NULL,NULL,NULL,NULL,'{"file":"b","number":62}');
INSERT INTO outbox_message VALUES(215,40,X'01a2f4dcf60175d787bb397a3e2bf49f','Row',1,'File','c',62,'rows',NULL,'shop',1799404451330,NULL,NULL,NULL,NULL,'{"file":"c","number":62}');
INSERT INTO outbox_message VALUES(216,14,X'01a2f4dcf60275eb91bfa82d3593fea6','Row',1,'File','a',63,'rows',NULL,'shop',1799404451334,NULL,NULL,NULL,NULL,'{"file":"a","number":63}');
INSERT INTO outbox_message VALUES(217,39,X'01a2f4dcf606707f90ec37adc8076840','Row',1,'File','b',63,'rows',NULL,'shop',1799404451334,NULL,NULL,NULL,NULL,'{"file":"b","number":63}');
INSERT INTO outbox_message VALUES(218,40,X'01a2f4dcf606707f90ec37ae380d016f','Row',1,'File','c',63,'rows',NULL,'shop',1799404451336,NULL,NULL,NULL,NULL,'{"file":"c","number":63}');
INSERT INTO outbox_message VALUES(219,14,X'01a2f4dcf6087678bc5b061bb59cd599','Row',1,'File','a',64,'rows',NULL,'shop',1799404451336,NULL,NULL,NULL,NULL,'{"file":"a","number":64}');
INSERT INTO outbox_message VALUES(220,39,X'01a2f4dcf6087678bc5b061cea4e16b9','Row',1,'File','b',64,'rows',NULL,'shop',1799404451338,NULL,NULL,NULL,NULL,'{"file":"b","number":64}');
INSERT INTO outbox_message VALUES(221,40,X'01a2f4dcf60b75169d28aeeb7a6b80a2','Row',1,'File','c',64,'rows',NULL,'shop',1799404451339,NULL,NULL,NULL,NULL,'{"file":"c","number":64}');
INSERT INTO outbox_message VALUES(222,14,X'01a2f4dcf60b75169d28aeec06d1a84f','Row',1,'File','a',65,'rows',NULL,'shop',1799404451340,NULL,NULL,NULL,NULL,'{"file":"a","number":65}');
INSERT INTO outbox_message VALUES(223,39,X'01a2f4dcf60d77e2a32240469988be66','Row',1,'File','b',65,'rows',NULL,'shop',1799404451342,NULL,NULL,NULL,NULL,'{"file":"b","number":65}');
INSERT INTO outbox_message VALUES(224,40,X'01a2f4dcf60e7178a1e9c7168f1be7a5','Row',1,'File','c',65,'rows',NULL,'shop',1799404451343,NULL,NULL,NULL,NULL,'{"file":"c","number":65}');
INSERT INTO outbox_message VALUES(225,14,X'01a2f4dcf60f73a2bc746712321969a9','Row',1,'File','a',66,'rows',NULL,'shop',1799404451343,NULL,NULL,NULL,NULL,'{"file":"a","number":66}');
INSERT INTO outbox_message VALUES(226,39,X'01a2f4dcf60f73a2bc746713739429ea','Row',1,'File','b',66,'rows',NULL,'shop',1799404451344,NULL,NULL,NULL,NULL,'{"file":"b","number":66}');
INSERT INTO outbox_message VALUES(227,40,X'01a2f4dcf6107696bdf411169f8dff5b','Row',1,'File','c',66,'rows',NULL,'shop',1799404451344,NULL,NULL,NULL,NULL,'{"file":"c","number":66}');
INSERT INTO outbox_message VALUES(228,14,X'01a2f4dcf611774685013ae18664a565','Row',1,'File','a',67,'rows',NULL,'shop',1799404451345,NULL,NULL,NULL,NULL,'{"file":"a","number":67}');
INSERT INTO outbox_message VALUES(229,39,X'01a2f4dcf611774685013ae2cef78e80','Row',1,'File','b',67,'rows',NULL,'shop',1799404451348,NULL,NULL,NULL,NULL,'{"file":"b","number":67}');
INSERT INTO outbox_message VALUES(230,40,X'01a2f4dcf61476c9aae42684b0ad74b7','Row',1,'File','c',67,'rows',NULL,'shop',1799404451348,NULL,NULL,NULL,NULL,'{"file":"c","number":67}');
INSERT INTO outbox_message VALUES(231,14,X'01a2f4dcf61476c9aae42685c84791b1','Row',1,'File','a',68,'rows',NULL,'shop',1799404451348,NULL,NULL,NULL,NULL,'{"file":"a","number":68}');
INSERT INTO outbox_message VALUES(232,39,X'01a2f4dcf61575aaa3005318de70fffb','Row',1,'File','b',68,'rows',NULL,'shop',1799404451351,NULL,NULL,NULL,NULL,'{"file":"b","number":68}');
INSERT INTO outbox_message VALUES(233,40,X'01a2f4dcf61770d0bec3f3b17fec0acb','Row',1,'File','c',68,'rows',NULL,'shop',1799404451351,NULL,NULL,NULL,NULL,'{"file":"c","number":68}');
INSERT INTO outbox_message VALUES(234,14,X'01a2f4dcf61e75688409f591dcc0b8d1','Row',1,'File','a',69,'rows',NULL,'shop',1799404451359,NULL,NULL,NULL,NULL,'{"file":"a","number":69}');
INSERT INTO outbox_message VALUES(235,39,X'01a2f4dcf61f76f29fc838fec5c97411','Row',1,'File','b',69,'rows',NULL,'shop',1799404451359,NULL,NULL,NULL,NULL,'{"file":"b","number":69}');
INSERT INTO outbox_message VALUES(236,40,X'01a2f4dcf61f76f29fc838ff471280f8','Row',1,'File','c',69,'rows',NULL,'shop',1799404451365,NULL,NULL,NULL,NULL,'{"file":"c","number":69}');
INSERT INTO outbox_message VALUES(237,14,X'01a2f4dcf626708980d84870dbe24f83','Row',1,'File','a',70,'rows',NULL,'shop',1799404451366,NULL,NULL,NULL,NULL,'{"file":"a","number":70}');
INSERT INTO outbox_message VALUES(238,39,X'01a2f4dcf626708980d84871a228d831','Row',1,'File','b',70,'rows',NULL,'shop',1799404451366,NULL,NULL,NULL,NULL,'{"file":"b","number":70}');
INSERT INTO outbox_message VALUES(239,40,X'01a2f4dcf6277700a0cab3094b2d4ad0','Row',1,'File','c',70,'rows',NULL,'shop',1799404451369,NULL,NULL,NULL,NULL,'{"file":"c","number":70}');
INSERT INTO outbox_message VALUES(240,14,X'01a2f4dcf6297641bfa8991ec127720b','Row',1,'File','a',71,'rows',NULL,'shop',1799404451369,NULL,NULL,NULL,NULL,'{"file":"a","number":71}');
INSERT INTO outbox_message VALUES(241,39,X'01a2f4dcf62a728cbe6aae5ec661ccc7','Row',1,'File','b',71,'rows',NULL,'shop',1799404451371,NULL,NULL,NULL,NULL,'{"file":"b","number":71}');
INSERT INTO outbox_message VALUES(242,40,X'01a2f4dcf62b7518b9bef842039e791c','Row',1,'File','c',71,'rows',NULL,'shop',1799404451371,NULL,NULL,NULL,NULL,'{"file":"c","number":71}');
INSERT INTO outbox_message VALUES(243,14,X'01a2f4dcf62c744eb5f9a9c2db0db662','Row',1,'File','a',72,'rows',NULL,'shop',1799404451373,NULL,NULL,NULL,NULL,'{"file":"a","number":72}');
INSERT INTO outbox_message VALUES(244,39,X'01a2f4dcf631744686be62fad5ab4ae8','Row',1,'File','b',72,'rows',NULL,'shop',1799404451377,NULL,NULL,NULL,NULL,'{"file":"b","number":72}');
INSERT INTO outbox_message VALUES(245,40,X'01a2f4dcf631744686be62fb5a10eaa3','Row',1,'File','c',72,'rows',NULL,'shop',1799404451377,NULL,NULL,NULL,NULL,'{"file":"c","number":72}');
INSERT INTO outbox_message VALUES(246,14,X'01a2f4dcf63276b0921b05d6ee51e8da','Row',1,'File','a',73,'rows',NULL,'shop',1799404451378,NULL,NULL,NULL,NULL,'{"file":"a","number":73}');
INSERT INTO outbox_message VALUES(247,39,X'01a2f4dcf63276b0921b05d72041f33e','Row',1,'File','b',73,'rows',NULL,'shop',1799404451379,NULL,NULL,NULL,NULL,'{"file":"b","number":73}');
INSERT INTO outbox_message VALUES(248,40,X'01a2f4dcf6347626acad4dfc81ffd18c','Row',1,'File','c',73,'rows',NULL,'shop',1799404451382,NULL,NULL,NULL,NULL,'{"file":"c","number":73}');
INSERT INTO outbox_message VALUES(249,14,X'01a2f4dcf63676dc808cc28b032efe4f','Row',1,'File','a',74,'rows',NULL,'shop',1799404451382,NULL,NULL,NULL,NULL,'{"file":"a","number":74}');
INSERT INTO outbox_message VALUES(250,39,X'01a2f4dcf63772a88b5c98bc6f6e6772','Row',1,'File','b',74,'rows',NULL,'shop',1799404451384,NULL,NULL,NULL,NULL,'{"file":"b","number":74}');
INSERT INTO outbox_message VALUES(251,40,X'01a2f4dcf6387223ab5ba260da67acd6','Row',1,'File','c',74,'rows',NULL,'shop',1799404451384,NULL,NULL,NULL,NULL,'{"file":"c","number":74}');
INSERT INTO outbox_message VALUES(252,14,X'01a2f4dcf6387223ab5ba2612bd162e7','Row',1,'File','a',75,'rows',NULL,'shop',1799404451387,NULL,NULL,NULL,NULL,'{"file":"a","number":75}');
INSERT INTO outbox_message VALUES(253,39,X'01a2f4dcf63b74ac8fed41dace831ca1','Row',1,'File','b',75,'rows',NULL,'shop',1799404451387,NULL,NULL,NULL,NULL,'{"file":"b","number":75}');
INSERT INTO outbox_message VALUES(254,40,X'01a2f4dcf63b74ac8fed41db88f19410','Row',1,'File','c',75,'rows',NULL,'shop',1799404451388,NULL,NULL,NULL,NULL,'{"file":"c","number":75}');
INSERT INTO outbox_message VALUES(255,14,X'01a2f4dcf63c72718e343fb77770050a','Row',1,'File','a',76,'rows',NULL,'shop',1799404451388,NULL,NULL,NULL,NULL,'{"file":"a","number":76}');
INSERT INTO outbox_message VALUES(256,39,X'01a2f4dcf63c72718e343fb8d25c3904','Row',1,'File','b',76,'rows',NULL,'shop',1799404451388,NULL,NULL,NULL,NULL,'{"file":"b","number":76}');
INSERT INTO outbox_message VALUES(257,40,X'01a2f4dcf63d7235a4b69408e9bf5b41','Row',1,'File','c',76,'rows',NULL,'shop',1799404451389,NULL,NULL,NULL,NULL,'{"file":"c","number":76}');
INSERT INTO outbox_message VALUES(258,14,X'01a2f4dcf63d7235a4b69409188769f0','Row',1,'File','a',77,'rows',NULL,'shop',1799404451389,NULL,NULL,NULL,NULL,'{"file":"a","number":77}');
INSERT INTO outbox_message VALUES(259,39,X'01a2f4dcf63d7235a4b6940a90c285b2','Row',1,'File','b',77,'rows',NULL,'shop',1799404451391,NULL,NULL,NULL,NULL,'{"file":"b","number":77}');
INSERT INTO outbox_message VALUES(260,40,X'01a2f4dcf63f734d892286fbd9eca7f5','Row',1,'File','c',77,'rows',NULL,'shop',1799404451391,NULL,NULL,NULL,NULL,'{"file":"c","number":77}');
INSERT INTO outbox_message VALUES(261,14,X'01a2f4dcf63f734d892286fc4962d6ee','Row',1,'File','a',78,'rows',NULL,'shop',1799404451391,NULL,NULL,NULL,NULL,'{"file":"a","number":78}');
INSERT INTO outbox_message VALUES(262,39,X'01a2f4dcf63f734d892286fd72c7b2fc','Row',1,'File','b',78,'rows',NULL,'shop',1799404451392,NULL,NULL,NULL,NULL,'{"file":"b","number":78}');
INSERT INTO outbox_message VALUES(263,40,X'01a2f4dcf64072fea0778dfe105c468d','Row',1,'File','c',78,'rows',NULL,'shop',1799404451398,NULL,NULL,NULL,NULL,'{"file":"c","number":78}');
INSERT INTO outbox_message VALUES(264,14,X'01a2f4dcf6477111a0a3e90b0a014629','Row',1,'File','a',79,'rows',NULL,'shop',1799404451399,NULL,NULL,NULL,NULL,'{"file":"a","number":79}');
INSERT INTO outbox_message VALUES(265,39,X'01a2f4dcf6477111a0a3e90cc75018fd','Row',1,'File','b',79,'rows',NULL,'shop',1799404451399,NULL,NULL,NULL,NULL,'{"file":"b","number":79}');
INSERT INTO outbox_message VALUES(266,40,X'01a2f4dcf6477111a0a3e90d4adb7c7b','Row',1,'File','c',79,'rows',NULL,'shop',1799404451400,NULL,NULL,NULL,NULL,'{"file":"c","number":79}');
INSERT INTO outbox_message VALUES(267,14,X'01a2f4dcf64877f6a09a9f847e658b03','Row',1,'File','a',80,'rows',NULL,'shop',1799404451400,NULL,NULL,NULL,NULL,'{"file":"a","number":80}');
INSERT INTO outbox_message VALUES(268,39,X'01a2f4dcf64877f6a09a9f85af7b3a78','Row',1,'File','b',80,'rows',NULL,'shop',1799404451400,NULL,NULL,NULL,NULL,'{"file":"b","number":80}');
INSERT INTO outbox_message VALUES(269,40,X'01a2f4dcf649752c98749db66e81f6e0','Row',1,'File','c',80,'rows',NULL,'shop',1799404451401,NULL,NULL,NULL,NULL,'{"file":"c","number":80}');
INSERT INTO outbox_message VALUES(270,14,X'01a2f4dcf649752c98749db7cd287ea6','Row',1,'File','a',81,'rows',NULL,'shop',1799404451403,NULL,NULL,NULL,NULL,'{"file":"a","number":81}');
INSERT INTO outbox_message VALUES(271,39,X'01a2f4dcf64b700ab53208130394a034','Row',1,'File','b',81,'rows',NULL,'shop',1799404451403,NULL,NULL,NULL,NULL,'{"file":"b","number":81}');
INSERT INTO outbox_message VALUES(272,40,X'01a2f4dcf64b700ab532081493649c36','Row',1,'File','c',81,'rows',NULL,'shop',1799404451403,NULL,NULL,NULL,NULL,'{"file":"c","number":81}');
INSERT INTO outbox_message VALUES(273,14,X'01a2f4dcf64b700ab5320815a455da6d','Row',1,'File','a',82,'rows',NULL,'shop',1799404451404,NULL,NULL,NULL,NULL,'{"file":"a","number":82}');
INSERT INTO outbox_message VALUES(274,39,X'01a2f4dcf64c76309b5c483746cf77ec','Row',1,'File','b',82,'rows',NULL,'shop',1799404451404,NULL,NULL,NULL,NULL,'{"file":"b","number":82}');
INSERT INTO outbox_message VALUES(275,40,X'01a2f4dcf64d707caf1e0ca48e184091','Row',1,'File','c',82,'rows',NULL,'shop',1799404451405,NULL,NULL,NULL,NULL,'{"file":"c","number":82}');
INSERT INTO outbox_message VALUES(276,14,X'01a2f4dcf64f73a4af7fd61c5051c281','Row',1,'File','a',83,'rows',NULL,'shop',1799404451407,NULL,NULL,NULL,NULL,'{"file":"a","number":83}');
INSERT INTO outbox_message VALUES(277,39,X'01a2f4dcf64f73a4af7fd61dfd675100','Row',1,'File','b',83,'rows',NULL,'shop',1799404451407,NULL,NULL,NULL,NULL,'{"file":"b","number":83}');
INSERT INTO outbox_message VALUES(278,40,X'01a2f4dcf65070929bd1a5a24940650a','Row',1,'File','c',83,'rows',NULL,'shop',1799404451408,NULL,NULL,NULL,NULL,'{"file":"c","number":83}');
INSERT INTO outbox_message VALUES(279,14,X'01a2f4dcf65070929bd1a5a36715e8bf','Row',1,'File','a',84,'rows',NULL,'shop',1799404451410,NULL,NULL,NULL,NULL,'{"file":"a","number":84}');
INSERT INTO outbox_message VALUES(280,39,X'01a2f4dcf65277baaa58c34dea3c6668','Row',1,'File','b',84,'rows',NULL,'shop',1799404451410,NULL,NULL,NULL,NULL,'{"file":"b","number":84}');
INSERT INTO outbox_message VALUES(281,40,X'01a2f4dcf65277baaa58c34e3e27f523','Row',1,'File','c',84,'rows',NULL,'shop',1799404451410,NULL,NULL,NULL,NULL,'{"file":"c","number":84}');
INSERT INTO outbox_message VALUES(282,14,X'01a2f4dcf653768c968b9d69d859dcbd','Row',1,'File','a',85,'rows',NULL,'shop',1799404451411,NULL,NULL,NULL,NULL,'{"file":"a","number":85}');
INSERT INTO outbox_message VALUES(283,39,X'01a2f4dcf65474f18c40a7e83f60f376','Row',1,'File','b',85,'rows',NULL,'shop',1799404451412,NULL,NULL,NULL,NULL,'{"file":"b","number":85}');
INSERT INTO outbox_message VALUES(284,40,X'01a2f4dcf65474f18c40a7e93498add4','Row',1,'File','c',85,'rows',NULL,'shop',1799404451415,NULL,NULL,NULL,NULL,'{"file":"c","number":85}');
INSERT INTO outbox_message VALUES(285,14,X'01a2f4dcf657713daa8d2d39535a3929','Row',1,'File','a',86,'rows',NULL,'shop',1799404451415,NULL,NULL,NULL,NULL,'{"file":"a","number":86}');
INSERT INTO outbox_message VALUES(286,39,X'01a2f4dcf657713daa8d2d3a4a65001d','Row',1,'File','b',86,'rows',NULL,'shop',1799404451416,NULL,NULL,NULL,NULL,'{"file":"b","number":86}');
INSERT INTO outbox_message VALUES(287,40,X'01a2f4dcf658717382744f6f2cc45cc3','Row',1,'File','c',86,'rows',NULL,'shop',1799404451416,NULL,NULL,NULL,NULL,'{"file":"c","number":86}');
INSERT INTO outbox_message VALUES(288,14,X'01a2f4dcf658717382744f7041cc020f','Row',1,'File','a',87,'rows',NULL,'shop',1799404451416,NULL,NULL,NULL,NULL,'{"file":"a","number":87}');
INSERT INTO outbox_message VALUES(289,39,X'01a2f4dcf65975db88bf814e2709163d','Row',1,'File','b',87,'rows',NULL,'shop',1799404451417,NULL,NULL,NULL,NULL,'{"file":"b","number":87}');
INSERT INTO outbox_message VALUES(290,40,X'01a2f4dcf65975db88bf814fdcf6f7b4','Row',1,'File','c',87,'rows',NULL,'shop',1799404451417,NULL,NULL,NULL,NULL,'{"file":"c","number":87}');
INSERT INTO outbox_message VALUES(291,14,X'01a2f4dcf65a76e0ade7faa1e17240f8','Row',1,'File','a',88,'rows',NULL,'shop',1799404451418,NULL,NULL,NULL,NULL,'{"file":"a","number":88}');
INSERT INTO outbox_message VALUES(292,39,X'01a2f4dcf65b76c892cdae30c4268886','Row',1,'File','b',88,'rows',NULL,'shop',1799404451419,NULL,NULL,NULL,NULL,'{"file":"b","number":88}');
INSERT INTO outbox_message VALUES(293,40,X'01a2f4dcf65d71d39948668417ea2c59','Row',1,'File','c',88,'rows',NULL,'shop',1799404451423,NULL,NULL,NULL,NULL,'{"file":"c","number":88}');
INSERT INTO outbox_message VALUES(294,14,X'01a2f4dcf65f7643ad130c442b1b0dd5','Row',1,'File','a',89,'rows',NULL,'shop',1799404451423,NULL,NULL,NULL,NULL,'{"file":"a","number":89}');
INSERT INTO outbox_message VALUES(295,39,X'01a2f4dcf65f7643ad130c45056e8da5','Row',1,'File','b',89,'rows',NULL,'shop',1799404451423,NULL,NULL,NULL,NULL,'{"file":"b","number":89}');
INSERT INTO outbox_message VALUES(296,40,X'01a2f4dcf6607369b4248074a1f6f8a2','Row',1,'File','c',89,'rows',NULL,'shop',1799404451424,NULL,NULL,NULL,NULL,'{"file":"c","number":89}');
INSERT INTO outbox_message VALUES(297,14,X'01a2f4dcf6607369b4248075c5df894b','Row',1,'File','a',90,'rows',NULL,'shop',1799404451424,NULL,NULL,NULL,NULL,'{"file":"a","number":90}');
INSERT INTO outbox_message VALUES(298,39,X'01a2f4dcf6607369b424807682dbbbe4','Row',1,'File','b',90,'rows',NULL,'shop',1799404451427,NULL,NULL,NULL,NULL,'{"file":"b","number":90}');
INSERT INTO outbox_message VALUES(299,40,X'01a2f4dcf663774d8ff9d3e50945bc96','Row',1,'File','c',90,'rows',NULL,'shop',1799404451427,NULL,NULL,NULL,NULL,'{"file":"c","number":90}');
INSERT INTO outbox_message VALUES(300,1,X'01a2f4dd130871f2a7f9e6d99ed657b2','Text',1,NULL,NULL,NULL,'text-1',NULL,'shop',1799404460764,NULL,NULL,NULL,NULL,'{"name":"text-1"}');
INSERT INTO outbox_message VALUES(301,32,X'01a2f4dd786c7530b726e7ca61978d8b','Text',1,NULL,NULL,NULL,'text-2',NULL,'shop',1799404487624,NULL,NULL,NULL,NULL,'{"name":"text-2"}');
INSERT INTO outbox_message VALUES(302,62,X'01a2f4dd83cd7386a0a95afbd8519246','Text',1,NULL,NULL,NULL,'text-3',NULL,'shop',1799404490839,NULL,NULL,NULL,NULL,'{"name":"text-3"}');
INSERT INTO outbox_message VALUES(303,40,X'01a2f4ddc56971e881d1a1caa194267f','Charge',1,NULL,NULL,NULL,'killed',NULL,'shop',1799404507265,NULL,NULL,NULL,NULL,'{"name":"killed"}');
INSERT INTO outbox_message VALUES(304,60,X'01a2f4ddd08c7491a5c59980f3d27590','Charge',1,NULL,NULL,NULL,'answered',NULL,'shop',1799404510499,NULL,NULL,NULL,NULL,'{"name":"answered"}');
INSERT INTO outbox_message VALUES(305,32,X'01a2f4de47e2740d911c549dcf0e2493','Task',1,NULL,NULL,NULL,'unread',NULL,'shop',1799404537829,NULL,NULL,NULL,NULL,'{"name":"unread"}');
INSERT INTO outbox_message VALUES(306,17,X'01a2f4de47e777bb875d6f4dff626aee','Task',1,NULL,NULL,NULL,'cancelled-unread',NULL,'shop',1799404537832,NULL,NULL,NULL,NULL,'{"name":"cancelled-unread"}');
INSERT INTO outbox_message VALUES(307,43,X'01a2f4de47f272588e1ff07ee37c3274','depot.dock-rated',1,'Depot','1',4,'depot',NULL,'shop',1799404537844,NULL,NULL,NULL,NULL,'{"dock":2,"stars":3}');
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
INSERT INTO outbox_scheduled VALUES(3,3376204537805,0,X'01a2f4de47cc76668b13fa9a7937ea56','Task',1,NULL,NULL,NULL,'far',NULL,'shop',1799404537805,NULL,NULL,NULL,NULL,'{"name":"far"}');
INSERT INTO outbox_scheduled VALUES(4,3376204537808,21,X'01a2f4de47d0733cbf56929f9fc7f335','Task',1,NULL,NULL,NULL,'cancelled-far',NULL,'shop',1799404537808,NULL,NULL,NULL,NULL,'{"name":"cancelled-far"}');
INSERT INTO outbox_scheduled VALUES(5,1799404687816,19,X'01a2f4de47d870fcba48a91d7d41527a','Task',1,NULL,NULL,NULL,'soon',NULL,'shop',1799404537816,NULL,NULL,NULL,NULL,'{"name":"soon"}');
INSERT INTO outbox_scheduled VALUES(6,1799404687818,16,X'01a2f4de47d9721191bb1ff930554a1e','Task',1,NULL,NULL,NULL,'cancelled-soon',NULL,'shop',1799404537818,NULL,NULL,NULL,NULL,'{"name":"cancelled-soon"}');
INSERT INTO outbox_scheduled VALUES(7,3376204537841,15,X'01a2f4de47f1748f963569af82654424','Reminder',1,NULL,NULL,NULL,'depot',NULL,'shop',1799404537841,NULL,NULL,NULL,'again-far	again','{"name":"again-far"}');
INSERT INTO outbox_scheduled VALUES(8,1799404687845,25,X'01a2f4de47f1748f963569b0567e1389','Reminder',1,NULL,NULL,NULL,'depot',NULL,'shop',1799404537845,NULL,NULL,NULL,'again-soon	again','{"name":"again-soon"}');
CREATE TABLE outbox_shard (
    shard    INTEGER PRIMARY KEY,
    position INTEGER NOT NULL DEFAULT 0,
    epoch    INTEGER NOT NULL DEFAULT 0,
    owner    BLOB
, anchor_position INTEGER, anchor_id INTEGER NOT NULL DEFAULT 0, anchor_message_id BLOB, lowest_id INTEGER NOT NULL DEFAULT 0, anchored_at INTEGER, parkings INTEGER NOT NULL DEFAULT 0);
INSERT INTO outbox_shard VALUES(0,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(1,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(2,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(3,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(4,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(5,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(6,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(7,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(8,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(9,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(10,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(11,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(12,122,9,X'01a2f4dcf4607088853a010db754dcf5',122,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404535316,0);
INSERT INTO outbox_shard VALUES(13,122,9,X'01a2f4dcf4607088853a010db754dcf5',122,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404535316,0);
INSERT INTO outbox_shard VALUES(14,122,9,X'01a2f4dcf4607088853a010db754dcf5',122,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404535316,0);
INSERT INTO outbox_shard VALUES(15,122,9,X'01a2f4dcf4607088853a010db754dcf5',122,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404535316,0);
INSERT INTO outbox_shard VALUES(16,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(17,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(18,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(19,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(20,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(21,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(22,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(23,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(24,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(25,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(26,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(27,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(28,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(29,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(30,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(31,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(32,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(33,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(34,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(35,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(36,123,9,X'01a2f4dcf4607088853a010db754dcf5',123,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404535316,0);
INSERT INTO outbox_shard VALUES(37,123,9,X'01a2f4dcf4607088853a010db754dcf5',123,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404535316,0);
INSERT INTO outbox_shard VALUES(38,123,9,X'01a2f4dcf4607088853a010db754dcf5',123,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404535316,0);
INSERT INTO outbox_shard VALUES(39,123,9,X'01a2f4dcf4607088853a010db754dcf5',123,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404535316,0);
INSERT INTO outbox_shard VALUES(40,121,9,X'01a2f4dcf4607088853a010db754dcf5',121,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404535316,0);
INSERT INTO outbox_shard VALUES(41,121,9,X'01a2f4dcf4607088853a010db754dcf5',121,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404535316,0);
INSERT INTO outbox_shard VALUES(42,121,9,X'01a2f4dcf4607088853a010db754dcf5',121,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404535316,0);
INSERT INTO outbox_shard VALUES(43,121,9,X'01a2f4dcf4607088853a010db754dcf5',121,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404535316,0);
INSERT INTO outbox_shard VALUES(44,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(45,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(46,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(47,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(48,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(49,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(50,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(51,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(52,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(53,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(54,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(55,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(56,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(57,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(58,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(59,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404519291,0);
INSERT INTO outbox_shard VALUES(60,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404535316,0);
INSERT INTO outbox_shard VALUES(61,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404535316,0);
INSERT INTO outbox_shard VALUES(62,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404535316,0);
INSERT INTO outbox_shard VALUES(63,304,9,X'01a2f4dcf4607088853a010db754dcf5',304,304,X'01a2f4ddd08c7491a5c59980f3d27590',1,1799404535316,0);
CREATE TABLE outbox_journal (
    id            INTEGER PRIMARY KEY AUTOINCREMENT,
    instance      BLOB    NOT NULL,
    from_position INTEGER NOT NULL,
    to_position   INTEGER NOT NULL,
    messages      INTEGER NOT NULL,
    published_at  INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
INSERT INTO outbox_journal VALUES(1,X'01a2f4dc4661720caa5248b3d7b8c5b2',1,68,68,1799404407058);
INSERT INTO outbox_journal VALUES(2,X'01a2f4dc4661720caa5248b3d7b8c5b2',69,74,6,1799404407415);
INSERT INTO outbox_journal VALUES(3,X'01a2f4dc4661720caa5248b3d7b8c5b2',75,80,6,1799404412878);
INSERT INTO outbox_journal VALUES(4,X'01a2f4dca34070d39434cb23abee9cf4',81,84,4,1799404430363);
INSERT INTO outbox_journal VALUES(5,X'01a2f4dca34070d39434cb23abee9cf4',85,85,1,1799404430815);
INSERT INTO outbox_journal VALUES(6,X'01a2f4dcb1cb705d9e598c3c2748a470',86,86,1,1799404434227);
INSERT INTO outbox_journal VALUES(7,X'01a2f4dcb47f74e392624f68fb6ffd91',86,86,1,1799404437069);
INSERT INTO outbox_journal VALUES(8,X'01a2f4dcc107759a82c5ef25034b0c2b',86,86,1,1799404440164);
INSERT INTO outbox_journal VALUES(9,X'01a2f4dcceab76cfaffb1933033c1e27',86,86,1,1799404443133);
INSERT INTO outbox_journal VALUES(10,X'01a2f4dcda7a7561bd199558aa32b883',86,86,1,1799404446138);
INSERT INTO outbox_journal VALUES(11,X'01a2f4dce66d752c86950a6969801ca7',86,86,1,1799404449199);
INSERT INTO outbox_journal VALUES(12,X'01a2f4dcf4607088853a010db754dcf5',87,299,213,1799404451635);
INSERT INTO outbox_journal VALUES(13,X'01a2f4dcf4607088853a010db754dcf5',300,300,1,1799404467846);
INSERT INTO outbox_journal VALUES(14,X'01a2f4dcf4607088853a010db754dcf5',301,301,1,1799404490878);
INSERT INTO outbox_journal VALUES(15,X'01a2f4dcf4607088853a010db754dcf5',302,302,1,1799404498048);
INSERT INTO outbox_journal VALUES(16,X'01a2f4dcf4607088853a010db754dcf5',303,304,2,1799404519290);
CREATE TABLE inbox_message (
    consumer        TEXT    NOT NULL,
    idempotency_key TEXT    NOT NULL,
    message_id      BLOB    NOT NULL,
    event_type      TEXT    NOT NULL,
    processed_at    INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    PRIMARY KEY (consumer, idempotency_key)
) WITHOUT ROWID;
INSERT INTO inbox_message VALUES('charge','paid',X'01a2f4dc491173dfa9bc3cfdae6d935c','Charge',1799404409697);
INSERT INTO inbox_message VALUES('depots','01a2f4dc-4662-74b6-ac7d-2df784c18bb9',X'01a2f4dc466274b6ac7d2df784c18bb9','depot.opened',1799404407318);
INSERT INTO inbox_message VALUES('depots','01a2f4dc-4662-74b6-ac7d-2df86889e1ad',X'01a2f4dc466274b6ac7d2df86889e1ad','depot.dock-rated',1799404407696);
INSERT INTO inbox_message VALUES('depots','01a2f4dc-4662-74b6-ac7d-2df945c97815',X'01a2f4dc466274b6ac7d2df945c97815','depot.dock-rated',1799404408401);
INSERT INTO inbox_message VALUES('export','01a2f4dc-48e4-70a9-b0d8-9a506584efb5',X'01a2f4dc48e470a9b0d89a506584efb5','Export',1799404408827);
INSERT INTO inbox_message VALUES('export','01a2f4dc-f487-70fa-9515-422a3e30e762',X'01a2f4dcf48770fa9515422a3e30e762','Export',1799404530309);
INSERT INTO inbox_message VALUES('fees','fees:1',X'01a2f4dc49c0724e81134169bc086570','Fee',1799404407914);
INSERT INTO inbox_message VALUES('history','01a2f4dc-46b7-77d0-b96c-b53d863271c2',X'01a2f4dc46b777d0b96cb53d863271c2','Row',1799404458234);
INSERT INTO inbox_message VALUES('history','01a2f4dc-46c3-718d-ad70-96752bad20b3',X'01a2f4dc46c3718dad7096752bad20b3','Row',1799404458967);
INSERT INTO inbox_message VALUES('history','01a2f4dc-46dc-75ff-8842-5215d46982b5',X'01a2f4dc46dc75ff88425215d46982b5','Row',1799404457418);
INSERT INTO inbox_message VALUES('history','01a2f4dc-46e8-76d8-ba82-7b2dff764145',X'01a2f4dc46e876d8ba827b2dff764145','Row',1799404462745);
INSERT INTO inbox_message VALUES('history','01a2f4dc-46ee-77f2-88a3-add11950e1d6',X'01a2f4dc46ee77f288a3add11950e1d6','Row',1799404464060);
INSERT INTO inbox_message VALUES('history','01a2f4dc-46f6-7464-969a-10dc9d81e5b4',X'01a2f4dc46f67464969a10dc9d81e5b4','Row',1799404462010);
INSERT INTO inbox_message VALUES('history','01a2f4dc-46fe-705a-9c1c-5bf55d436896',X'01a2f4dc46fe705a9c1c5bf55d436896','Row',1799404466591);
INSERT INTO inbox_message VALUES('history','01a2f4dc-470c-74d7-a5e5-d8d8bb5aac7f',X'01a2f4dc470c74d7a5e5d8d8bb5aac7f','Row',1799404468953);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4718-742e-b8c1-9bb3f4bb5261',X'01a2f4dc4718742eb8c19bb3f4bb5261','Row',1799404465333);
INSERT INTO inbox_message VALUES('history','01a2f4dc-471e-702f-a838-0ec20d5b48ce',X'01a2f4dc471e702fa8380ec20d5b48ce','Row',1799404470961);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4721-722a-9b70-a11f67497803',X'01a2f4dc4721722a9b70a11f67497803','Row',1799404472330);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4728-76d0-a28c-c101bc23d5d4',X'01a2f4dc472876d0a28cc101bc23d5d4','Row',1799404469687);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4735-761c-995f-30f8f6530a09',X'01a2f4dc4735761c995f30f8f6530a09','Row',1799404476017);
INSERT INTO inbox_message VALUES('history','01a2f4dc-473e-7485-8fe2-15732797df41',X'01a2f4dc473e74858fe215732797df41','Row',1799404476831);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4748-76e3-ae1d-1a0e385ded24',X'01a2f4dc474876e3ae1d1a0e385ded24','Row',1799404473567);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4753-7403-841b-41985fc01483',X'01a2f4dc47537403841b41985fc01483','Row',1799404479912);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4755-779a-9948-40b7a31d5dac',X'01a2f4dc4755779a994840b7a31d5dac','Row',1799404480654);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4757-7164-b442-28313a849292',X'01a2f4dc47577164b44228313a849292','Row',1799404477568);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4760-779a-8b8b-690f52af2e04',X'01a2f4dc4760779a8b8b690f52af2e04','Row',1799404483897);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4763-77e9-8010-fd8071be706a',X'01a2f4dc476377e98010fd8071be706a','Row',1799404484640);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4775-7645-a5e7-ca439a8ca4c2',X'01a2f4dc47757645a5e7ca439a8ca4c2','Row',1799404481475);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4777-7778-a04f-46193b1b4289',X'01a2f4dc47777778a04f46193b1b4289','Row',1799404487655);
INSERT INTO inbox_message VALUES('history','01a2f4dc-477e-77c1-a98f-8e8c1830c277',X'01a2f4dc477e77c1a98f8e8c1830c277','Row',1799404488378);
INSERT INTO inbox_message VALUES('history','01a2f4dc-477e-77c1-a98f-8e8d34094796',X'01a2f4dc477e77c1a98f8e8d34094796','Row',1799404485360);
INSERT INTO inbox_message VALUES('history','01a2f4dc-477f-7323-8401-28875fc74a1d',X'01a2f4dc477f7323840128875fc74a1d','Row',1799404491401);
INSERT INTO inbox_message VALUES('history','01a2f4dc-477f-7323-8401-2888f18f4160',X'01a2f4dc477f732384012888f18f4160','Row',1799404492147);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4780-7242-b3d5-6dd32e398a17',X'01a2f4dc47807242b3d56dd32e398a17','Row',1799404489097);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4781-7723-8353-96deff889a63',X'01a2f4dc47817723835396deff889a63','Row',1799404494824);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4782-776a-9430-a8a8ebc83c62',X'01a2f4dc4782776a9430a8a8ebc83c62','Row',1799404496811);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4785-77d5-b662-b4efb5e8b175',X'01a2f4dc478577d5b662b4efb5e8b175','Row',1799404493528);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4786-723b-872e-a58e25e71adb',X'01a2f4dc4786723b872ea58e25e71adb','Row',1799404499329);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4787-771c-b2c3-8d2aee38d7ec',X'01a2f4dc4787771cb2c38d2aee38d7ec','Row',1799404501254);
INSERT INTO inbox_message VALUES('history','01a2f4dc-478b-7563-9fc1-0679ca35ae0d',X'01a2f4dc478b75639fc10679ca35ae0d','Row',1799404498601);
INSERT INTO inbox_message VALUES('history','01a2f4dc-478c-7012-9b8c-531190ebbaba',X'01a2f4dc478c70129b8c531190ebbaba','Row',1799404503416);
INSERT INTO inbox_message VALUES('history','01a2f4dc-478c-7012-9b8c-53127d051d82',X'01a2f4dc478c70129b8c53127d051d82','Row',1799404505255);
INSERT INTO inbox_message VALUES('history','01a2f4dc-478f-730f-b3f5-10c480d608ca',X'01a2f4dc478f730fb3f510c480d608ca','Row',1799404502073);
INSERT INTO inbox_message VALUES('history','01a2f4dc-478f-730f-b3f5-10c5a8b0680c',X'01a2f4dc478f730fb3f510c5a8b0680c','Row',1799404507294);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4790-73b3-a24a-8d523d8e4371',X'01a2f4dc479073b3a24a8d523d8e4371','Row',1799404509099);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4798-70de-9ba6-3ef2dc18d18b',X'01a2f4dc479870de9ba63ef2dc18d18b','Row',1799404506541);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4799-71b5-877e-0d37c27a691c',X'01a2f4dc479971b5877e0d37c27a691c','Row',1799404511281);
INSERT INTO inbox_message VALUES('history','01a2f4dc-479b-714e-bde4-62668da11b07',X'01a2f4dc479b714ebde462668da11b07','Row',1799404513595);
INSERT INTO inbox_message VALUES('history','01a2f4dc-479d-77d5-8f2e-21a331ed87cc',X'01a2f4dc479d77d58f2e21a331ed87cc','Row',1799404510549);
INSERT INTO inbox_message VALUES('history','01a2f4dc-47b6-727c-9487-27f052900da4',X'01a2f4dc47b6727c948727f052900da4','Row',1799404515528);
INSERT INTO inbox_message VALUES('history','01a2f4dc-47be-75a0-8607-986985813bb2',X'01a2f4dc47be75a08607986985813bb2','Row',1799404517342);
INSERT INTO inbox_message VALUES('history','01a2f4dc-47c2-7580-93d2-8f62e3785acc',X'01a2f4dc47c2758093d28f62e3785acc','Row',1799404514311);
INSERT INTO inbox_message VALUES('history','01a2f4dc-47cf-7325-a980-371c5649d702',X'01a2f4dc47cf7325a980371c5649d702','Row',1799404520314);
INSERT INTO inbox_message VALUES('history','01a2f4dc-47e6-75d9-b51f-474fc4e7a953',X'01a2f4dc47e675d9b51f474fc4e7a953','Row',1799404521557);
INSERT INTO inbox_message VALUES('history','01a2f4dc-47f8-773c-9270-c4f21935a8bc',X'01a2f4dc47f8773c9270c4f21935a8bc','Row',1799404518067);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4803-77ba-bd69-bb5e1c2fe18c',X'01a2f4dc480377babd69bb5e1c2fe18c','Row',1799404523518);
INSERT INTO inbox_message VALUES('history','01a2f4dc-480c-7356-a3d6-d7c13d9257cc',X'01a2f4dc480c7356a3d6d7c13d9257cc','Row',1799404525355);
INSERT INTO inbox_message VALUES('history','01a2f4dc-481b-73a3-b404-e539126cc7d4',X'01a2f4dc481b73a3b404e539126cc7d4','Row',1799404522287);
INSERT INTO inbox_message VALUES('history','01a2f4dc-481f-7430-82f3-681cbc761b72',X'01a2f4dc481f743082f3681cbc761b72','Row',1799404527803);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4820-76c2-8e3e-736979f1369c',X'01a2f4dc482076c28e3e736979f1369c','Row',1799404529056);
INSERT INTO inbox_message VALUES('history','01a2f4dc-482d-7486-9166-7baf9c23121e',X'01a2f4dc482d748691667baf9c23121e','Row',1799404527093);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4831-7043-8b0c-06385d948c59',X'01a2f4dc483170438b0c06385d948c59','Row',1799404532064);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4833-7278-ad4d-c3f5dd305164',X'01a2f4dc48337278ad4dc3f5dd305164','Row',1799404532833);
INSERT INTO inbox_message VALUES('history','01a2f4dc-483b-76ff-8ec3-62ae20d84ecd',X'01a2f4dc483b76ff8ec362ae20d84ecd','Row',1799404530828);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4845-7769-b466-c08094f4383c',X'01a2f4dc48457769b466c08094f4383c','Row',1799404535868);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4846-7088-9b3c-b0f838157868',X'01a2f4dc484670889b3cb0f838157868','Row',1799404536582);
INSERT INTO inbox_message VALUES('history','01a2f4dc-4848-778e-840f-7f203f8fd0c7',X'01a2f4dc4848778e840f7f203f8fd0c7','Row',1799404534602);
INSERT INTO inbox_message VALUES('import','01a2f4dc-46b7-77d0-b96c-b53d863271c2',X'01a2f4dc46b777d0b96cb53d863271c2','Row',1799404407372);
INSERT INTO inbox_message VALUES('import','01a2f4dc-46c3-718d-ad70-96752bad20b3',X'01a2f4dc46c3718dad7096752bad20b3','Row',1799404407259);
INSERT INTO inbox_message VALUES('import','01a2f4dc-46dc-75ff-8842-5215d46982b5',X'01a2f4dc46dc75ff88425215d46982b5','Row',1799404407346);
INSERT INTO inbox_message VALUES('import','01a2f4dc-46e8-76d8-ba82-7b2dff764145',X'01a2f4dc46e876d8ba827b2dff764145','Row',1799404408122);
INSERT INTO inbox_message VALUES('import','01a2f4dc-46ee-77f2-88a3-add11950e1d6',X'01a2f4dc46ee77f288a3add11950e1d6','Row',1799404407593);
INSERT INTO inbox_message VALUES('import','01a2f4dc-46f6-7464-969a-10dc9d81e5b4',X'01a2f4dc46f67464969a10dc9d81e5b4','Row',1799404408087);
INSERT INTO inbox_message VALUES('import','01a2f4dc-46fe-705a-9c1c-5bf55d436896',X'01a2f4dc46fe705a9c1c5bf55d436896','Row',1799404408582);
INSERT INTO inbox_message VALUES('import','01a2f4dc-470c-74d7-a5e5-d8d8bb5aac7f',X'01a2f4dc470c74d7a5e5d8d8bb5aac7f','Row',1799404408472);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4718-742e-b8c1-9bb3f4bb5261',X'01a2f4dc4718742eb8c19bb3f4bb5261','Row',1799404408563);
INSERT INTO inbox_message VALUES('import','01a2f4dc-471e-702f-a838-0ec20d5b48ce',X'01a2f4dc471e702fa8380ec20d5b48ce','Row',1799404409011);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4721-722a-9b70-a11f67497803',X'01a2f4dc4721722a9b70a11f67497803','Row',1799404408906);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4728-76d0-a28c-c101bc23d5d4',X'01a2f4dc472876d0a28cc101bc23d5d4','Row',1799404408968);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4735-761c-995f-30f8f6530a09',X'01a2f4dc4735761c995f30f8f6530a09','Row',1799404409739);
INSERT INTO inbox_message VALUES('import','01a2f4dc-473e-7485-8fe2-15732797df41',X'01a2f4dc473e74858fe215732797df41','Row',1799404409550);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4748-76e3-ae1d-1a0e385ded24',X'01a2f4dc474876e3ae1d1a0e385ded24','Row',1799404409643);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4753-7403-841b-41985fc01483',X'01a2f4dc47537403841b41985fc01483','Row',1799404410137);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4755-779a-9948-40b7a31d5dac',X'01a2f4dc4755779a994840b7a31d5dac','Row',1799404409939);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4757-7164-b442-28313a849292',X'01a2f4dc47577164b44228313a849292','Row',1799404410039);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4760-779a-8b8b-690f52af2e04',X'01a2f4dc4760779a8b8b690f52af2e04','Row',1799404410329);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4763-77e9-8010-fd8071be706a',X'01a2f4dc476377e98010fd8071be706a','Row',1799404410259);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4775-7645-a5e7-ca439a8ca4c2',X'01a2f4dc47757645a5e7ca439a8ca4c2','Row',1799404410317);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4777-7778-a04f-46193b1b4289',X'01a2f4dc47777778a04f46193b1b4289','Row',1799404410454);
INSERT INTO inbox_message VALUES('import','01a2f4dc-477e-77c1-a98f-8e8c1830c277',X'01a2f4dc477e77c1a98f8e8c1830c277','Row',1799404410418);
INSERT INTO inbox_message VALUES('import','01a2f4dc-477e-77c1-a98f-8e8d34094796',X'01a2f4dc477e77c1a98f8e8d34094796','Row',1799404410439);
INSERT INTO inbox_message VALUES('import','01a2f4dc-477f-7323-8401-28875fc74a1d',X'01a2f4dc477f7323840128875fc74a1d','Row',1799404410499);
INSERT INTO inbox_message VALUES('import','01a2f4dc-477f-7323-8401-2888f18f4160',X'01a2f4dc477f732384012888f18f4160','Row',1799404410487);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4780-7242-b3d5-6dd32e398a17',X'01a2f4dc47807242b3d56dd32e398a17','Row',1799404410490);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4781-7723-8353-96deff889a63',X'01a2f4dc47817723835396deff889a63','Row',1799404410569);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4782-776a-9430-a8a8ebc83c62',X'01a2f4dc4782776a9430a8a8ebc83c62','Row',1799404410544);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4785-77d5-b662-b4efb5e8b175',X'01a2f4dc478577d5b662b4efb5e8b175','Row',1799404410554);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4786-723b-872e-a58e25e71adb',X'01a2f4dc4786723b872ea58e25e71adb','Row',1799404410607);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4787-771c-b2c3-8d2aee38d7ec',X'01a2f4dc4787771cb2c38d2aee38d7ec','Row',1799404410596);
INSERT INTO inbox_message VALUES('import','01a2f4dc-478b-7563-9fc1-0679ca35ae0d',X'01a2f4dc478b75639fc10679ca35ae0d','Row',1799404410603);
INSERT INTO inbox_message VALUES('import','01a2f4dc-478c-7012-9b8c-531190ebbaba',X'01a2f4dc478c70129b8c531190ebbaba','Row',1799404410681);
INSERT INTO inbox_message VALUES('import','01a2f4dc-478c-7012-9b8c-53127d051d82',X'01a2f4dc478c70129b8c53127d051d82','Row',1799404410642);
INSERT INTO inbox_message VALUES('import','01a2f4dc-478f-730f-b3f5-10c480d608ca',X'01a2f4dc478f730fb3f510c480d608ca','Row',1799404410659);
INSERT INTO inbox_message VALUES('import','01a2f4dc-478f-730f-b3f5-10c5a8b0680c',X'01a2f4dc478f730fb3f510c5a8b0680c','Row',1799404410751);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4790-73b3-a24a-8d523d8e4371',X'01a2f4dc479073b3a24a8d523d8e4371','Row',1799404410732);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4798-70de-9ba6-3ef2dc18d18b',X'01a2f4dc479870de9ba63ef2dc18d18b','Row',1799404410739);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4799-71b5-877e-0d37c27a691c',X'01a2f4dc479971b5877e0d37c27a691c','Row',1799404410811);
INSERT INTO inbox_message VALUES('import','01a2f4dc-479b-714e-bde4-62668da11b07',X'01a2f4dc479b714ebde462668da11b07','Row',1799404410791);
INSERT INTO inbox_message VALUES('import','01a2f4dc-479d-77d5-8f2e-21a331ed87cc',X'01a2f4dc479d77d58f2e21a331ed87cc','Row',1799404410801);
INSERT INTO inbox_message VALUES('import','01a2f4dc-47b6-727c-9487-27f052900da4',X'01a2f4dc47b6727c948727f052900da4','Row',1799404410883);
INSERT INTO inbox_message VALUES('import','01a2f4dc-47be-75a0-8607-986985813bb2',X'01a2f4dc47be75a08607986985813bb2','Row',1799404410848);
INSERT INTO inbox_message VALUES('import','01a2f4dc-47c2-7580-93d2-8f62e3785acc',X'01a2f4dc47c2758093d28f62e3785acc','Row',1799404410860);
INSERT INTO inbox_message VALUES('import','01a2f4dc-47cf-7325-a980-371c5649d702',X'01a2f4dc47cf7325a980371c5649d702','Row',1799404410951);
INSERT INTO inbox_message VALUES('import','01a2f4dc-47e6-75d9-b51f-474fc4e7a953',X'01a2f4dc47e675d9b51f474fc4e7a953','Row',1799404410929);
INSERT INTO inbox_message VALUES('import','01a2f4dc-47f8-773c-9270-c4f21935a8bc',X'01a2f4dc47f8773c9270c4f21935a8bc','Row',1799404410943);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4803-77ba-bd69-bb5e1c2fe18c',X'01a2f4dc480377babd69bb5e1c2fe18c','Row',1799404411015);
INSERT INTO inbox_message VALUES('import','01a2f4dc-480c-7356-a3d6-d7c13d9257cc',X'01a2f4dc480c7356a3d6d7c13d9257cc','Row',1799404411000);
INSERT INTO inbox_message VALUES('import','01a2f4dc-481b-73a3-b404-e539126cc7d4',X'01a2f4dc481b73a3b404e539126cc7d4','Row',1799404411009);
INSERT INTO inbox_message VALUES('import','01a2f4dc-481f-7430-82f3-681cbc761b72',X'01a2f4dc481f743082f3681cbc761b72','Row',1799404411059);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4820-76c2-8e3e-736979f1369c',X'01a2f4dc482076c28e3e736979f1369c','Row',1799404411038);
INSERT INTO inbox_message VALUES('import','01a2f4dc-482d-7486-9166-7baf9c23121e',X'01a2f4dc482d748691667baf9c23121e','Row',1799404411046);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4831-7043-8b0c-06385d948c59',X'01a2f4dc483170438b0c06385d948c59','Row',1799404411119);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4833-7278-ad4d-c3f5dd305164',X'01a2f4dc48337278ad4dc3f5dd305164','Row',1799404411099);
INSERT INTO inbox_message VALUES('import','01a2f4dc-483b-76ff-8ec3-62ae20d84ecd',X'01a2f4dc483b76ff8ec362ae20d84ecd','Row',1799404411111);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4845-7769-b466-c08094f4383c',X'01a2f4dc48457769b466c08094f4383c','Row',1799404411189);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4846-7088-9b3c-b0f838157868',X'01a2f4dc484670889b3cb0f838157868','Row',1799404411170);
INSERT INTO inbox_message VALUES('import','01a2f4dc-4848-778e-840f-7f203f8fd0c7',X'01a2f4dc4848778e840f7f203f8fd0c7','Row',1799404411183);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f4cb-7398-87f2-ffb2b3c55a96',X'01a2f4dcf4cb739887f2ffb2b3c55a96','Row',1799404452002);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f500-77fa-ae20-8b6354e36fe5',X'01a2f4dcf50077faae208b6354e36fe5','Row',1799404452517);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f508-7607-bbe3-6cb5b782f739',X'01a2f4dcf5087607bbe36cb5b782f739','Row',1799404453049);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f513-7116-ad5a-7ee76e75ddf8',X'01a2f4dcf5137116ad5a7ee76e75ddf8','Row',1799404456844);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f51b-7429-a7ba-7586e84aa3b0',X'01a2f4dcf51b7429a7ba7586e84aa3b0','Row',1799404460209);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f51c-7564-908f-63b22fb7927e',X'01a2f4dcf51c7564908f63b22fb7927e','Row',1799404460813);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f52c-7345-88f7-1aadb3e57efc',X'01a2f4dcf52c734588f71aadb3e57efc','Row',1799404464784);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f52c-7345-88f7-1aaee8682c66',X'01a2f4dcf52c734588f71aaee8682c66','Row',1799404466076);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f531-754e-a803-b654de8beba7',X'01a2f4dcf531754ea803b654de8beba7','Row',1799404467894);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f531-754e-a803-b655827e0af4',X'01a2f4dcf531754ea803b655827e0af4','Row',1799404471700);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f535-717d-b356-a7f7cb79996c',X'01a2f4dcf535717db356a7f7cb79996c','Row',1799404473053);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f538-7201-ba5d-3d0563dc67ae',X'01a2f4dcf5387201ba5d3d0563dc67ae','Row',1799404474862);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f538-7201-ba5d-3d0688ba8173',X'01a2f4dcf5387201ba5d3d0688ba8173','Row',1799404478818);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f53c-750e-9520-fcf1da20555d',X'01a2f4dcf53c750e9520fcf1da20555d','Row',1799404479339);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f542-72b8-aa10-5ef65474380c',X'01a2f4dcf54272b8aa105ef65474380c','Row',1799404483296);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f542-72b8-aa10-5ef7d5893f5d',X'01a2f4dcf54272b8aa105ef7d5893f5d','Row',1799404486602);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f542-72b8-aa10-5ef88ff1bd67',X'01a2f4dcf54272b8aa105ef88ff1bd67','Row',1799404487115);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f545-746c-8c5b-8b9800b5948d',X'01a2f4dcf545746c8c5b8b9800b5948d','Row',1799404490886);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f546-7080-9ac8-de2e30e359aa',X'01a2f4dcf54670809ac8de2e30e359aa','Row',1799404494300);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f546-7080-9ac8-de2f5bceaade',X'01a2f4dcf54670809ac8de2f5bceaade','Row',1799404495640);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f548-77d2-aca0-f7ada4f738ff',X'01a2f4dcf54877d2aca0f7ada4f738ff','Row',1799404497523);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f54d-73c7-bbcd-0f02f03e93b2',X'01a2f4dcf54d73c7bbcd0f02f03e93b2','Row',1799404500745);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f54f-77e3-99f6-e76f7f887133',X'01a2f4dcf54f77e399f6e76f7f887133','Row',1799404502805);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f559-7241-b0cf-c6b9d0a9fbef',X'01a2f4dcf5597241b0cfc6b9d0a9fbef','Row',1799404504705);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f55a-7567-8c6d-a0ef18c59639',X'01a2f4dcf55a75678c6da0ef18c59639','Row',1799404508581);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f55b-7795-8dee-061c782d2ab1',X'01a2f4dcf55b77958dee061c782d2ab1','Row',1799404509939);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f55e-737e-bd61-176028cf6cc6',X'01a2f4dcf55e737ebd61176028cf6cc6','Row',1799404512523);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f55f-75e0-8c29-41360250253e',X'01a2f4dcf55f75e08c2941360250253e','Row',1799404516238);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f564-7029-b681-9b13ccabcfae',X'01a2f4dcf5647029b6819b13ccabcfae','Row',1799404516779);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f565-7190-b924-efb5a0cbe861',X'01a2f4dcf5657190b924efb5a0cbe861','Row',1799404519293);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f568-731d-b6e3-2130e6d9ae5f',X'01a2f4dcf568731db6e32130e6d9ae5f','Row',1799404523006);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f569-711e-b8fa-b398cc8f5423',X'01a2f4dcf569711eb8fab398cc8f5423','Row',1799404524237);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f56c-7693-a449-9dcb623edcf7',X'01a2f4dcf56c7693a4499dcb623edcf7','Row',1799404526583);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f56c-7693-a449-9dccfdceab82',X'01a2f4dcf56c7693a4499dccfdceab82','Row',1799404528544);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f56d-75b9-b1e3-a58c35f54f15',X'01a2f4dcf56d75b9b1e3a58c35f54f15','Row',1799404530311);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f56e-7617-94c3-61bc27d59313',X'01a2f4dcf56e761794c361bc27d59313','Row',1799404534074);
INSERT INTO inbox_message VALUES('import','01a2f4dc-f56f-7170-9f3f-d4ce2dd796ef',X'01a2f4dcf56f71709f3fd4ce2dd796ef','Row',1799404535325);
INSERT INTO inbox_message VALUES('index','01a2f4dc-46b7-77d0-b96c-b53d863271c2',X'01a2f4dc46b777d0b96cb53d863271c2','Row',1799404407495);
INSERT INTO inbox_message VALUES('index','01a2f4dc-46c3-718d-ad70-96752bad20b3',X'01a2f4dc46c3718dad7096752bad20b3','Row',1799404407271);
INSERT INTO inbox_message VALUES('index','01a2f4dc-46dc-75ff-8842-5215d46982b5',X'01a2f4dc46dc75ff88425215d46982b5','Row',1799404407468);
INSERT INTO inbox_message VALUES('index','01a2f4dc-46e8-76d8-ba82-7b2dff764145',X'01a2f4dc46e876d8ba827b2dff764145','Row',1799404408314);
INSERT INTO inbox_message VALUES('index','01a2f4dc-46ee-77f2-88a3-add11950e1d6',X'01a2f4dc46ee77f288a3add11950e1d6','Row',1799404407808);
INSERT INTO inbox_message VALUES('index','01a2f4dc-46f6-7464-969a-10dc9d81e5b4',X'01a2f4dc46f67464969a10dc9d81e5b4','Row',1799404408272);
INSERT INTO inbox_message VALUES('index','01a2f4dc-46fe-705a-9c1c-5bf55d436896',X'01a2f4dc46fe705a9c1c5bf55d436896','Row',1799404408743);
INSERT INTO inbox_message VALUES('index','01a2f4dc-470c-74d7-a5e5-d8d8bb5aac7f',X'01a2f4dc470c74d7a5e5d8d8bb5aac7f','Row',1799404408595);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4718-742e-b8c1-9bb3f4bb5261',X'01a2f4dc4718742eb8c19bb3f4bb5261','Row',1799404408711);
INSERT INTO inbox_message VALUES('index','01a2f4dc-471e-702f-a838-0ec20d5b48ce',X'01a2f4dc471e702fa8380ec20d5b48ce','Row',1799404409298);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4721-722a-9b70-a11f67497803',X'01a2f4dc4721722a9b70a11f67497803','Row',1799404409095);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4728-76d0-a28c-c101bc23d5d4',X'01a2f4dc472876d0a28cc101bc23d5d4','Row',1799404409188);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4735-761c-995f-30f8f6530a09',X'01a2f4dc4735761c995f30f8f6530a09','Row',1799404409886);
INSERT INTO inbox_message VALUES('index','01a2f4dc-473e-7485-8fe2-15732797df41',X'01a2f4dc473e74858fe215732797df41','Row',1799404409792);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4748-76e3-ae1d-1a0e385ded24',X'01a2f4dc474876e3ae1d1a0e385ded24','Row',1799404409819);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4753-7403-841b-41985fc01483',X'01a2f4dc47537403841b41985fc01483','Row',1799404410231);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4755-779a-9948-40b7a31d5dac',X'01a2f4dc4755779a994840b7a31d5dac','Row',1799404410171);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4757-7164-b442-28313a849292',X'01a2f4dc47577164b44228313a849292','Row',1799404410209);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4760-779a-8b8b-690f52af2e04',X'01a2f4dc4760779a8b8b690f52af2e04','Row',1799404410404);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4763-77e9-8010-fd8071be706a',X'01a2f4dc476377e98010fd8071be706a','Row',1799404410344);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4775-7645-a5e7-ca439a8ca4c2',X'01a2f4dc47757645a5e7ca439a8ca4c2','Row',1799404410388);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4777-7778-a04f-46193b1b4289',X'01a2f4dc47777778a04f46193b1b4289','Row',1799404410479);
INSERT INTO inbox_message VALUES('index','01a2f4dc-477e-77c1-a98f-8e8c1830c277',X'01a2f4dc477e77c1a98f8e8c1830c277','Row',1799404410463);
INSERT INTO inbox_message VALUES('index','01a2f4dc-477e-77c1-a98f-8e8d34094796',X'01a2f4dc477e77c1a98f8e8d34094796','Row',1799404410468);
INSERT INTO inbox_message VALUES('index','01a2f4dc-477f-7323-8401-28875fc74a1d',X'01a2f4dc477f7323840128875fc74a1d','Row',1799404410540);
INSERT INTO inbox_message VALUES('index','01a2f4dc-477f-7323-8401-2888f18f4160',X'01a2f4dc477f732384012888f18f4160','Row',1799404410507);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4780-7242-b3d5-6dd32e398a17',X'01a2f4dc47807242b3d56dd32e398a17','Row',1799404410530);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4781-7723-8353-96deff889a63',X'01a2f4dc47817723835396deff889a63','Row',1799404410592);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4782-776a-9430-a8a8ebc83c62',X'01a2f4dc4782776a9430a8a8ebc83c62','Row',1799404410581);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4785-77d5-b662-b4efb5e8b175',X'01a2f4dc478577d5b662b4efb5e8b175','Row',1799404410588);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4786-723b-872e-a58e25e71adb',X'01a2f4dc4786723b872ea58e25e71adb','Row',1799404410633);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4787-771c-b2c3-8d2aee38d7ec',X'01a2f4dc4787771cb2c38d2aee38d7ec','Row',1799404410611);
INSERT INTO inbox_message VALUES('index','01a2f4dc-478b-7563-9fc1-0679ca35ae0d',X'01a2f4dc478b75639fc10679ca35ae0d','Row',1799404410619);
INSERT INTO inbox_message VALUES('index','01a2f4dc-478c-7012-9b8c-531190ebbaba',X'01a2f4dc478c70129b8c531190ebbaba','Row',1799404410721);
INSERT INTO inbox_message VALUES('index','01a2f4dc-478c-7012-9b8c-53127d051d82',X'01a2f4dc478c70129b8c53127d051d82','Row',1799404410694);
INSERT INTO inbox_message VALUES('index','01a2f4dc-478f-730f-b3f5-10c480d608ca',X'01a2f4dc478f730fb3f510c480d608ca','Row',1799404410709);
INSERT INTO inbox_message VALUES('index','01a2f4dc-478f-730f-b3f5-10c5a8b0680c',X'01a2f4dc478f730fb3f510c5a8b0680c','Row',1799404410780);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4790-73b3-a24a-8d523d8e4371',X'01a2f4dc479073b3a24a8d523d8e4371','Row',1799404410760);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4798-70de-9ba6-3ef2dc18d18b',X'01a2f4dc479870de9ba63ef2dc18d18b','Row',1799404410771);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4799-71b5-877e-0d37c27a691c',X'01a2f4dc479971b5877e0d37c27a691c','Row',1799404410839);
INSERT INTO inbox_message VALUES('index','01a2f4dc-479b-714e-bde4-62668da11b07',X'01a2f4dc479b714ebde462668da11b07','Row',1799404410819);
INSERT INTO inbox_message VALUES('index','01a2f4dc-479d-77d5-8f2e-21a331ed87cc',X'01a2f4dc479d77d58f2e21a331ed87cc','Row',1799404410828);
INSERT INTO inbox_message VALUES('index','01a2f4dc-47b6-727c-9487-27f052900da4',X'01a2f4dc47b6727c948727f052900da4','Row',1799404410917);
INSERT INTO inbox_message VALUES('index','01a2f4dc-47be-75a0-8607-986985813bb2',X'01a2f4dc47be75a08607986985813bb2','Row',1799404410889);
INSERT INTO inbox_message VALUES('index','01a2f4dc-47c2-7580-93d2-8f62e3785acc',X'01a2f4dc47c2758093d28f62e3785acc','Row',1799404410913);
INSERT INTO inbox_message VALUES('index','01a2f4dc-47cf-7325-a980-371c5649d702',X'01a2f4dc47cf7325a980371c5649d702','Row',1799404410995);
INSERT INTO inbox_message VALUES('index','01a2f4dc-47e6-75d9-b51f-474fc4e7a953',X'01a2f4dc47e675d9b51f474fc4e7a953','Row',1799404410959);
INSERT INTO inbox_message VALUES('index','01a2f4dc-47f8-773c-9270-c4f21935a8bc',X'01a2f4dc47f8773c9270c4f21935a8bc','Row',1799404410980);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4803-77ba-bd69-bb5e1c2fe18c',X'01a2f4dc480377babd69bb5e1c2fe18c','Row',1799404411031);
INSERT INTO inbox_message VALUES('index','01a2f4dc-480c-7356-a3d6-d7c13d9257cc',X'01a2f4dc480c7356a3d6d7c13d9257cc','Row',1799404411019);
INSERT INTO inbox_message VALUES('index','01a2f4dc-481b-73a3-b404-e539126cc7d4',X'01a2f4dc481b73a3b404e539126cc7d4','Row',1799404411022);
INSERT INTO inbox_message VALUES('index','01a2f4dc-481f-7430-82f3-681cbc761b72',X'01a2f4dc481f743082f3681cbc761b72','Row',1799404411087);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4820-76c2-8e3e-736979f1369c',X'01a2f4dc482076c28e3e736979f1369c','Row',1799404411064);
INSERT INTO inbox_message VALUES('index','01a2f4dc-482d-7486-9166-7baf9c23121e',X'01a2f4dc482d748691667baf9c23121e','Row',1799404411078);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4831-7043-8b0c-06385d948c59',X'01a2f4dc483170438b0c06385d948c59','Row',1799404411160);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4833-7278-ad4d-c3f5dd305164',X'01a2f4dc48337278ad4dc3f5dd305164','Row',1799404411135);
INSERT INTO inbox_message VALUES('index','01a2f4dc-483b-76ff-8ec3-62ae20d84ecd',X'01a2f4dc483b76ff8ec362ae20d84ecd','Row',1799404411156);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4845-7769-b466-c08094f4383c',X'01a2f4dc48457769b466c08094f4383c','Row',1799404411203);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4846-7088-9b3c-b0f838157868',X'01a2f4dc484670889b3cb0f838157868','Row',1799404411195);
INSERT INTO inbox_message VALUES('index','01a2f4dc-4848-778e-840f-7f203f8fd0c7',X'01a2f4dc4848778e840f7f203f8fd0c7','Row',1799404411199);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f4cb-7398-87f2-ffb2b3c55a96',X'01a2f4dcf4cb739887f2ffb2b3c55a96','Row',1799404453651);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f500-77fa-ae20-8b6354e36fe5',X'01a2f4dcf50077faae208b6354e36fe5','Row',1799404455787);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f508-7607-bbe3-6cb5b782f739',X'01a2f4dcf5087607bbe36cb5b782f739','Row',1799404456314);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f513-7116-ad5a-7ee76e75ddf8',X'01a2f4dcf5137116ad5a7ee76e75ddf8','Row',1799404459690);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f51b-7429-a7ba-7586e84aa3b0',X'01a2f4dcf51b7429a7ba7586e84aa3b0','Row',1799404461486);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f51c-7564-908f-63b22fb7927e',X'01a2f4dcf51c7564908f63b22fb7927e','Row',1799404463463);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f52c-7345-88f7-1aadb3e57efc',X'01a2f4dcf52c734588f71aadb3e57efc','Row',1799404467327);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f52c-7345-88f7-1aaee8682c66',X'01a2f4dcf52c734588f71aaee8682c66','Row',1799404468417);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f531-754e-a803-b654de8beba7',X'01a2f4dcf531754ea803b654de8beba7','Row',1799404470437);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f531-754e-a803-b655827e0af4',X'01a2f4dcf531754ea803b655827e0af4','Row',1799404474325);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f535-717d-b356-a7f7cb79996c',X'01a2f4dcf535717db356a7f7cb79996c','Row',1799404475419);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f538-7201-ba5d-3d0563dc67ae',X'01a2f4dcf5387201ba5d3d0563dc67ae','Row',1799404478282);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f538-7201-ba5d-3d0688ba8173',X'01a2f4dcf5387201ba5d3d0688ba8173','Row',1799404482221);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f53c-750e-9520-fcf1da20555d',X'01a2f4dcf53c750e9520fcf1da20555d','Row',1799404482743);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f542-72b8-aa10-5ef65474380c',X'01a2f4dcf54272b8aa105ef65474380c','Row',1799404486092);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f542-72b8-aa10-5ef7d5893f5d',X'01a2f4dcf54272b8aa105ef7d5893f5d','Row',1799404489820);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f542-72b8-aa10-5ef88ff1bd67',X'01a2f4dcf54272b8aa105ef88ff1bd67','Row',1799404490333);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f545-746c-8c5b-8b9800b5948d',X'01a2f4dcf545746c8c5b8b9800b5948d','Row',1799404492890);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f546-7080-9ac8-de2e30e359aa',X'01a2f4dcf54670809ac8de2e30e359aa','Row',1799404496235);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f546-7080-9ac8-de2f5bceaade',X'01a2f4dcf54670809ac8de2f5bceaade','Row',1799404498082);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f548-77d2-aca0-f7ada4f738ff',X'01a2f4dcf54877d2aca0f7ada4f738ff','Row',1799404500143);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f54d-73c7-bbcd-0f02f03e93b2',X'01a2f4dcf54d73c7bbcd0f02f03e93b2','Row',1799404504169);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f54f-77e3-99f6-e76f7f887133',X'01a2f4dcf54f77e399f6e76f7f887133','Row',1799404506014);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f559-7241-b0cf-c6b9d0a9fbef',X'01a2f4dcf5597241b0cfc6b9d0a9fbef','Row',1799404508027);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f55a-7567-8c6d-a0ef18c59639',X'01a2f4dcf55a75678c6da0ef18c59639','Row',1799404511995);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f55b-7795-8dee-061c782d2ab1',X'01a2f4dcf55b77958dee061c782d2ab1','Row',1799404513038);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f55e-737e-bd61-176028cf6cc6',X'01a2f4dcf55e737ebd61176028cf6cc6','Row',1799404515019);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f55f-75e0-8c29-41360250253e',X'01a2f4dcf55f75e08c2941360250253e','Row',1799404518780);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f564-7029-b681-9b13ccabcfae',X'01a2f4dcf5647029b6819b13ccabcfae','Row',1799404519803);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f565-7190-b924-efb5a0cbe861',X'01a2f4dcf5657190b924efb5a0cbe861','Row',1799404521051);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f568-731d-b6e3-2130e6d9ae5f',X'01a2f4dcf568731db6e32130e6d9ae5f','Row',1799404524845);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f569-711e-b8fa-b398cc8f5423',X'01a2f4dcf569711eb8fab398cc8f5423','Row',1799404526075);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f56c-7693-a449-9dcb623edcf7',X'01a2f4dcf56c7693a4499dcb623edcf7','Row',1799404529796);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f56c-7693-a449-9dccfdceab82',X'01a2f4dcf56c7693a4499dccfdceab82','Row',1799404531555);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f56d-75b9-b1e3-a58c35f54f15',X'01a2f4dcf56d75b9b1e3a58c35f54f15','Row',1799404533558);
INSERT INTO inbox_message VALUES('index','01a2f4dc-f56e-7617-94c3-61bc27d59313',X'01a2f4dcf56e761794c361bc27d59313','Row',1799404537290);
INSERT INTO inbox_message VALUES('ledger','01a2f4dc-4a6c-701f-8b66-f603d25df5d8',X'01a2f4dc4a6c701f8b66f603d25df5d8','Entry',1799404408045);
INSERT INTO inbox_message VALUES('receipt','before-move',X'01a2f4dc4a357145b9b1d877e4f732ab','Paid',1799404407961);
INSERT INTO inbox_message VALUES('remind','01a2f4dc-467a-77e5-8992-2afb51473cf6',X'01a2f4dc467a77e589922afb51473cf6','Reminder',1799404407292);
INSERT INTO inbox_message VALUES('remind','01a2f4dc-4684-775e-9c75-43021c75dd05',X'01a2f4dc4684775e9c7543021c75dd05','Reminder',1799404407239);
INSERT INTO inbox_message VALUES('report','01a2f4dc-a3e1-725f-a14e-4f9c5d8d0b62',X'01a2f4dca3e1725fa14e4f9c5d8d0b62','Report',1799404433548);
INSERT INTO inbox_message VALUES('retired','01a2f4dc-4a35-7145-b9b1-d877e4f732ab',X'01a2f4dc4a357145b9b1d877e4f732ab','Paid',1799404408150);
INSERT INTO inbox_message VALUES('sms.send','01a2f4dd-1308-71f2-a7f9-e6d99ed657b2',X'01a2f4dd130871f2a7f9e6d99ed657b2','Text',1799404483867);
INSERT INTO inbox_message VALUES('task','01a2f4dc-4850-73e7-8db6-d566917b5d47',X'01a2f4dc485073e78db6d566917b5d47','Task',1799404407443);
INSERT INTO inbox_message VALUES('task','01a2f4dc-48c5-70a2-9436-adef1a983a39',X'01a2f4dc48c570a29436adef1a983a39','Task',1799404433572);
INSERT INTO inbox_message VALUES('task','01a2f4dc-4ffc-73d9-87df-4feeef9227ed',X'01a2f4dc4ffc73d987df4feeef9227ed','Task',1799404409049);
INSERT INTO inbox_message VALUES('task','01a2f4de-47d0-733c-bf56-929f9fc7f335',X'01a2f4de47d0733cbf56929f9fc7f335','Task',1799404537814);
INSERT INTO inbox_message VALUES('task','01a2f4de-47d9-7211-91bb-1ff930554a1e',X'01a2f4de47d9721191bb1ff930554a1e','Task',1799404537825);
INSERT INTO inbox_message VALUES('task','01a2f4de-47e7-77bb-875d-6f4dff626aee',X'01a2f4de47e777bb875d6f4dff626aee','Task',1799404537838);
INSERT INTO inbox_message VALUES('witness','01a2f4dc-4850-73e7-8db6-d566917b5d47',X'01a2f4dc485073e78db6d566917b5d47','Task',1799404407571);
INSERT INTO inbox_message VALUES('witness','01a2f4dc-48b4-740a-8f11-2b19420cd469',X'01a2f4dc48b4740a8f112b19420cd469','Task',1799404407680);
INSERT INTO inbox_message VALUES('witness','01a2f4dc-48c5-70a2-9436-adef1a983a39',X'01a2f4dc48c570a29436adef1a983a39','Task',1799404408013);
INSERT INTO inbox_message VALUES('witness','01a2f4dc-4935-7234-9fe3-bbc8aecc114b',X'01a2f4dc493572349fe3bbc8aecc114b','Task',1799404407667);
INSERT INTO inbox_message VALUES('witness','01a2f4dc-4966-767e-ae35-22f1e35a068f',X'01a2f4dc4966767eae3522f1e35a068f','Task',1799404408432);
INSERT INTO inbox_message VALUES('witness','01a2f4dc-4ffc-73d9-87df-4feeef9227ed',X'01a2f4dc4ffc73d987df4feeef9227ed','Task',1799404409465);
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
INSERT INTO inbox_call VALUES(1,'export.upload','export','01a2f4dc-48e4-70a9-b0d8-9a506584efb5',X'01a2f4dc48e470a9b0d89a506584efb5','Export',X'7972fe9a10b78d0d992f23daa8ecfb17','not_sent',1,NULL,NULL,NULL,'the request was rejected: no such bucket',1799404408810);
INSERT INTO inbox_call VALUES(2,'bank.debit','debit','silent',X'01a2f4dc49a67208927dcee5787cbb9d','Debit',X'90178d5e1d6b8d908101b3eae688661e','unknown',1,1799404408882,1799404428885,NULL,'the result of the request is unknown: no response',1799404409069);
INSERT INTO inbox_call VALUES(3,'bank.charge','charge','paid',X'01a2f4dc491173dfa9bc3cfdae6d935c','Charge',X'106a3f77e5b486aebc188930feaf5b74','answered',1,1799404409001,NULL,'"old answer ü"',NULL,1799404409272);
INSERT INTO inbox_call VALUES(4,'bank.debit','debit','garbled-answer',X'01a2f4dc497872558f3aac9264e48c9f','Debit',X'85b14b9cddc78cc9b7ea4d247c955e59','settled',1,1799404409036,NULL,'"garbled-answer"','the result of the request is unknown: no response',1799404429972);
INSERT INTO inbox_call VALUES(5,'export.upload','export','01a2f4dc-f487-70fa-9515-422a3e30e762',X'01a2f4dcf48770fa9515422a3e30e762','Export',X'3d6badf72cef8e40a6dcb1884d54eb0e','settled',1,1799404454470,NULL,'null',NULL,1799404530309);
INSERT INTO inbox_call VALUES(6,'export.upload','export','01a2f4dc-f496-72a6-a42b-38af97b817b6',X'01a2f4dcf49672a6a42b38af97b817b6','Export',X'863bf3472d6b8385aa2c67de4c39b241','not_sent',1,NULL,NULL,NULL,'the request was not sent or not accepted: the storage is busy',1799404454708);
INSERT INTO inbox_call VALUES(7,'export.upload','export','01a2f4dc-f45f-73fd-9bf6-7ea01e1fa4d0',X'01a2f4dcf45f73fd9bf67ea01e1fa4d0','Export',X'a27eff8a5efc8fd298400ed9ae80a275','running',1,1799404454670,1799404557807,NULL,NULL,1799404454670);
INSERT INTO inbox_call VALUES(8,'sms.send','sms.send','01a2f4dd-1308-71f2-a7f9-e6d99ed657b2',X'01a2f4dd130871f2a7f9e6d99ed657b2','Text',X'b72b52d0a18385ce884a2900530dc15c','answered',1,1799404476796,NULL,'null',NULL,1799404479864);
INSERT INTO inbox_call VALUES(9,'sms.send','sms.send','01a2f4dd-786c-7530-b726-e7ca61978d8b',X'01a2f4dd786c7530b726e7ca61978d8b','Text',X'27d534f9fdf7840689c14845e7ffb298','not_sent',0,NULL,NULL,NULL,NULL,1799404502050);
INSERT INTO inbox_call VALUES(10,'sms.send','sms.send','01a2f4dd-83cd-7386-a0a9-5afbd8519246',X'01a2f4dd83cd7386a0a95afbd8519246','Text',X'8338f05eae4984e8b44b70322fdf3c7d','not_sent',0,NULL,NULL,NULL,NULL,1799404503401);
INSERT INTO inbox_call VALUES(11,'bank.charge','charge','killed',X'01a2f4ddc56971e881d1a1caa194267f','Charge',X'23bff2daf4c68b09b62d0dbe9e1a9d54','running',1,1799404522999,1799404562999,NULL,NULL,1799404522999);
INSERT INTO inbox_call VALUES(12,'bank.charge','charge','answered',X'01a2f4ddd08c7491a5c59980f3d27590','Charge',X'41e01571b34e8153be121a25c4ffc20c','answered',1,1799404527091,NULL,'"old answer ü"',NULL,1799404533551);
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
INSERT INTO inbox_group VALUES(1,'shop',1799404406335,5);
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
INSERT INTO inbox_consumer VALUES(1,'charge','Charge',1,1,1799404406336,1799404450885,NULL);
INSERT INTO inbox_consumer VALUES(2,'decode','Coded',1,1,1799404406336,1799404450885,NULL);
INSERT INTO inbox_consumer VALUES(3,'debit','Debit',1,1,1799404406336,1799404450885,NULL);
INSERT INTO inbox_consumer VALUES(4,'ledger','Entry',1,1,1799404406336,1799404450885,NULL);
INSERT INTO inbox_consumer VALUES(5,'export','Export',1,1,1799404406336,1799404450885,NULL);
INSERT INTO inbox_consumer VALUES(6,'fees','Fee',1,1,1799404406336,1799404450885,NULL);
INSERT INTO inbox_consumer VALUES(7,'receipt','Paid',1,1,1799404406336,1799404406336,NULL);
INSERT INTO inbox_consumer VALUES(8,'retired','Paid',1,1,1799404406336,1799404406336,1799404432269);
INSERT INTO inbox_consumer VALUES(9,'poison','Poison',1,1,1799404406336,1799404450885,NULL);
INSERT INTO inbox_consumer VALUES(10,'remind','Reminder',1,1,1799404406336,1799404450885,NULL);
INSERT INTO inbox_consumer VALUES(11,'report','Report',1,1,1799404406336,1799404450885,NULL);
INSERT INTO inbox_consumer VALUES(12,'import','Row',1,1,1799404406336,1799404450885,NULL);
INSERT INTO inbox_consumer VALUES(13,'index','Row',1,1,1799404406336,1799404450885,NULL);
INSERT INTO inbox_consumer VALUES(14,'task','Task',1,1,1799404406336,1799404450885,NULL);
INSERT INTO inbox_consumer VALUES(15,'witness','Task',1,1,1799404406336,1799404450885,NULL);
INSERT INTO inbox_consumer VALUES(16,'sms.send','Text',1,1,1799404406336,1799404450885,NULL);
INSERT INTO inbox_consumer VALUES(17,'depots','depot.dock-rated',1,1,1799404406336,1799404450885,NULL);
INSERT INTO inbox_consumer VALUES(18,'depots','depot.opened',1,1,1799404406336,1799404450885,NULL);
INSERT INTO inbox_consumer VALUES(19,'report','@pause:ada	for the test ü',0,0,1799404429992,1799404429992,1799404429992);
INSERT INTO inbox_consumer VALUES(20,'fees','@name:accounting.fees',0,0,1799404430097,1799404430097,1799404430097);
INSERT INTO inbox_consumer VALUES(21,'history','@history',0,0,1799404450878,1799404450878,1799404450878);
INSERT INTO inbox_consumer VALUES(33,'history','Row',1,1,1799404450885,1799404450885,NULL);
CREATE TABLE inbox_partition (
    partition INTEGER PRIMARY KEY CHECK (partition >= 0),
    owner     BLOB
);
INSERT INTO inbox_partition VALUES(0,X'01a2f4dcf6f275899cd2694e42b38b7f');
INSERT INTO inbox_partition VALUES(1,X'01a2f4dcf6f275899cd2694e42b38b7f');
INSERT INTO inbox_partition VALUES(2,X'01a2f4dcf6f275899cd2694e42b38b7f');
INSERT INTO inbox_partition VALUES(3,X'01a2f4dcf6f275899cd2694e42b38b7f');
INSERT INTO inbox_partition VALUES(4,X'01a2f4dcf6f275899cd2694e42b38b7f');
INSERT INTO inbox_partition VALUES(5,X'01a2f4dcf6f275899cd2694e42b38b7f');
INSERT INTO inbox_partition VALUES(6,X'01a2f4dcf6f275899cd2694e42b38b7f');
INSERT INTO inbox_partition VALUES(7,X'01a2f4dcf6f275899cd2694e42b38b7f');
INSERT INTO inbox_partition VALUES(8,X'01a2f4dcf6f275899cd2694e42b38b7f');
INSERT INTO inbox_partition VALUES(9,X'01a2f4dcf6f275899cd2694e42b38b7f');
INSERT INTO inbox_partition VALUES(10,X'01a2f4dcf6f275899cd2694e42b38b7f');
INSERT INTO inbox_partition VALUES(11,X'01a2f4dcf6f275899cd2694e42b38b7f');
INSERT INTO inbox_partition VALUES(12,X'01a2f4dcf6f275899cd2694e42b38b7f');
INSERT INTO inbox_partition VALUES(13,X'01a2f4dcf6f275899cd2694e42b38b7f');
INSERT INTO inbox_partition VALUES(14,X'01a2f4dcf6f275899cd2694e42b38b7f');
INSERT INTO inbox_partition VALUES(15,X'01a2f4dcf6f275899cd2694e42b38b7f');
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
INSERT INTO outbox_parked_lane VALUES('charge','01a2f4dd-c569-71e8-81d1-a1caa194267f',NULL,'retry',1799404562999,0,NULL,'Charge',1,NULL,NULL,NULL);
INSERT INTO outbox_parked_lane VALUES('charge','01a2f4dd-d08c-7491-a5c5-9980f3d27590',NULL,'retry',1799404533552,0,NULL,'Charge',1,NULL,NULL,NULL);
INSERT INTO outbox_parked_lane VALUES('debit','Ordergarbled',NULL,'other_release',NULL,1,1799404431379,'Debit',1,'0a11fd1484037a6a',7,124058174220446);
INSERT INTO outbox_parked_lane VALUES('debit','Ordersilent',NULL,'operator',NULL,2,1799404409071,'Debit',1,NULL,8,72071370512081);
INSERT INTO outbox_parked_lane VALUES('decode','Ordercoded',NULL,'other_release',NULL,1,1799404431359,'Coded',1,'0a11fd1484037a6a',16,32407030193545);
INSERT INTO outbox_parked_lane VALUES('export','01a2f4dc-f45f-73fd-9bf6-7ea01e1fa4d0',NULL,'retry',1799404557802,0,NULL,'Export',1,NULL,NULL,NULL);
INSERT INTO outbox_parked_lane VALUES('export','01a2f4dc-f487-70fa-9515-422a3e30e762',NULL,'retry',1799404535863,0,NULL,'Export',1,NULL,NULL,NULL);
INSERT INTO outbox_parked_lane VALUES('export','01a2f4dc-f496-72a6-a42b-38af97b817b6',NULL,'retry',1799404604713,1,1799404454713,'Export',1,NULL,20,19468558644672);
INSERT INTO outbox_parked_lane VALUES('fees','Orderfees',NULL,'operator',NULL,1,1799404430747,'Fee',1,NULL,14,259863112403328);
INSERT INTO outbox_parked_lane VALUES('ledger','Entry8000000000000003',NULL,'retry',1799404537844,14,1799404408947,'Entry',1,NULL,10,103229604665886);
INSERT INTO outbox_parked_lane VALUES('ledger','01a2f4dc-4a90-7004-9c89-ea7e336fd458',NULL,'operator',NULL,1,1799404408650,'Entry',1,NULL,9,236830187639630);
INSERT INTO outbox_parked_lane VALUES('poison','Ordercrashed',NULL,'operator',NULL,1,1799404450008,'Poison',1,NULL,17,29438365378337);
INSERT INTO outbox_parked_lane VALUES('receipt','Orderpaid',NULL,'program',NULL,0,NULL,'Paid',1,'',NULL,NULL);
INSERT INTO outbox_parked_lane VALUES('report','01a2f4dc-a3c5-75c6-b70c-4fb2d3c8d26d',NULL,'retry',1799404430729,0,NULL,'Report',1,NULL,NULL,NULL);
INSERT INTO outbox_parked_lane VALUES('report','01a2f4dc-a3e1-725f-a14e-4f9c5d8d0b62',NULL,'retry',1799404433547,0,NULL,'Report',1,NULL,NULL,NULL);
INSERT INTO outbox_parked_lane VALUES('retired','01a2f4dc-a359-7283-8303-1cbd86aedb48',NULL,'operator',NULL,1,1799404432515,'Paid',1,NULL,15,90799698991297);
INSERT INTO outbox_parked_lane VALUES('sms.send','01a2f4dd-786c-7530-b726-e7ca61978d8b',NULL,'retry',1799404536588,0,NULL,'Text',1,NULL,NULL,NULL);
INSERT INTO outbox_parked_lane VALUES('sms.send','01a2f4dd-83cd-7386-a0a9-5afbd8519246',NULL,'retry',1799404596571,0,NULL,'Text',1,NULL,NULL,NULL);
INSERT INTO outbox_parked_lane VALUES('task','01a2f4dc-48b4-740a-8f11-2b19420cd469',NULL,'operator',NULL,1,1799404407542,'Task',1,NULL,2,1838641749208);
INSERT INTO outbox_parked_lane VALUES('task','Ordermember',NULL,'operator',NULL,1,1799404407519,'Task',1,NULL,1,1838641749208);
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
INSERT INTO outbox_parked_message VALUES(1,'task','Ordermember',NULL,NULL,'01a2f4dc-4935-7234-9fe3-bbc8aecc114b',1799404407524,NULL,X'01a2f4dc493572349fe3bbc8aecc114b','Task',1,'Order','member',1,'also-dead',NULL,'shop',1799404407130,130000000,NULL,NULL,NULL,NULL,'{"name":"also-dead"}');
INSERT INTO outbox_parked_message VALUES(2,'task','01a2f4dc-48b4-740a-8f11-2b19420cd469',NULL,NULL,'01a2f4dc-48b4-740a-8f11-2b19420cd469',1799404407545,NULL,X'01a2f4dc48b4740a8f112b19420cd469','Task',1,NULL,NULL,NULL,'dead',NULL,'shop',1799404406972,972000000,NULL,NULL,NULL,NULL,'{"name":"dead"}');
INSERT INTO outbox_parked_message VALUES(4,'export',NULL,NULL,1,'01a2f4dc-48e4-70a9-b0d8-9a506584efb5',1799404407887,1799404408839,X'01a2f4dc48e470a9b0d89a506584efb5','Export',1,NULL,NULL,NULL,'final',NULL,'shop',1799404407048,48000000,NULL,NULL,NULL,NULL,'{"name":"final"}');
INSERT INTO outbox_parked_message VALUES(5,'task','Ordermember',NULL,NULL,'01a2f4dc-4966-767e-ae35-22f1e35a068f',1799404408197,NULL,X'01a2f4dc4966767eae3522f1e35a068f','Task',1,'Order','member',2,'behind',NULL,'shop',1799404407147,147000000,NULL,NULL,NULL,NULL,'{"name":"behind"}');
INSERT INTO outbox_parked_message VALUES(7,'debit','Ordergarbled',NULL,4,'garbled-answer',1799404408243,NULL,X'01a2f4dc497872558f3aac9264e48c9f','Debit',1,'Order','garbled',1,'garbled-answer',NULL,'shop',1799404407180,180000000,NULL,NULL,NULL,NULL,'{"name":"garbled-answer"}');
INSERT INTO outbox_parked_message VALUES(8,'debit','Ordersilent',NULL,2,'silent',1799404408245,NULL,X'01a2f4dc49a67208927dcee5787cbb9d','Debit',1,'Order','silent',1,'silent',NULL,'shop',1799404407229,229000000,NULL,NULL,NULL,NULL,'{"name":"silent"}');
INSERT INTO outbox_parked_message VALUES(9,'ledger','01a2f4dc-4a90-7004-9c89-ea7e336fd458',NULL,NULL,'01a2f4dc-4a90-7004-9c89-ea7e336fd458',1799404408652,NULL,X'01a2f4dc4a9070049c89ea7e336fd458','Entry',1,'Order','ledger',2,'outdated',NULL,'shop',1799404407455,455000000,NULL,NULL,NULL,NULL,'{"number":1}');
INSERT INTO outbox_parked_message VALUES(10,'ledger','Entry8000000000000003',NULL,NULL,'01a2f4dc-4aad-71eb-a7ad-5974d6034156',1799404408951,NULL,X'01a2f4dc4aad71eba7ad5974d6034156','Entry',1,'Order','ledger',3,'early',NULL,'shop',1799404407505,505000000,NULL,NULL,NULL,NULL,'{"number":3}');
INSERT INTO outbox_parked_message VALUES(11,'report','01a2f4dc-a3e1-725f-a14e-4f9c5d8d0b62',NULL,NULL,'01a2f4dc-a3e1-725f-a14e-4f9c5d8d0b62',1799404430484,NULL,X'01a2f4dca3e1725fa14e4f9c5d8d0b62','Report',1,NULL,NULL,NULL,'cancelled-paused',NULL,'shop',1799404430325,325000000,NULL,NULL,NULL,NULL,'{"name":"cancelled-paused"}');
INSERT INTO outbox_parked_message VALUES(12,'receipt','Orderpaid',NULL,NULL,NULL,1799404430564,NULL,X'01a2f4dca359728383031cbd86aedb48','Paid',1,'Order','paid',2,'after-move',NULL,'shop',1799404430270,270000000,NULL,NULL,NULL,NULL,'{"name":"after-move"}');
INSERT INTO outbox_parked_message VALUES(13,'report','01a2f4dc-a3c5-75c6-b70c-4fb2d3c8d26d',NULL,NULL,'01a2f4dc-a3c5-75c6-b70c-4fb2d3c8d26d',1799404430735,NULL,X'01a2f4dca3c575c6b70c4fb2d3c8d26d','Report',1,NULL,NULL,NULL,'paused',NULL,'shop',1799404430299,299000000,NULL,NULL,NULL,NULL,'{"name":"paused"}');
INSERT INTO outbox_parked_message VALUES(14,'fees','Orderfees',NULL,NULL,'fees:1:01a2f4dc-a347-7001-a382-3f6f92c0fdf3',1799404430747,NULL,X'01a2f4dca3477001a3823f6f92c0fdf3','Fee',1,'Order','fees',1,'reused-key',NULL,'shop',1799404430159,159000000,NULL,NULL,NULL,NULL,'{"name":"reused-key"}');
INSERT INTO outbox_parked_message VALUES(15,'retired','01a2f4dc-a359-7283-8303-1cbd86aedb48',NULL,NULL,NULL,1799404430783,NULL,X'01a2f4dca359728383031cbd86aedb48','Paid',1,'Order','paid',2,'after-move',NULL,'shop',1799404430270,270000000,NULL,NULL,NULL,NULL,'{"name":"after-move"}');
INSERT INTO outbox_parked_message VALUES(16,'decode','Ordercoded',NULL,NULL,'01a2f4dc-a265-75b8-a767-b92854c1d9a2',1799404431361,NULL,X'01a2f4dca26575b8a767b92854c1d9a2','Coded',1,'Order','coded',1,'garbled-event',NULL,'shop',1799404429928,928000000,NULL,NULL,NULL,NULL,'{"name":"garbled-event"}');
INSERT INTO outbox_parked_message VALUES(17,'poison','Ordercrashed',NULL,NULL,NULL,1799404450008,NULL,X'01a2f4dcb0f071f8a2d06df64e9a422e','Poison',1,'Order','crashed',1,'crashed',NULL,'shop',1799404433648,648000000,NULL,NULL,NULL,NULL,'{"name":"crashed"}');
INSERT INTO outbox_parked_message VALUES(18,'export','01a2f4dc-f487-70fa-9515-422a3e30e762',NULL,5,'01a2f4dc-f487-70fa-9515-422a3e30e762',1799404451957,NULL,X'01a2f4dcf48770fa9515422a3e30e762','Export',1,NULL,NULL,NULL,'cancelled-running',NULL,'shop',1799404450958,958000000,NULL,NULL,NULL,NULL,'{"name":"cancelled-running"}');
INSERT INTO outbox_parked_message VALUES(19,'export','01a2f4dc-f45f-73fd-9bf6-7ea01e1fa4d0',NULL,7,'01a2f4dc-f45f-73fd-9bf6-7ea01e1fa4d0',1799404453564,NULL,X'01a2f4dcf45f73fd9bf67ea01e1fa4d0','Export',1,NULL,NULL,NULL,'running',NULL,'shop',1799404450933,933000000,NULL,NULL,NULL,NULL,'{"name":"running"}');
INSERT INTO outbox_parked_message VALUES(20,'export','01a2f4dc-f496-72a6-a42b-38af97b817b6',NULL,6,'01a2f4dc-f496-72a6-a42b-38af97b817b6',1799404453567,NULL,X'01a2f4dcf49672a6a42b38af97b817b6','Export',1,NULL,NULL,NULL,'retrying',NULL,'shop',1799404451009,9000000,NULL,NULL,NULL,NULL,'{"name":"retrying"}');
INSERT INTO outbox_parked_message VALUES(22,'sms.send','01a2f4dd-786c-7530-b726-e7ca61978d8b',NULL,9,'01a2f4dd-786c-7530-b726-e7ca61978d8b',1799404495620,NULL,X'01a2f4dd786c7530b726e7ca61978d8b','Text',1,NULL,NULL,NULL,'text-2',NULL,'shop',1799404487624,624000000,NULL,NULL,NULL,NULL,'{"name":"text-2"}');
INSERT INTO outbox_parked_message VALUES(23,'sms.send','01a2f4dd-83cd-7386-a0a9-5afbd8519246',NULL,10,'01a2f4dd-83cd-7386-a0a9-5afbd8519246',1799404496199,NULL,X'01a2f4dd83cd7386a0a95afbd8519246','Text',1,NULL,NULL,NULL,'text-3',NULL,'shop',1799404490839,839000000,NULL,NULL,NULL,NULL,'{"name":"text-3"}');
INSERT INTO outbox_parked_message VALUES(24,'charge','01a2f4dd-c569-71e8-81d1-a1caa194267f',NULL,11,'killed',1799404516771,NULL,X'01a2f4ddc56971e881d1a1caa194267f','Charge',1,NULL,NULL,NULL,'killed',NULL,'shop',1799404507265,265000000,NULL,NULL,NULL,NULL,'{"name":"killed"}');
INSERT INTO outbox_parked_message VALUES(25,'charge','01a2f4dd-d08c-7491-a5c5-9980f3d27590',NULL,12,'answered',1799404521020,NULL,X'01a2f4ddd08c7491a5c59980f3d27590','Charge',1,NULL,NULL,NULL,'answered',NULL,'shop',1799404510499,499000000,NULL,NULL,NULL,NULL,'{"name":"answered"}');
CREATE TABLE outbox_parked_attempt (
    id        INTEGER PRIMARY KEY AUTOINCREMENT,
    parked_id INTEGER NOT NULL REFERENCES outbox_parked_message ON DELETE CASCADE,
    attempt   INTEGER NOT NULL,
    failed_at INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    cause     TEXT    NOT NULL
);
INSERT INTO outbox_parked_attempt VALUES(1,1,1,1799404407526,'the member is unknown');
INSERT INTO outbox_parked_attempt VALUES(2,2,1,1799404407552,'the member is unknown');
INSERT INTO outbox_parked_attempt VALUES(4,9,1,1799404408657,'number 1 is late, because its stream is at 1; discard the message, or move the stream with `outbox sequences set` and requeue it');
INSERT INTO outbox_parked_attempt VALUES(5,4,1,1799404408820,'the request was rejected: no such bucket');
INSERT INTO outbox_parked_attempt VALUES(6,10,1,1799404408954,'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO outbox_parked_attempt VALUES(7,8,1,1799404409078,'the result of the request is unknown: no response');
INSERT INTO outbox_parked_attempt VALUES(8,7,1,1799404409416,'the result of the request is unknown: no response');
INSERT INTO outbox_parked_attempt VALUES(9,10,2,1799404409764,'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO outbox_parked_attempt VALUES(10,10,3,1799404410369,'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO outbox_parked_attempt VALUES(11,10,4,1799404410939,'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO outbox_parked_attempt VALUES(12,10,5,1799404411586,'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO outbox_parked_attempt VALUES(13,10,6,1799404412573,'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO outbox_parked_attempt VALUES(14,10,7,1799404413128,'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO outbox_parked_attempt VALUES(15,10,8,1799404417714,'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO outbox_parked_attempt VALUES(16,10,9,1799404421234,'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO outbox_parked_attempt VALUES(17,8,2,1799404428994,'the result of external call 2 (bank.debit) is unknown; search for the key 90178d5e-1d6b-8d90-8101-b3eae688661e at the provider, and settle the call');
INSERT INTO outbox_parked_attempt VALUES(18,7,2,1799404429166,'the result of external call 4 (bank.debit) is unknown; search for the key 85b14b9c-ddc7-8cc9-b7ea-4d247c955e59 at the provider, and settle the call');
INSERT INTO outbox_parked_attempt VALUES(19,14,1,1799404430749,'a message with another id was handled under the same key, which is built from the sequence; if the producer''s database was restored, this is a new event: requeue it; if the producer has sent the same event again, discard it');
INSERT INTO outbox_parked_attempt VALUES(20,16,1,1799404431371,'the payload of Coded v1 can''t be deserialized: invalid value at `name`; compare the producer''s schema with this program''s type');
INSERT INTO outbox_parked_attempt VALUES(21,7,1,1799404431390,'can''t decode the stored answer: invalid value');
INSERT INTO outbox_parked_attempt VALUES(22,15,1,1799404432543,'no program handles Paid for the consumer `retired` any more; discard the message, or deploy the handler and requeue it');
INSERT INTO outbox_parked_attempt VALUES(23,10,10,1799404439604,'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO outbox_parked_attempt VALUES(24,10,11,1799404442151,'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO outbox_parked_attempt VALUES(25,17,1,1799404450015,'the process crashed again and again, the last 3 times while this message was the only suspect; look for an abort, a stack overflow, a lack of memory or a kill, and then requeue or discard the message');
INSERT INTO outbox_parked_attempt VALUES(26,20,1,1799404454720,'the request was not sent or not accepted: the storage is busy');
INSERT INTO outbox_parked_attempt VALUES(27,10,12,1799404463983,'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO outbox_parked_attempt VALUES(28,10,13,1799404493449,'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
INSERT INTO outbox_parked_attempt VALUES(29,10,14,1799404524752,'number 3 is early, because its stream waits for 2; `outbox sequences list --waiting` shows the stream; republish or requeue the missing message, or pass it with `outbox sequences set`');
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
INSERT INTO outbox_operator_note VALUES(2,X'01a2f4dca29874cbada23dbcca880cc4','happened',NULL,NULL,'debit',X'01a2f4dc497872558f3aac9264e48c9f','Debit','ada','for the test ü',1799404429981);
INSERT INTO outbox_operator_note VALUES(3,X'01a2f4dca2a8728fab24ff4bee5f4ee6','pause_consumer',NULL,NULL,'report',X'00000000000000000000000000000000','','ada','for the test ü',1799404429992);
INSERT INTO outbox_operator_note VALUES(4,X'01a2f4dcab9a76baa63da66fdd141fb6','forget_consumer',NULL,NULL,'retired',X'00000000000000000000000000000000','','ada','for the test ü',1799404432282);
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
INSERT INTO inbox_sequence VALUES('ledger','Entry',1,'',1799404407429,3,1799404408053);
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
    anchor_message_id BLOB, ahead TEXT NOT NULL DEFAULT '',
    PRIMARY KEY (consumer_group, consumer, partition)
) WITHOUT ROWID;
INSERT INTO outbox_subscription VALUES('shop','',0,'reading',304,11,1799404406335000,1799404564594,304,X'01a2f4ddd08c7491a5c59980f3d27590','');
INSERT INTO outbox_subscription VALUES('shop','',1,'reading',304,11,1799404406335000,1799404564594,304,X'01a2f4ddd08c7491a5c59980f3d27590','');
INSERT INTO outbox_subscription VALUES('shop','',2,'reading',304,11,1799404406335000,1799404564594,304,X'01a2f4ddd08c7491a5c59980f3d27590','{"epoch":9,"anchor":[299,299,"01a2f4dc-f663-774d-8ff9-d3e50945bc96"],"front":88,"behind":{"import":88,"index":88},"cohorts":[0,0]}');
INSERT INTO outbox_subscription VALUES('shop','',3,'reading',122,10,1799404406335000,1799404564594,304,X'01a2f4ddd08c7491a5c59980f3d27590','{"epoch":10,"anchor":[304,304,"01a2f4dd-d08c-7491-a5c5-9980f3d27590"],"front":304,"behind":{"import":122,"index":122},"cohorts":[0,0]}');
INSERT INTO outbox_subscription VALUES('shop','',4,'reading',304,11,1799404406335000,1799404564594,304,X'01a2f4ddd08c7491a5c59980f3d27590','');
INSERT INTO outbox_subscription VALUES('shop','',5,'reading',304,11,1799404406335000,1799404564594,304,X'01a2f4ddd08c7491a5c59980f3d27590','');
INSERT INTO outbox_subscription VALUES('shop','',6,'reading',304,11,1799404406335000,1799404564594,304,X'01a2f4ddd08c7491a5c59980f3d27590','');
INSERT INTO outbox_subscription VALUES('shop','',7,'reading',304,11,1799404406335000,1799404564594,304,X'01a2f4ddd08c7491a5c59980f3d27590','');
INSERT INTO outbox_subscription VALUES('shop','',8,'reading',304,11,1799404406335000,1799404564594,304,X'01a2f4ddd08c7491a5c59980f3d27590','');
INSERT INTO outbox_subscription VALUES('shop','',9,'reading',123,10,1799404406335000,1799404564594,304,X'01a2f4ddd08c7491a5c59980f3d27590','{"epoch":10,"anchor":[304,304,"01a2f4dd-d08c-7491-a5c5-9980f3d27590"],"front":304,"behind":{"import":123,"index":123},"cohorts":[0,0]}');
INSERT INTO outbox_subscription VALUES('shop','',10,'reading',124,10,1799404406335000,1799404564594,304,X'01a2f4ddd08c7491a5c59980f3d27590','{"epoch":10,"anchor":[304,304,"01a2f4dd-d08c-7491-a5c5-9980f3d27590"],"front":304,"behind":{"import":124,"index":124},"cohorts":[0,0]}');
INSERT INTO outbox_subscription VALUES('shop','',11,'reading',304,11,1799404406335000,1799404564594,304,X'01a2f4ddd08c7491a5c59980f3d27590','');
INSERT INTO outbox_subscription VALUES('shop','',12,'reading',304,11,1799404406335000,1799404564594,304,X'01a2f4ddd08c7491a5c59980f3d27590','');
INSERT INTO outbox_subscription VALUES('shop','',13,'reading',304,11,1799404406335000,1799404564594,304,X'01a2f4ddd08c7491a5c59980f3d27590','');
INSERT INTO outbox_subscription VALUES('shop','',14,'reading',304,11,1799404406335000,1799404564594,304,X'01a2f4ddd08c7491a5c59980f3d27590','');
INSERT INTO outbox_subscription VALUES('shop','',15,'reading',304,11,1799404406335000,1799404564594,304,X'01a2f4ddd08c7491a5c59980f3d27590','');
INSERT INTO outbox_subscription VALUES('shop','history',0,'joined',0,2,1799404406335000,1799404481851,NULL,NULL,'');
INSERT INTO outbox_subscription VALUES('shop','history',1,'joined',299,2,1799404406335000,1799404483593,299,X'01a2f4dcf663774d8ff9d3e50945bc96','');
INSERT INTO outbox_subscription VALUES('shop','history',2,'joined',299,2,1799404406335000,1799404483593,299,X'01a2f4dcf663774d8ff9d3e50945bc96','');
INSERT INTO outbox_subscription VALUES('shop','history',3,'reading',57,2,1799404406335000,1799404564600,304,X'01a2f4ddd08c7491a5c59980f3d27590','');
INSERT INTO outbox_subscription VALUES('shop','history',4,'joined',299,2,1799404406335000,1799404483593,299,X'01a2f4dcf663774d8ff9d3e50945bc96','');
INSERT INTO outbox_subscription VALUES('shop','history',5,'joined',299,2,1799404406335000,1799404483593,299,X'01a2f4dcf663774d8ff9d3e50945bc96','');
INSERT INTO outbox_subscription VALUES('shop','history',6,'joined',299,2,1799404406335000,1799404483593,299,X'01a2f4dcf663774d8ff9d3e50945bc96','');
INSERT INTO outbox_subscription VALUES('shop','history',7,'joined',299,2,1799404406335000,1799404483593,299,X'01a2f4dcf663774d8ff9d3e50945bc96','');
INSERT INTO outbox_subscription VALUES('shop','history',8,'joined',299,2,1799404406335000,1799404483593,299,X'01a2f4dcf663774d8ff9d3e50945bc96','');
INSERT INTO outbox_subscription VALUES('shop','history',9,'reading',58,2,1799404406335000,1799404564600,304,X'01a2f4ddd08c7491a5c59980f3d27590','');
INSERT INTO outbox_subscription VALUES('shop','history',10,'reading',62,2,1799404406335000,1799404564600,304,X'01a2f4ddd08c7491a5c59980f3d27590','');
INSERT INTO outbox_subscription VALUES('shop','history',11,'joined',299,2,1799404406335000,1799404483593,299,X'01a2f4dcf663774d8ff9d3e50945bc96','');
INSERT INTO outbox_subscription VALUES('shop','history',12,'joined',299,2,1799404406335000,1799404483593,299,X'01a2f4dcf663774d8ff9d3e50945bc96','');
INSERT INTO outbox_subscription VALUES('shop','history',13,'joined',299,2,1799404406335000,1799404483593,299,X'01a2f4dcf663774d8ff9d3e50945bc96','');
INSERT INTO outbox_subscription VALUES('shop','history',14,'joined',299,2,1799404406335000,1799404483593,299,X'01a2f4dcf663774d8ff9d3e50945bc96','');
INSERT INTO outbox_subscription VALUES('shop','history',15,'joined',299,2,1799404406335000,1799404483593,299,X'01a2f4dcf663774d8ff9d3e50945bc96','');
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
CREATE TABLE inbox_delay (
    minute     INTEGER NOT NULL,
    consumer   TEXT    NOT NULL,
    instance   BLOB    NOT NULL,
    sampled_at INTEGER NOT NULL,
    at_broker  INTEGER NOT NULL,
    longest    INTEGER NOT NULL,
    PRIMARY KEY (minute, consumer, instance)
) STRICT, WITHOUT ROWID;
INSERT INTO inbox_delay VALUES(29990073,'import',X'01a2f4dc48ac71729c5b744305e943fc',1799404413205,0,4309);
INSERT INTO inbox_delay VALUES(29990073,'index',X'01a2f4dc48ac71729c5b744305e943fc',1799404413205,0,4309);
INSERT INTO inbox_delay VALUES(29990074,'export',X'01a2f4dcf6f275899cd2694e42b38b7f',1799404464005,0,5306);
INSERT INTO inbox_delay VALUES(29990074,'import',X'01a2f4dcf6f275899cd2694e42b38b7f',1799404496801,44399,44399);
INSERT INTO inbox_delay VALUES(29990074,'index',X'01a2f4dcf6f275899cd2694e42b38b7f',1799404496801,44399,44399);
INSERT INTO inbox_delay VALUES(29990074,'poison',X'01a2f4dccf7a71fb9c6773b514871349',1799404443489,9829,9829);
INSERT INTO inbox_delay VALUES(29990074,'poison',X'01a2f4dcdb3570508a2e82478c02599b',1799404446478,12822,12822);
INSERT INTO inbox_delay VALUES(29990074,'poison',X'01a2f4dce71c74fcb08da2c204d3a5b5',1799404449523,15867,15867);
INSERT INTO inbox_delay VALUES(29990074,'sms.send',X'01a2f4dcf6f275899cd2694e42b38b7f',1799404496801,7917,9111);
INSERT INTO inbox_delay VALUES(29990075,'charge',X'01a2f4dcf6f275899cd2694e42b38b7f',1799404526066,0,10283);
INSERT INTO inbox_delay VALUES(29990075,'export',X'01a2f4dcf6f275899cd2694e42b38b7f',1799404500714,0,45315);
INSERT INTO inbox_delay VALUES(29990075,'import',X'01a2f4dcf6f275899cd2694e42b38b7f',1799404534067,79648,79648);
INSERT INTO inbox_delay VALUES(29990075,'index',X'01a2f4dcf6f275899cd2694e42b38b7f',1799404534067,79648,79648);
INSERT INTO inbox_delay VALUES(29990075,'receipt',X'01a2f4dcf6f275899cd2694e42b38b7f',1799404500714,0,68371);
INSERT INTO inbox_delay VALUES(29990075,'sms.send',X'01a2f4dcf6f275899cd2694e42b38b7f',1799404500714,0,3334);
CREATE TABLE outbox_retention (
    subject     TEXT    NOT NULL,
    consumer    TEXT    NOT NULL,
    age         INTEGER NOT NULL,
    at_least    INTEGER NOT NULL,
    archives    INTEGER NOT NULL,
    declared_at INTEGER NOT NULL,
    PRIMARY KEY (subject, consumer, age, at_least, archives)
) STRICT, WITHOUT ROWID;
INSERT INTO outbox_retention VALUES('dead_letters','',9223372036854775807,0,0,1799404450903);
INSERT INTO outbox_retention VALUES('inbox','',1576800000000,0,0,1799404450903);
INSERT INTO outbox_retention VALUES('journal','',1576800000000,0,0,1799404450903);
INSERT INTO outbox_retention VALUES('outbox','',1576800000000,0,0,1799404450901);
INSERT INTO outbox_retention VALUES('requests','',1576800000000,0,0,1799404450903);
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
CREATE TABLE inbox_rate (
    name TEXT PRIMARY KEY,
    token_at INTEGER NOT NULL
) STRICT;
INSERT INTO inbox_rate VALUES('sms.send',1799404476319000);
CREATE TABLE inbox_rate_turn (
    parked_id INTEGER PRIMARY KEY,
    consumer TEXT NOT NULL,
    attempts INTEGER NOT NULL,
    name TEXT NOT NULL,
    spacing INTEGER NOT NULL,
    turn_at INTEGER NOT NULL,
    UNIQUE (name, spacing, turn_at)
) STRICT;
INSERT INTO inbox_rate_turn VALUES(22,'sms.send',0,'sms.send',60000000,1799404536569000);
INSERT INTO inbox_rate_turn VALUES(23,'sms.send',0,'sms.send',60000000,1799404596569000);
CREATE TABLE inbox_running (
    instance    BLOB    NOT NULL,
    consumer    TEXT    NOT NULL,
    message_id  BLOB    NOT NULL,
    event_type  TEXT    NOT NULL,
    call_name   TEXT,
    is_on_time  INTEGER NOT NULL,
    occurred_at INTEGER,
    started_at  INTEGER NOT NULL,
    PRIMARY KEY (instance, consumer, message_id)
) STRICT, WITHOUT ROWID;
INSERT INTO inbox_running VALUES(X'01a2f4dcf6f275899cd2694e42b38b7f','charge',X'01a2f4ddc56971e881d1a1caa194267f','Charge','bank.charge',1,NULL,1799404525758);
INSERT INTO inbox_running VALUES(X'01a2f4dcf6f275899cd2694e42b38b7f','export',X'01a2f4dcf45f73fd9bf67ea01e1fa4d0','Export','export.upload',1,NULL,1799404457439);
INSERT INTO inbox_running VALUES(X'01a2f4dcf6f275899cd2694e42b38b7f','export',X'01a2f4dcf48770fa9515422a3e30e762','Export','export.upload',1,NULL,1799404457243);
CREATE TABLE inbox_failure (
    parked_id  INTEGER PRIMARY KEY,
    event_type TEXT,
    is_final   INTEGER NOT NULL,
    may_repeat INTEGER NOT NULL
) STRICT;
INSERT INTO inbox_failure VALUES(4,'Task',1,0);
INSERT INTO inbox_failure VALUES(7,NULL,0,0);
INSERT INTO inbox_failure VALUES(8,NULL,0,0);
CREATE TABLE inbox_cancellation (
    consumer     TEXT    NOT NULL,
    message_id   BLOB    NOT NULL,
    has_begun    INTEGER,
    cancelled_at INTEGER NOT NULL,
    keep_until   INTEGER NOT NULL,
    PRIMARY KEY (message_id, consumer)
) STRICT, WITHOUT ROWID;
INSERT INTO inbox_cancellation VALUES('task',X'01a2f4dc48c570a29436adef1a983a39',0,1799404433565,1831026833565);
INSERT INTO inbox_cancellation VALUES('report',X'01a2f4dca3e1725fa14e4f9c5d8d0b62',0,1799404433547,1831026833547);
INSERT INTO inbox_cancellation VALUES('export',X'01a2f4dcf48770fa9515422a3e30e762',1,1799404530308,1831026930308);
INSERT INTO inbox_cancellation VALUES('task',X'01a2f4de47d0733cbf56929f9fc7f335',0,1799404537814,3407826937809);
INSERT INTO inbox_cancellation VALUES('task',X'01a2f4de47d9721191bb1ff930554a1e',0,1799404537824,1831027087819);
INSERT INTO inbox_cancellation VALUES('task',X'01a2f4de47e777bb875d6f4dff626aee',0,1799404537838,1831026937838);
CREATE TABLE inbox_handler (
    instance   BLOB    NOT NULL,
    place      INTEGER NOT NULL,
    consumer   TEXT    NOT NULL,
    event_type TEXT    NOT NULL,
    call_name  TEXT,
    may_repeat INTEGER NOT NULL,
    can_cancel INTEGER NOT NULL,
    stored_at  INTEGER NOT NULL,
    PRIMARY KEY (instance, place)
) STRICT, WITHOUT ROWID;
INSERT INTO inbox_handler VALUES(X'01a2f4dc48ac71729c5b744305e943fc',0,'charge','Charge','bank.charge',0,0,1799404406987);
INSERT INTO inbox_handler VALUES(X'01a2f4dc48ac71729c5b744305e943fc',1,'decode','Coded',NULL,0,1,1799404406987);
INSERT INTO inbox_handler VALUES(X'01a2f4dc48ac71729c5b744305e943fc',2,'debit','Debit','bank.debit',0,0,1799404406987);
INSERT INTO inbox_handler VALUES(X'01a2f4dc48ac71729c5b744305e943fc',3,'ledger','Entry',NULL,0,0,1799404406987);
INSERT INTO inbox_handler VALUES(X'01a2f4dc48ac71729c5b744305e943fc',4,'export','Export','export.upload',1,1,1799404406987);
INSERT INTO inbox_handler VALUES(X'01a2f4dc48ac71729c5b744305e943fc',5,'fees','Fee',NULL,0,0,1799404406987);
INSERT INTO inbox_handler VALUES(X'01a2f4dc48ac71729c5b744305e943fc',6,'receipt','Paid',NULL,0,0,1799404406987);
INSERT INTO inbox_handler VALUES(X'01a2f4dc48ac71729c5b744305e943fc',7,'retired','Paid',NULL,0,1,1799404406987);
INSERT INTO inbox_handler VALUES(X'01a2f4dc48ac71729c5b744305e943fc',8,'poison','Poison',NULL,0,1,1799404406987);
INSERT INTO inbox_handler VALUES(X'01a2f4dc48ac71729c5b744305e943fc',9,'remind','Reminder',NULL,0,1,1799404406987);
INSERT INTO inbox_handler VALUES(X'01a2f4dc48ac71729c5b744305e943fc',10,'report','Report',NULL,0,1,1799404406987);
INSERT INTO inbox_handler VALUES(X'01a2f4dc48ac71729c5b744305e943fc',11,'import','Row',NULL,0,1,1799404406987);
INSERT INTO inbox_handler VALUES(X'01a2f4dc48ac71729c5b744305e943fc',12,'index','Row',NULL,0,1,1799404406987);
INSERT INTO inbox_handler VALUES(X'01a2f4dc48ac71729c5b744305e943fc',13,'task','Task',NULL,0,1,1799404406987);
INSERT INTO inbox_handler VALUES(X'01a2f4dc48ac71729c5b744305e943fc',14,'witness','Task',NULL,0,1,1799404406987);
INSERT INTO inbox_handler VALUES(X'01a2f4dc48ac71729c5b744305e943fc',15,'sms.send','Text','sms.send',1,1,1799404406987);
INSERT INTO inbox_handler VALUES(X'01a2f4dc48ac71729c5b744305e943fc',16,'depots','depot.dock-rated',NULL,0,1,1799404406987);
INSERT INTO inbox_handler VALUES(X'01a2f4dc48ac71729c5b744305e943fc',17,'depots','depot.opened',NULL,0,1,1799404406987);
INSERT INTO inbox_handler VALUES(X'01a2f4dca3cc7364a66cad8f28e55962',0,'charge','Charge','bank.charge',0,0,1799404430312);
INSERT INTO inbox_handler VALUES(X'01a2f4dca3cc7364a66cad8f28e55962',1,'decode','Coded',NULL,0,1,1799404430312);
INSERT INTO inbox_handler VALUES(X'01a2f4dca3cc7364a66cad8f28e55962',2,'debit','Debit','bank.debit',0,0,1799404430312);
INSERT INTO inbox_handler VALUES(X'01a2f4dca3cc7364a66cad8f28e55962',3,'ledger','Entry',NULL,0,0,1799404430312);
INSERT INTO inbox_handler VALUES(X'01a2f4dca3cc7364a66cad8f28e55962',4,'export','Export','export.upload',1,1,1799404430312);
INSERT INTO inbox_handler VALUES(X'01a2f4dca3cc7364a66cad8f28e55962',5,'fees','Fee',NULL,0,0,1799404430312);
INSERT INTO inbox_handler VALUES(X'01a2f4dca3cc7364a66cad8f28e55962',6,'poison','Poison',NULL,0,1,1799404430312);
INSERT INTO inbox_handler VALUES(X'01a2f4dca3cc7364a66cad8f28e55962',7,'remind','Reminder',NULL,0,1,1799404430312);
INSERT INTO inbox_handler VALUES(X'01a2f4dca3cc7364a66cad8f28e55962',8,'report','Report',NULL,0,1,1799404430312);
INSERT INTO inbox_handler VALUES(X'01a2f4dca3cc7364a66cad8f28e55962',9,'import','Row',NULL,0,1,1799404430312);
INSERT INTO inbox_handler VALUES(X'01a2f4dca3cc7364a66cad8f28e55962',10,'index','Row',NULL,0,1,1799404430312);
INSERT INTO inbox_handler VALUES(X'01a2f4dca3cc7364a66cad8f28e55962',11,'task','Task',NULL,0,1,1799404430312);
INSERT INTO inbox_handler VALUES(X'01a2f4dca3cc7364a66cad8f28e55962',12,'witness','Task',NULL,0,1,1799404430312);
INSERT INTO inbox_handler VALUES(X'01a2f4dca3cc7364a66cad8f28e55962',13,'sms.send','Text','sms.send',1,1,1799404430312);
INSERT INTO inbox_handler VALUES(X'01a2f4dca3cc7364a66cad8f28e55962',14,'depots','depot.dock-rated',NULL,0,1,1799404430312);
INSERT INTO inbox_handler VALUES(X'01a2f4dca3cc7364a66cad8f28e55962',15,'depots','depot.opened',NULL,0,1,1799404430312);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb2c4757f89d7415918a00a5c',0,'charge','Charge','bank.charge',0,0,1799404434191);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb2c4757f89d7415918a00a5c',1,'decode','Coded',NULL,0,1,1799404434191);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb2c4757f89d7415918a00a5c',2,'debit','Debit','bank.debit',0,0,1799404434191);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb2c4757f89d7415918a00a5c',3,'ledger','Entry',NULL,0,0,1799404434191);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb2c4757f89d7415918a00a5c',4,'export','Export','export.upload',1,1,1799404434191);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb2c4757f89d7415918a00a5c',5,'fees','Fee',NULL,0,0,1799404434191);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb2c4757f89d7415918a00a5c',6,'poison','Poison',NULL,0,1,1799404434191);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb2c4757f89d7415918a00a5c',7,'remind','Reminder',NULL,0,1,1799404434191);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb2c4757f89d7415918a00a5c',8,'report','Report',NULL,0,1,1799404434191);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb2c4757f89d7415918a00a5c',9,'import','Row',NULL,0,1,1799404434191);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb2c4757f89d7415918a00a5c',10,'index','Row',NULL,0,1,1799404434191);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb2c4757f89d7415918a00a5c',11,'task','Task',NULL,0,1,1799404434191);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb2c4757f89d7415918a00a5c',12,'witness','Task',NULL,0,1,1799404434191);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb2c4757f89d7415918a00a5c',13,'sms.send','Text','sms.send',1,1,1799404434191);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb2c4757f89d7415918a00a5c',14,'depots','depot.dock-rated',NULL,0,1,1799404434191);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb2c4757f89d7415918a00a5c',15,'depots','depot.opened',NULL,0,1,1799404434191);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb54176f38e1487a2aa9316c0',0,'charge','Charge','bank.charge',0,0,1799404434777);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb54176f38e1487a2aa9316c0',1,'decode','Coded',NULL,0,1,1799404434777);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb54176f38e1487a2aa9316c0',2,'debit','Debit','bank.debit',0,0,1799404434777);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb54176f38e1487a2aa9316c0',3,'ledger','Entry',NULL,0,0,1799404434777);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb54176f38e1487a2aa9316c0',4,'export','Export','export.upload',1,1,1799404434777);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb54176f38e1487a2aa9316c0',5,'fees','Fee',NULL,0,0,1799404434777);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb54176f38e1487a2aa9316c0',6,'poison','Poison',NULL,0,1,1799404434777);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb54176f38e1487a2aa9316c0',7,'remind','Reminder',NULL,0,1,1799404434777);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb54176f38e1487a2aa9316c0',8,'report','Report',NULL,0,1,1799404434777);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb54176f38e1487a2aa9316c0',9,'import','Row',NULL,0,1,1799404434777);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb54176f38e1487a2aa9316c0',10,'index','Row',NULL,0,1,1799404434777);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb54176f38e1487a2aa9316c0',11,'task','Task',NULL,0,1,1799404434777);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb54176f38e1487a2aa9316c0',12,'witness','Task',NULL,0,1,1799404434777);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb54176f38e1487a2aa9316c0',13,'sms.send','Text','sms.send',1,1,1799404434777);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb54176f38e1487a2aa9316c0',14,'depots','depot.dock-rated',NULL,0,1,1799404434777);
INSERT INTO inbox_handler VALUES(X'01a2f4dcb54176f38e1487a2aa9316c0',15,'depots','depot.opened',NULL,0,1,1799404434777);
INSERT INTO inbox_handler VALUES(X'01a2f4dcc26f734c871b9009658ca5e4',0,'charge','Charge','bank.charge',0,0,1799404438190);
INSERT INTO inbox_handler VALUES(X'01a2f4dcc26f734c871b9009658ca5e4',1,'decode','Coded',NULL,0,1,1799404438190);
INSERT INTO inbox_handler VALUES(X'01a2f4dcc26f734c871b9009658ca5e4',2,'debit','Debit','bank.debit',0,0,1799404438190);
INSERT INTO inbox_handler VALUES(X'01a2f4dcc26f734c871b9009658ca5e4',3,'ledger','Entry',NULL,0,0,1799404438190);
INSERT INTO inbox_handler VALUES(X'01a2f4dcc26f734c871b9009658ca5e4',4,'export','Export','export.upload',1,1,1799404438190);
INSERT INTO inbox_handler VALUES(X'01a2f4dcc26f734c871b9009658ca5e4',5,'fees','Fee',NULL,0,0,1799404438190);
INSERT INTO inbox_handler VALUES(X'01a2f4dcc26f734c871b9009658ca5e4',6,'poison','Poison',NULL,0,1,1799404438190);
INSERT INTO inbox_handler VALUES(X'01a2f4dcc26f734c871b9009658ca5e4',7,'remind','Reminder',NULL,0,1,1799404438190);
INSERT INTO inbox_handler VALUES(X'01a2f4dcc26f734c871b9009658ca5e4',8,'report','Report',NULL,0,1,1799404438190);
INSERT INTO inbox_handler VALUES(X'01a2f4dcc26f734c871b9009658ca5e4',9,'import','Row',NULL,0,1,1799404438190);
INSERT INTO inbox_handler VALUES(X'01a2f4dcc26f734c871b9009658ca5e4',10,'index','Row',NULL,0,1,1799404438190);
INSERT INTO inbox_handler VALUES(X'01a2f4dcc26f734c871b9009658ca5e4',11,'task','Task',NULL,0,1,1799404438190);
INSERT INTO inbox_handler VALUES(X'01a2f4dcc26f734c871b9009658ca5e4',12,'witness','Task',NULL,0,1,1799404438190);
INSERT INTO inbox_handler VALUES(X'01a2f4dcc26f734c871b9009658ca5e4',13,'sms.send','Text','sms.send',1,1,1799404438190);
INSERT INTO inbox_handler VALUES(X'01a2f4dcc26f734c871b9009658ca5e4',14,'depots','depot.dock-rated',NULL,0,1,1799404438190);
INSERT INTO inbox_handler VALUES(X'01a2f4dcc26f734c871b9009658ca5e4',15,'depots','depot.opened',NULL,0,1,1799404438190);
INSERT INTO inbox_handler VALUES(X'01a2f4dccf7a71fb9c6773b514871349',0,'charge','Charge','bank.charge',0,0,1799404441512);
INSERT INTO inbox_handler VALUES(X'01a2f4dccf7a71fb9c6773b514871349',1,'decode','Coded',NULL,0,1,1799404441512);
INSERT INTO inbox_handler VALUES(X'01a2f4dccf7a71fb9c6773b514871349',2,'debit','Debit','bank.debit',0,0,1799404441512);
INSERT INTO inbox_handler VALUES(X'01a2f4dccf7a71fb9c6773b514871349',3,'ledger','Entry',NULL,0,0,1799404441512);
INSERT INTO inbox_handler VALUES(X'01a2f4dccf7a71fb9c6773b514871349',4,'export','Export','export.upload',1,1,1799404441512);
INSERT INTO inbox_handler VALUES(X'01a2f4dccf7a71fb9c6773b514871349',5,'fees','Fee',NULL,0,0,1799404441512);
INSERT INTO inbox_handler VALUES(X'01a2f4dccf7a71fb9c6773b514871349',6,'poison','Poison',NULL,0,1,1799404441512);
INSERT INTO inbox_handler VALUES(X'01a2f4dccf7a71fb9c6773b514871349',7,'remind','Reminder',NULL,0,1,1799404441512);
INSERT INTO inbox_handler VALUES(X'01a2f4dccf7a71fb9c6773b514871349',8,'report','Report',NULL,0,1,1799404441512);
INSERT INTO inbox_handler VALUES(X'01a2f4dccf7a71fb9c6773b514871349',9,'import','Row',NULL,0,1,1799404441512);
INSERT INTO inbox_handler VALUES(X'01a2f4dccf7a71fb9c6773b514871349',10,'index','Row',NULL,0,1,1799404441512);
INSERT INTO inbox_handler VALUES(X'01a2f4dccf7a71fb9c6773b514871349',11,'task','Task',NULL,0,1,1799404441512);
INSERT INTO inbox_handler VALUES(X'01a2f4dccf7a71fb9c6773b514871349',12,'witness','Task',NULL,0,1,1799404441512);
INSERT INTO inbox_handler VALUES(X'01a2f4dccf7a71fb9c6773b514871349',13,'sms.send','Text','sms.send',1,1,1799404441512);
INSERT INTO inbox_handler VALUES(X'01a2f4dccf7a71fb9c6773b514871349',14,'depots','depot.dock-rated',NULL,0,1,1799404441512);
INSERT INTO inbox_handler VALUES(X'01a2f4dccf7a71fb9c6773b514871349',15,'depots','depot.opened',NULL,0,1,1799404441512);
INSERT INTO inbox_handler VALUES(X'01a2f4dcdb3570508a2e82478c02599b',0,'charge','Charge','bank.charge',0,0,1799404444503);
INSERT INTO inbox_handler VALUES(X'01a2f4dcdb3570508a2e82478c02599b',1,'decode','Coded',NULL,0,1,1799404444503);
INSERT INTO inbox_handler VALUES(X'01a2f4dcdb3570508a2e82478c02599b',2,'debit','Debit','bank.debit',0,0,1799404444503);
INSERT INTO inbox_handler VALUES(X'01a2f4dcdb3570508a2e82478c02599b',3,'ledger','Entry',NULL,0,0,1799404444503);
INSERT INTO inbox_handler VALUES(X'01a2f4dcdb3570508a2e82478c02599b',4,'export','Export','export.upload',1,1,1799404444503);
INSERT INTO inbox_handler VALUES(X'01a2f4dcdb3570508a2e82478c02599b',5,'fees','Fee',NULL,0,0,1799404444503);
INSERT INTO inbox_handler VALUES(X'01a2f4dcdb3570508a2e82478c02599b',6,'poison','Poison',NULL,0,1,1799404444503);
INSERT INTO inbox_handler VALUES(X'01a2f4dcdb3570508a2e82478c02599b',7,'remind','Reminder',NULL,0,1,1799404444503);
INSERT INTO inbox_handler VALUES(X'01a2f4dcdb3570508a2e82478c02599b',8,'report','Report',NULL,0,1,1799404444503);
INSERT INTO inbox_handler VALUES(X'01a2f4dcdb3570508a2e82478c02599b',9,'import','Row',NULL,0,1,1799404444503);
INSERT INTO inbox_handler VALUES(X'01a2f4dcdb3570508a2e82478c02599b',10,'index','Row',NULL,0,1,1799404444503);
INSERT INTO inbox_handler VALUES(X'01a2f4dcdb3570508a2e82478c02599b',11,'task','Task',NULL,0,1,1799404444503);
INSERT INTO inbox_handler VALUES(X'01a2f4dcdb3570508a2e82478c02599b',12,'witness','Task',NULL,0,1,1799404444503);
INSERT INTO inbox_handler VALUES(X'01a2f4dcdb3570508a2e82478c02599b',13,'sms.send','Text','sms.send',1,1,1799404444503);
INSERT INTO inbox_handler VALUES(X'01a2f4dcdb3570508a2e82478c02599b',14,'depots','depot.dock-rated',NULL,0,1,1799404444503);
INSERT INTO inbox_handler VALUES(X'01a2f4dcdb3570508a2e82478c02599b',15,'depots','depot.opened',NULL,0,1,1799404444503);
INSERT INTO inbox_handler VALUES(X'01a2f4dce71c74fcb08da2c204d3a5b5',0,'charge','Charge','bank.charge',0,0,1799404447537);
INSERT INTO inbox_handler VALUES(X'01a2f4dce71c74fcb08da2c204d3a5b5',1,'decode','Coded',NULL,0,1,1799404447537);
INSERT INTO inbox_handler VALUES(X'01a2f4dce71c74fcb08da2c204d3a5b5',2,'debit','Debit','bank.debit',0,0,1799404447537);
INSERT INTO inbox_handler VALUES(X'01a2f4dce71c74fcb08da2c204d3a5b5',3,'ledger','Entry',NULL,0,0,1799404447537);
INSERT INTO inbox_handler VALUES(X'01a2f4dce71c74fcb08da2c204d3a5b5',4,'export','Export','export.upload',1,1,1799404447537);
INSERT INTO inbox_handler VALUES(X'01a2f4dce71c74fcb08da2c204d3a5b5',5,'fees','Fee',NULL,0,0,1799404447537);
INSERT INTO inbox_handler VALUES(X'01a2f4dce71c74fcb08da2c204d3a5b5',6,'poison','Poison',NULL,0,1,1799404447537);
INSERT INTO inbox_handler VALUES(X'01a2f4dce71c74fcb08da2c204d3a5b5',7,'remind','Reminder',NULL,0,1,1799404447537);
INSERT INTO inbox_handler VALUES(X'01a2f4dce71c74fcb08da2c204d3a5b5',8,'report','Report',NULL,0,1,1799404447537);
INSERT INTO inbox_handler VALUES(X'01a2f4dce71c74fcb08da2c204d3a5b5',9,'import','Row',NULL,0,1,1799404447537);
INSERT INTO inbox_handler VALUES(X'01a2f4dce71c74fcb08da2c204d3a5b5',10,'index','Row',NULL,0,1,1799404447537);
INSERT INTO inbox_handler VALUES(X'01a2f4dce71c74fcb08da2c204d3a5b5',11,'task','Task',NULL,0,1,1799404447537);
INSERT INTO inbox_handler VALUES(X'01a2f4dce71c74fcb08da2c204d3a5b5',12,'witness','Task',NULL,0,1,1799404447537);
INSERT INTO inbox_handler VALUES(X'01a2f4dce71c74fcb08da2c204d3a5b5',13,'sms.send','Text','sms.send',1,1,1799404447537);
INSERT INTO inbox_handler VALUES(X'01a2f4dce71c74fcb08da2c204d3a5b5',14,'depots','depot.dock-rated',NULL,0,1,1799404447537);
INSERT INTO inbox_handler VALUES(X'01a2f4dce71c74fcb08da2c204d3a5b5',15,'depots','depot.opened',NULL,0,1,1799404447537);
INSERT INTO inbox_handler VALUES(X'01a2f4dcf6f275899cd2694e42b38b7f',0,'charge','Charge','bank.charge',0,0,1799404451592);
INSERT INTO inbox_handler VALUES(X'01a2f4dcf6f275899cd2694e42b38b7f',1,'decode','Coded',NULL,0,1,1799404451592);
INSERT INTO inbox_handler VALUES(X'01a2f4dcf6f275899cd2694e42b38b7f',2,'debit','Debit','bank.debit',0,0,1799404451592);
INSERT INTO inbox_handler VALUES(X'01a2f4dcf6f275899cd2694e42b38b7f',3,'ledger','Entry',NULL,0,0,1799404451592);
INSERT INTO inbox_handler VALUES(X'01a2f4dcf6f275899cd2694e42b38b7f',4,'export','Export','export.upload',1,1,1799404451592);
INSERT INTO inbox_handler VALUES(X'01a2f4dcf6f275899cd2694e42b38b7f',5,'fees','Fee',NULL,0,0,1799404451592);
INSERT INTO inbox_handler VALUES(X'01a2f4dcf6f275899cd2694e42b38b7f',6,'poison','Poison',NULL,0,1,1799404451592);
INSERT INTO inbox_handler VALUES(X'01a2f4dcf6f275899cd2694e42b38b7f',7,'remind','Reminder',NULL,0,1,1799404451592);
INSERT INTO inbox_handler VALUES(X'01a2f4dcf6f275899cd2694e42b38b7f',8,'report','Report',NULL,0,1,1799404451592);
INSERT INTO inbox_handler VALUES(X'01a2f4dcf6f275899cd2694e42b38b7f',9,'import','Row',NULL,0,1,1799404451592);
INSERT INTO inbox_handler VALUES(X'01a2f4dcf6f275899cd2694e42b38b7f',10,'index','Row',NULL,0,1,1799404451592);
INSERT INTO inbox_handler VALUES(X'01a2f4dcf6f275899cd2694e42b38b7f',11,'history','Row',NULL,0,1,1799404451592);
INSERT INTO inbox_handler VALUES(X'01a2f4dcf6f275899cd2694e42b38b7f',12,'task','Task',NULL,0,1,1799404451592);
INSERT INTO inbox_handler VALUES(X'01a2f4dcf6f275899cd2694e42b38b7f',13,'witness','Task',NULL,0,1,1799404451592);
INSERT INTO inbox_handler VALUES(X'01a2f4dcf6f275899cd2694e42b38b7f',14,'sms.send','Text','sms.send',1,1,1799404451592);
INSERT INTO inbox_handler VALUES(X'01a2f4dcf6f275899cd2694e42b38b7f',15,'depots','depot.dock-rated',NULL,0,1,1799404451592);
INSERT INTO inbox_handler VALUES(X'01a2f4dcf6f275899cd2694e42b38b7f',16,'depots','depot.opened',NULL,0,1,1799404451592);
CREATE TABLE IF NOT EXISTS "mailer_outbox_migration" (
    version         INTEGER PRIMARY KEY,
    name            TEXT    NOT NULL,
    -- The oldest migration that a program must know to work with the tables after this one. A program
    -- that knows fewer refuses to start. NULL: a program must know this migration itself.
    compatible_from INTEGER,
    applied_at      INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
INSERT INTO mailer_outbox_migration VALUES(1,'outbox',1,1799404403796);
INSERT INTO mailer_outbox_migration VALUES(8,'upgrade',1,1799404403796);
INSERT INTO mailer_outbox_migration VALUES(9,'history',1,1799404403824);
INSERT INTO mailer_outbox_migration VALUES(11,'attempts',1,1799404403824);
INSERT INTO mailer_outbox_migration VALUES(12,'routing',1,1799404403824);
INSERT INTO mailer_outbox_migration VALUES(13,'requests',1,1799404403825);
INSERT INTO mailer_outbox_migration VALUES(14,'sequences',1,1799404403825);
INSERT INTO mailer_outbox_migration VALUES(15,'subscriptions',1,1799404403825);
INSERT INTO mailer_outbox_migration VALUES(16,'recurring',1,1799404403826);
INSERT INTO mailer_outbox_migration VALUES(17,'delays',1,1799404403826);
INSERT INTO mailer_outbox_migration VALUES(18,'settings',1,1799404403826);
INSERT INTO mailer_outbox_migration VALUES(19,'tenancy',1,1799404403826);
INSERT INTO mailer_outbox_migration VALUES(21,'rates',1,1799404403827);
INSERT INTO mailer_outbox_migration VALUES(22,'jobs',1,1799404403827);
INSERT INTO mailer_outbox_migration VALUES(23,'backlogs',1,1799404403831);
INSERT INTO mailer_outbox_migration VALUES(24,'cancellations',1,1799404403831);
CREATE TABLE IF NOT EXISTS "mailer_outbox_lease" (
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
CREATE TABLE IF NOT EXISTS "mailer_outbox_message" (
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
CREATE TABLE IF NOT EXISTS "mailer_outbox_scheduled" (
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
CREATE TABLE IF NOT EXISTS "mailer_outbox_shard" (
    shard    INTEGER PRIMARY KEY,
    position INTEGER NOT NULL DEFAULT 0,
    epoch    INTEGER NOT NULL DEFAULT 0,
    owner    BLOB
, anchor_position INTEGER, anchor_id INTEGER NOT NULL DEFAULT 0, anchor_message_id BLOB, lowest_id INTEGER NOT NULL DEFAULT 0, anchored_at INTEGER, parkings INTEGER NOT NULL DEFAULT 0);
INSERT INTO mailer_outbox_shard VALUES(0,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(1,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(2,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404305,0);
INSERT INTO mailer_outbox_shard VALUES(3,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404305,0);
INSERT INTO mailer_outbox_shard VALUES(4,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(5,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(6,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(7,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(8,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(9,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(10,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(11,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(12,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(13,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(14,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(15,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(16,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(17,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(18,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(19,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(20,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(21,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(22,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(23,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(24,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(25,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(26,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(27,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(28,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(29,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404305,1);
INSERT INTO mailer_outbox_shard VALUES(30,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(31,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(32,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(33,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(34,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(35,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(36,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(37,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(38,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(39,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(40,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(41,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(42,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(43,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(44,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(45,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(46,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(47,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(48,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(49,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(50,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(51,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404305,0);
INSERT INTO mailer_outbox_shard VALUES(52,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(53,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(54,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(55,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(56,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(57,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(58,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(59,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(60,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(61,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(62,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
INSERT INTO mailer_outbox_shard VALUES(63,4,3,NULL,4,4,X'01a2f4dc3d21737ca210d504937ab75f',5,1799404404566,0);
CREATE TABLE IF NOT EXISTS "mailer_outbox_journal" (
    id            INTEGER PRIMARY KEY AUTOINCREMENT,
    instance      BLOB    NOT NULL,
    from_position INTEGER NOT NULL,
    to_position   INTEGER NOT NULL,
    messages      INTEGER NOT NULL,
    published_at  INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
CREATE TABLE IF NOT EXISTS "mailer_inbox_message" (
    consumer        TEXT    NOT NULL,
    idempotency_key TEXT    NOT NULL,
    message_id      BLOB    NOT NULL,
    event_type      TEXT    NOT NULL,
    processed_at    INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    PRIMARY KEY (consumer, idempotency_key)
) WITHOUT ROWID;
INSERT INTO mailer_inbox_message VALUES('receipt','before-move',X'01a2f4dc4a357145b9b1d877e4f732ab','Paid',1799404433604);
CREATE TABLE IF NOT EXISTS "mailer_inbox_call" (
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
CREATE TABLE IF NOT EXISTS "mailer_inbox_saga" (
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
CREATE TABLE IF NOT EXISTS "mailer_inbox_retention" (
    only_row      INTEGER PRIMARY KEY CHECK (only_row = 1),
    removed_until INTEGER NOT NULL
);
INSERT INTO mailer_inbox_retention VALUES(1,1799404404602);
CREATE TABLE IF NOT EXISTS "mailer_inbox_group" (
    only_row       INTEGER PRIMARY KEY CHECK (only_row = 1),
    consumer_group TEXT    NOT NULL,
    registered_at  INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    -- The number of the list of consumers. It grows with each change of `inbox_consumer`.
    consumer_list  INTEGER NOT NULL DEFAULT 1
);
INSERT INTO mailer_inbox_group VALUES(1,'mailer',1799404403932,2);
CREATE TABLE IF NOT EXISTS "mailer_inbox_consumer" (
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
INSERT INTO mailer_inbox_consumer VALUES(1,'audit','Audit',1,1,1799404403934,1799404403934,NULL);
INSERT INTO mailer_inbox_consumer VALUES(2,'receipt','Paid',1,1,1799404429909,1799404429909,NULL);
CREATE TABLE IF NOT EXISTS "mailer_inbox_partition" (
    partition INTEGER PRIMARY KEY CHECK (partition >= 0),
    owner     BLOB
);
CREATE TABLE IF NOT EXISTS "mailer_outbox_parked_lane" (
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
INSERT INTO mailer_outbox_parked_lane VALUES('','Orderinvalid',NULL,'operator',NULL,1,1799404404264,'Audit',1,NULL,3,246664240969470);
INSERT INTO mailer_outbox_parked_lane VALUES('','Orderunwanted',NULL,'operator',NULL,1,1799404404230,'Unwanted',1,NULL,2,12774654876384);
INSERT INTO mailer_outbox_parked_lane VALUES('@relay','Orderrejected',29,'operator',NULL,1,1799404404216,NULL,NULL,NULL,1,82613767465941);
INSERT INTO mailer_outbox_parked_lane VALUES('audit','Orderreplayed',NULL,'operator',NULL,1,1799404405556,'Audit',1,NULL,5,139676850896723);
CREATE TABLE IF NOT EXISTS "mailer_outbox_parked_message" (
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
    FOREIGN KEY (consumer, lane) REFERENCES "mailer_outbox_parked_lane"
);
INSERT INTO mailer_outbox_parked_message VALUES(1,'@relay','Orderrejected',2,NULL,NULL,1799404404216,NULL,X'01a2f4dc3d0e7391b794a753de4ed6d3','Audit',1,'Order','rejected',1,'rejected',NULL,'mailer',1799404403988,NULL,NULL,NULL,NULL,NULL,'{"name":"rejected"}');
INSERT INTO mailer_outbox_parked_message VALUES(2,'','Orderunwanted',NULL,NULL,NULL,1799404404230,NULL,X'01a2f4dc3d21737ca210d504937ab75f','Unwanted',1,'Order','unwanted',1,'unwanted',NULL,'mailer',1799404404001,1000000,NULL,NULL,NULL,NULL,'{"name":"unwanted"}');
INSERT INTO mailer_outbox_parked_message VALUES(3,'','Orderinvalid',NULL,NULL,NULL,1799404404265,NULL,X'01a2f4dc3d1a7774942bd14272b301ee','Audit',1,'Order','invalid',1,'invalid',NULL,'mailer',1799404403994,994000000,NULL,NULL,NULL,NULL,'{"name":"invalid"}');
INSERT INTO mailer_outbox_parked_message VALUES(5,'audit','Orderreplayed',NULL,NULL,'01a2f4dc-3d03-7367-8e50-3a66a6361b7e',1799404405556,NULL,X'01a2f4dc3d0373678e503a66a6361b7e','Audit',1,'Order','replayed',1,'replayed',NULL,'mailer',1799404403973,973000000,NULL,NULL,'{"outboxreplay":"01a2f4dc42d073bb8b85e179257f1c02 1799404403973"}',NULL,'{"name":"replayed"}');
CREATE TABLE IF NOT EXISTS "mailer_outbox_parked_attempt" (
    id        INTEGER PRIMARY KEY AUTOINCREMENT,
    parked_id INTEGER NOT NULL REFERENCES "mailer_outbox_parked_message" ON DELETE CASCADE,
    attempt   INTEGER NOT NULL,
    failed_at INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    cause     TEXT    NOT NULL
);
INSERT INTO mailer_outbox_parked_attempt VALUES(1,1,1,1799404404219,'the broker rejected the message; change the message or the broker''s limits: the broker rejects it');
INSERT INTO mailer_outbox_parked_attempt VALUES(2,2,1,1799404404234,'there is no handler for Unwanted v1; deploy one and requeue the message');
INSERT INTO mailer_outbox_parked_attempt VALUES(3,3,1,1799404404267,'the message could not be decoded: it is no CloudEvent');
INSERT INTO mailer_outbox_parked_attempt VALUES(5,5,1,1799404405560,'replay 01a2f4dc42d073bb8b85e179257f1c02: the consumer group''s position at the broker was lost or rewound, and messages from before the oldest inbox key wait, because they may have been handled; skip all of them with `outbox incidents drop replay --service mailer`, or handle them with `outbox incidents handle replay --service mailer`');
CREATE TABLE IF NOT EXISTS "mailer_outbox_message_archive" (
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
CREATE TABLE IF NOT EXISTS "mailer_outbox_journal_archive" (
    id            INTEGER PRIMARY KEY,
    instance      BLOB    NOT NULL,
    from_position INTEGER NOT NULL,
    to_position   INTEGER NOT NULL,
    messages      INTEGER NOT NULL,
    published_at  INTEGER NOT NULL,
    archived_at   INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
CREATE TABLE IF NOT EXISTS "mailer_inbox_message_archive" (
    consumer        TEXT    NOT NULL,
    idempotency_key TEXT    NOT NULL,
    message_id      BLOB    NOT NULL,
    event_type      TEXT    NOT NULL,
    processed_at    INTEGER NOT NULL,
    archived_at     INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
CREATE TABLE IF NOT EXISTS "mailer_outbox_discarded_archive" (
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
CREATE TABLE IF NOT EXISTS "mailer_outbox_operator_note_archive" (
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
CREATE TABLE IF NOT EXISTS "mailer_outbox_incident" (
    kind        TEXT    PRIMARY KEY,
    detected_at INTEGER,
    detail      TEXT    NOT NULL DEFAULT '',
    position    INTEGER NOT NULL DEFAULT 0,
    last_seen   TEXT    NOT NULL DEFAULT ''
) WITHOUT ROWID;
INSERT INTO mailer_outbox_incident VALUES('replay 01a2f4dc3fc175938dc55df8ffbf054d',NULL,'',0,'drop');
INSERT INTO mailer_outbox_incident VALUES('stream *',NULL,'',0,'{"acknowledged":{"offset":null,"time":1799404403973000},"replay":{"id":"01a2f4dc42d073bb8b85e179257f1c02","until":{"offset":null,"time":1799404404001000}}}');
CREATE TABLE IF NOT EXISTS "mailer_outbox_operator_note" (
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
INSERT INTO mailer_outbox_operator_note VALUES(2,X'01a2f4dc4124777ebdfb8620e9e6181c','drop',NULL,NULL,'',X'00000000000000000000000000000000','','ada','for the test ü (replay, 1 events)',1799404405028);
INSERT INTO mailer_outbox_operator_note VALUES(3,X'01a2f4dcb0ec756b95d5c340a49fce69','move_consumer',NULL,NULL,'receipt',X'00000000000000000000000000000000','','ada','for the test ü',1799404433646);
CREATE TABLE IF NOT EXISTS "mailer_inbox_attempt" (
    consumer    TEXT    NOT NULL,
    message_id  BLOB    NOT NULL,
    has_crashed INTEGER NOT NULL DEFAULT 0,
    runs_alone  INTEGER NOT NULL DEFAULT 0,
    started_at  INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    PRIMARY KEY (consumer, message_id)
) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS "mailer_outbox_routing" (
    source  TEXT NOT NULL PRIMARY KEY,
    routing TEXT NOT NULL
);
CREATE TABLE IF NOT EXISTS "mailer_outbox_request" (
    id          BLOB    NOT NULL PRIMARY KEY,
    fingerprint BLOB    NOT NULL,
    operation   TEXT    NOT NULL,
    answer      TEXT    NOT NULL DEFAULT '',
    claimed_at  INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
CREATE TABLE IF NOT EXISTS "mailer_inbox_sequence" (
    consumer      TEXT    NOT NULL,
    stream        TEXT    NOT NULL,
    number        INTEGER,
    aggregate     TEXT,
    occurred_at   INTEGER,
    highest_early INTEGER,
    changed_at    INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    PRIMARY KEY (consumer, stream)
) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS "mailer_outbox_start" (
    only_row INTEGER NOT NULL PRIMARY KEY CHECK (only_row = 1),
    position INTEGER NOT NULL,
    first_id INTEGER
);
CREATE TABLE IF NOT EXISTS "mailer_outbox_subscription" (
    consumer_group    TEXT    NOT NULL,
    consumer          TEXT    NOT NULL,
    partition         INTEGER NOT NULL,
    state             TEXT    NOT NULL DEFAULT 'reading',
    position          INTEGER NOT NULL,
    epoch             INTEGER NOT NULL DEFAULT 0,
    inbox             INTEGER,
    active_until      INTEGER,
    anchor_id         INTEGER,
    anchor_message_id BLOB, ahead TEXT NOT NULL DEFAULT '',
    PRIMARY KEY (consumer_group, consumer, partition)
) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS "mailer_outbox_recurring" (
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
CREATE TABLE IF NOT EXISTS "mailer_inbox_delay" (
    minute     INTEGER NOT NULL,
    consumer   TEXT    NOT NULL,
    instance   BLOB    NOT NULL,
    sampled_at INTEGER NOT NULL,
    at_broker  INTEGER NOT NULL,
    longest    INTEGER NOT NULL,
    PRIMARY KEY (minute, consumer, instance)
) STRICT, WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS "mailer_outbox_retention" (
    subject     TEXT    NOT NULL,
    consumer    TEXT    NOT NULL,
    age         INTEGER NOT NULL,
    at_least    INTEGER NOT NULL,
    archives    INTEGER NOT NULL,
    declared_at INTEGER NOT NULL,
    PRIMARY KEY (subject, consumer, age, at_least, archives)
) STRICT, WITHOUT ROWID;
INSERT INTO mailer_outbox_retention VALUES('dead_letters','',9223372036854775807,0,0,1799404405315);
INSERT INTO mailer_outbox_retention VALUES('inbox','',1576800000000,0,0,1799404405315);
INSERT INTO mailer_outbox_retention VALUES('journal','',1576800000000,0,0,1799404405315);
INSERT INTO mailer_outbox_retention VALUES('outbox','',1576800000000,0,0,1799404405315);
INSERT INTO mailer_outbox_retention VALUES('requests','',1576800000000,0,0,1799404405315);
CREATE TABLE IF NOT EXISTS "mailer_outbox_broker" (
    only_row INTEGER PRIMARY KEY CHECK (only_row = 1),
    kind     TEXT    NOT NULL
) STRICT;
INSERT INTO mailer_outbox_broker VALUES(1,'custom');
CREATE TABLE IF NOT EXISTS "mailer_inbox_source" (
    service TEXT    PRIMARY KEY,
    last_id INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS "mailer_outbox_tenancy" (
    only_row       INTEGER PRIMARY KEY CHECK (only_row = 1),
    header         TEXT    NOT NULL,
    default_tenant TEXT
) STRICT;
CREATE TABLE IF NOT EXISTS "mailer_inbox_rate" (
    name TEXT PRIMARY KEY,
    token_at INTEGER NOT NULL
) STRICT;
CREATE TABLE IF NOT EXISTS "mailer_inbox_rate_turn" (
    parked_id INTEGER PRIMARY KEY,
    consumer TEXT NOT NULL,
    attempts INTEGER NOT NULL,
    name TEXT NOT NULL,
    spacing INTEGER NOT NULL,
    turn_at INTEGER NOT NULL,
    UNIQUE (name, spacing, turn_at)
) STRICT;
CREATE TABLE IF NOT EXISTS "mailer_inbox_running" (
    instance    BLOB    NOT NULL,
    consumer    TEXT    NOT NULL,
    message_id  BLOB    NOT NULL,
    event_type  TEXT    NOT NULL,
    call_name   TEXT,
    is_on_time  INTEGER NOT NULL,
    occurred_at INTEGER,
    started_at  INTEGER NOT NULL,
    PRIMARY KEY (instance, consumer, message_id)
) STRICT, WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS "mailer_inbox_failure" (
    parked_id  INTEGER PRIMARY KEY,
    event_type TEXT,
    is_final   INTEGER NOT NULL,
    may_repeat INTEGER NOT NULL
) STRICT;
CREATE TABLE IF NOT EXISTS "mailer_inbox_cancellation" (
    consumer     TEXT    NOT NULL,
    message_id   BLOB    NOT NULL,
    has_begun    INTEGER,
    cancelled_at INTEGER NOT NULL,
    keep_until   INTEGER NOT NULL,
    PRIMARY KEY (message_id, consumer)
) STRICT, WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS "mailer_inbox_handler" (
    instance   BLOB    NOT NULL,
    place      INTEGER NOT NULL,
    consumer   TEXT    NOT NULL,
    event_type TEXT    NOT NULL,
    call_name  TEXT,
    may_repeat INTEGER NOT NULL,
    can_cancel INTEGER NOT NULL,
    stored_at  INTEGER NOT NULL,
    PRIMARY KEY (instance, place)
) STRICT, WITHOUT ROWID;
INSERT INTO mailer_inbox_handler VALUES(X'01a2f4dc3d4774e191f681876e0156e8',0,'audit','Audit',NULL,0,1,1799404404043);
INSERT INTO mailer_inbox_handler VALUES(X'01a2f4dc3faf75b4b61b6f11676528d1',0,'audit','Audit',NULL,0,1,1799404404658);
INSERT INTO mailer_inbox_handler VALUES(X'01a2f4dc427c77048b12591328e79642',0,'audit','Audit',NULL,0,1,1799404405402);
CREATE TABLE IF NOT EXISTS "sheet" (
    "id" TEXT NOT NULL,
    "entries" TEXT NOT NULL,
    "version" INTEGER NOT NULL,
    PRIMARY KEY ("id")
);
INSERT INTO sheet VALUES('import a','["1","2","3","4","5","6","7","8","9","10","11","12","13","14","15","16","17","18","19","20","21","22","23","24","25","26","27","28","29","30","31","32","33"]',34);
INSERT INTO sheet VALUES('index a','["1","2","3","4","5","6","7","8","9","10","11","12","13","14","15","16","17","18","19","20","21","22","23","24","25","26","27","28","29","30","31","32"]',33);
INSERT INTO sheet VALUES('history a','["1","2","3","4","5","6","7","8","9","10","11","12","13","14","15","16","17","18","19","20"]',21);
INSERT INTO sheet VALUES('import b','["1","2","3","4","5","6","7","8","9","10","11","12","13","14","15","16","17","18","19","20","21","22","23","24","25","26","27","28","29","30","31","32"]',33);
INSERT INTO sheet VALUES('index b','["1","2","3","4","5","6","7","8","9","10","11","12","13","14","15","16","17","18","19","20","21","22","23","24","25","26","27","28","29","30","31","32"]',33);
INSERT INTO sheet VALUES('history b','["1","2","3","4","5","6","7","8","9","10","11","12","13","14","15","16","17","18","19","20"]',21);
INSERT INTO sheet VALUES('import c','["1","2","3","4","5","6","7","8","9","10","11","12","13","14","15","16","17","18","19","20","21","22","23","24","25","26","27","28","29","30","31","32"]',33);
INSERT INTO sheet VALUES('index c','["1","2","3","4","5","6","7","8","9","10","11","12","13","14","15","16","17","18","19","20","21","22","23","24","25","26","27","28","29","30","31","32"]',33);
INSERT INTO sheet VALUES('history c','["1","2","3","4","5","6","7","8","9","10","11","12","13","14","15","16","17","18","19","20"]',21);
INSERT INTO sheet VALUES('effects','["audit replayed","reminder again-soon","reminder again-far","task done","fee first","receipt before-move","seen cancelled-dead","retired before-move","task after final","charge paid: old answer ü"]',11);
INSERT INTO sheet VALUES('requests','["final 7972fe9a-10b7-8d0d-992f-23daa8ecfb17","silent 90178d5e-1d6b-8d90-8101-b3eae688661e","paid 106a3f77-e5b4-86ae-bc18-8930feaf5b74","garbled-answer 85b14b9c-ddc7-8cc9-b7ea-4d247c955e59","cancelled-running 3d6badf7-2cef-8e40-a6dc-b1884d54eb0e","retrying 863bf347-2d6b-8385-aa2c-67de4c39b241","running a27eff8a-5efc-8fd2-9840-0ed9ae80a275","text-1 b72b52d0-a183-85ce-884a-2900530dc15c","killed 23bff2da-f4c6-8b09-b62d-0dbe9e1a9d54","answered 41e01571-b34e-8153-be12-1a25c4ffc20c"]',2);
INSERT INTO sheet VALUES('depot','["opened 1","dock 7 gets 5","dock 2 gets 1"]',4);
INSERT INTO sheet VALUES('ledger','["1"]',2);
CREATE TABLE IF NOT EXISTS "job" (
    "id" TEXT NOT NULL,
    "handle" TEXT NOT NULL,
    "version" INTEGER NOT NULL,
    PRIMARY KEY ("id")
);
INSERT INTO job VALUES('done','{"consumer":"task","event":"Task","id":"01a2f4dc-4850-73e7-8db6-d566917b5d47","key":null,"process":"done"}',1);
INSERT INTO job VALUES('dead','{"consumer":"task","event":"Task","id":"01a2f4dc-48b4-740a-8f11-2b19420cd469","key":null,"process":"dead"}',1);
INSERT INTO job VALUES('cancelled-dead','{"consumer":"task","event":"Task","id":"01a2f4dc-48c5-70a2-9436-adef1a983a39","key":null,"process":"cancelled-dead"}',1);
INSERT INTO job VALUES('final','{"consumer":"export","event":"Export","id":"01a2f4dc-48e4-70a9-b0d8-9a506584efb5","key":null,"process":"final"}',1);
INSERT INTO job VALUES('paid','{"consumer":"charge","event":"Charge","id":"01a2f4dc-4911-73df-a9bc-3cfdae6d935c","key":"paid","process":"paid"}',1);
INSERT INTO job VALUES('paused','{"consumer":"report","event":"Report","id":"01a2f4dc-a3c5-75c6-b70c-4fb2d3c8d26d","key":null,"process":"paused"}',1);
INSERT INTO job VALUES('cancelled-paused','{"consumer":"report","event":"Report","id":"01a2f4dc-a3e1-725f-a14e-4f9c5d8d0b62","key":null,"process":"cancelled-paused"}',1);
INSERT INTO job VALUES('running','{"consumer":"export","event":"Export","id":"01a2f4dc-f45f-73fd-9bf6-7ea01e1fa4d0","key":null,"process":"running"}',1);
INSERT INTO job VALUES('cancelled-running','{"consumer":"export","event":"Export","id":"01a2f4dc-f487-70fa-9515-422a3e30e762","key":null,"process":"cancelled-running"}',1);
INSERT INTO job VALUES('retrying','{"consumer":"export","event":"Export","id":"01a2f4dc-f496-72a6-a42b-38af97b817b6","key":null,"process":"retrying"}',1);
INSERT INTO job VALUES('text-1','{"consumer":"sms.send","event":"Text","id":"01a2f4dd-1308-71f2-a7f9-e6d99ed657b2","key":null,"process":"text-1"}',1);
INSERT INTO job VALUES('text-2','{"consumer":"sms.send","event":"Text","id":"01a2f4dd-786c-7530-b726-e7ca61978d8b","key":null,"process":"text-2"}',1);
INSERT INTO job VALUES('text-3','{"consumer":"sms.send","event":"Text","id":"01a2f4dd-83cd-7386-a0a9-5afbd8519246","key":null,"process":"text-3"}',1);
INSERT INTO job VALUES('killed','{"consumer":"charge","event":"Charge","id":"01a2f4dd-c569-71e8-81d1-a1caa194267f","key":"killed","process":"killed"}',1);
INSERT INTO job VALUES('answered','{"consumer":"charge","event":"Charge","id":"01a2f4dd-d08c-7491-a5c5-9980f3d27590","key":"answered","process":"answered"}',1);
INSERT INTO job VALUES('far','{"consumer":"task","event":"Task","id":"01a2f4de-47cc-7666-8b13-fa9a7937ea56","key":null,"process":"far"}',1);
INSERT INTO job VALUES('cancelled-far','{"consumer":"task","event":"Task","id":"01a2f4de-47d0-733c-bf56-929f9fc7f335","key":null,"process":"cancelled-far"}',1);
INSERT INTO job VALUES('soon','{"consumer":"task","event":"Task","id":"01a2f4de-47d8-70fc-ba48-a91d7d41527a","key":null,"process":"soon"}',1);
INSERT INTO job VALUES('cancelled-soon','{"consumer":"task","event":"Task","id":"01a2f4de-47d9-7211-91bb-1ff930554a1e","key":null,"process":"cancelled-soon"}',1);
INSERT INTO job VALUES('unread','{"consumer":"task","event":"Task","id":"01a2f4de-47e2-740d-911c-549dcf0e2493","key":null,"process":"unread"}',1);
INSERT INTO job VALUES('cancelled-unread','{"consumer":"task","event":"Task","id":"01a2f4de-47e7-77bb-875d-6f4dff626aee","key":null,"process":"cancelled-unread"}',1);
CREATE TABLE IF NOT EXISTS "depot" (
    "id" INTEGER NOT NULL,
    "version" INTEGER NOT NULL,
    PRIMARY KEY ("id")
);
INSERT INTO depot VALUES(1,4);
CREATE TABLE IF NOT EXISTS "dock" (
    "depot_id" INTEGER NOT NULL,
    "number" INTEGER NOT NULL,
    "rating" INTEGER NOT NULL,
    PRIMARY KEY ("depot_id", "number"),
    FOREIGN KEY ("depot_id") REFERENCES "depot" ("id")
);
INSERT INTO dock VALUES(1,2,3);
INSERT INTO dock VALUES(1,7,5);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('outbox_operator_note',4);
INSERT INTO sqlite_sequence VALUES('mailer_outbox_operator_note',3);
INSERT INTO sqlite_sequence VALUES('mailer_inbox_consumer',2);
INSERT INTO sqlite_sequence VALUES('mailer_outbox_message',4);
INSERT INTO sqlite_sequence VALUES('mailer_outbox_parked_message',5);
INSERT INTO sqlite_sequence VALUES('mailer_outbox_parked_attempt',5);
INSERT INTO sqlite_sequence VALUES('mailer_outbox_journal',1);
INSERT INTO sqlite_sequence VALUES('inbox_consumer',38);
INSERT INTO sqlite_sequence VALUES('outbox_scheduled',8);
INSERT INTO sqlite_sequence VALUES('outbox_message',307);
INSERT INTO sqlite_sequence VALUES('outbox_journal',16);
INSERT INTO sqlite_sequence VALUES('outbox_parked_message',25);
INSERT INTO sqlite_sequence VALUES('outbox_parked_attempt',29);
INSERT INTO sqlite_sequence VALUES('inbox_call',12);
INSERT INTO sqlite_sequence VALUES('mailer_inbox_call',0);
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
CREATE INDEX inbox_cancellation_until ON inbox_cancellation (keep_until);
CREATE UNIQUE INDEX "mailer_outbox_message_business_key"
    ON "mailer_outbox_message" (event_type, business_key)
    WHERE business_key IS NOT NULL;
CREATE INDEX "mailer_outbox_message_correlation" ON "mailer_outbox_message" (correlation_id)
    WHERE correlation_id IS NOT NULL;
CREATE INDEX "mailer_outbox_scheduled_due" ON "mailer_outbox_scheduled" (due_at, id);
CREATE INDEX "mailer_outbox_scheduled_correlation" ON "mailer_outbox_scheduled" (correlation_id)
    WHERE correlation_id IS NOT NULL;
CREATE UNIQUE INDEX "mailer_outbox_scheduled_business_key"
    ON "mailer_outbox_scheduled" (event_type, business_key)
    WHERE business_key IS NOT NULL;
CREATE INDEX "mailer_inbox_message_processed_at" ON "mailer_inbox_message" (processed_at);
CREATE INDEX "mailer_inbox_message_id" ON "mailer_inbox_message" (message_id);
CREATE INDEX "mailer_inbox_call_unsettled" ON "mailer_inbox_call" (id) WHERE state IN ('running', 'unknown');
CREATE INDEX "mailer_inbox_call_finished" ON "mailer_inbox_call" (changed_at) WHERE state NOT IN ('running', 'unknown');
CREATE INDEX "mailer_inbox_saga_due" ON "mailer_inbox_saga" (saga, due_at) WHERE due_at IS NOT NULL;
CREATE INDEX "mailer_inbox_saga_running" ON "mailer_inbox_saga" (saga, overdue_at) WHERE status = 'running';
CREATE INDEX "mailer_inbox_saga_status" ON "mailer_inbox_saga" (status, key);
CREATE INDEX "mailer_inbox_saga_ended" ON "mailer_inbox_saga" (coalesce(ended_at, started_at)) WHERE status <> 'running';
CREATE TRIGGER "mailer_outbox_lease_ended" AFTER DELETE ON "mailer_outbox_lease"
BEGIN
    UPDATE "mailer_outbox_shard" SET owner = NULL WHERE owner = OLD.owner;
    UPDATE "mailer_inbox_partition" SET owner = NULL WHERE owner = OLD.owner;
END;
CREATE INDEX "mailer_outbox_parked_lane_due" ON "mailer_outbox_parked_lane" (consumer, waits_for, next_attempt_at);
CREATE INDEX "mailer_outbox_parked_lane_program" ON "mailer_outbox_parked_lane" (consumer, event_type, schema_version, failed_release)
    WHERE failed_release IS NOT NULL;
CREATE INDEX "mailer_outbox_parked_lane_dead" ON "mailer_outbox_parked_lane" (failed_id)
    WHERE failed_id IS NOT NULL AND waits_for IN ('operator', 'other_release');
CREATE INDEX "mailer_outbox_parked_lane_retrying" ON "mailer_outbox_parked_lane" (failed_id)
    WHERE failed_id IS NOT NULL AND waits_for = 'retry' AND attempts > 0;
CREATE INDEX "mailer_outbox_parked_lane_cause" ON "mailer_outbox_parked_lane" (cause_id, failed_id) WHERE attempts > 0;
CREATE INDEX "mailer_outbox_parked_lane_cause_count" ON "mailer_outbox_parked_lane" (cause_id, consumer, waits_for, failed_id)
    WHERE attempts > 0;
CREATE INDEX "mailer_outbox_parked_message_lane" ON "mailer_outbox_parked_message" (consumer, lane, id);
CREATE UNIQUE INDEX "mailer_outbox_parked_message_log" ON "mailer_outbox_parked_message" (log_id) WHERE log_id IS NOT NULL;
CREATE UNIQUE INDEX "mailer_outbox_parked_message_once" ON "mailer_outbox_parked_message" (message_id, consumer)
    WHERE lane IS NOT NULL AND log_id IS NULL;
CREATE INDEX "mailer_outbox_parked_message_key" ON "mailer_outbox_parked_message" (consumer, idempotency_key);
CREATE INDEX "mailer_outbox_parked_message_call" ON "mailer_outbox_parked_message" (call_id) WHERE call_id IS NOT NULL;
CREATE INDEX "mailer_outbox_parked_message_id" ON "mailer_outbox_parked_message" (message_id);
CREATE INDEX "mailer_outbox_parked_message_discarded" ON "mailer_outbox_parked_message" (discarded_at)
    WHERE discarded_at IS NOT NULL;
CREATE INDEX "mailer_outbox_parked_message_consumer" ON "mailer_outbox_parked_message" (substr(consumer, 1, 200));
CREATE INDEX "mailer_outbox_parked_message_type" ON "mailer_outbox_parked_message" (substr(event_type, 1, 200));
CREATE INDEX "mailer_outbox_parked_message_aggregate" ON "mailer_outbox_parked_message" (substr(aggregate_id, 1, 200));
CREATE INDEX "mailer_outbox_parked_message_correlation" ON "mailer_outbox_parked_message" (substr(correlation_id, 1, 200));
CREATE INDEX "mailer_outbox_parked_attempt_of" ON "mailer_outbox_parked_attempt" (parked_id, id);
CREATE VIEW "mailer_outbox_parked" AS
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
            (SELECT attempt.attempt FROM "mailer_outbox_parked_attempt" AS attempt
             WHERE attempt.parked_id = message.id ORDER BY attempt.id DESC LIMIT 1), 0)
        ELSE coalesce(head.attempts, 0)
    END AS attempts,
    head.failing_since,
    head.next_attempt_at,
    (SELECT attempt.cause FROM "mailer_outbox_parked_attempt" AS attempt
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
        (SELECT ahead.id FROM "mailer_outbox_parked_message" AS ahead
         WHERE ahead.consumer = parked.consumer AND ahead.lane = parked.lane AND ahead.id < parked.id
         ORDER BY ahead.id LIMIT 1) AS waits_behind
    FROM "mailer_outbox_parked_message" AS parked
) AS message
LEFT JOIN "mailer_outbox_parked_lane" AS head
    ON head.consumer = message.consumer AND head.lane = message.lane AND message.waits_behind IS NULL;
CREATE INDEX "mailer_outbox_message_occurred" ON "mailer_outbox_message" (occurred_at);
CREATE INDEX "mailer_outbox_operator_note_message" ON "mailer_outbox_operator_note" (message_id);
CREATE INDEX "mailer_outbox_operator_note_run" ON "mailer_outbox_operator_note" (run);
CREATE INDEX "mailer_outbox_request_claimed_at" ON "mailer_outbox_request" (claimed_at);
CREATE INDEX "mailer_outbox_recurring_due" ON "mailer_outbox_recurring" (next_at) WHERE problem IS NULL;
CREATE INDEX "mailer_outbox_recurring_invalid" ON "mailer_outbox_recurring" (name) WHERE problem IS NOT NULL;
CREATE INDEX "mailer_inbox_cancellation_until" ON "mailer_inbox_cancellation" (keep_until);
COMMIT;
