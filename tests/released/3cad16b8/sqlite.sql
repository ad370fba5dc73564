-- A SQLite database that "v6_program write" filled on main 3cad16b8. "v6_program read" must pass on a copy of it.
-- Restore: sqlite3 copy.db < this file
-- It holds what a process left when it died: 210 events of 3 aggregates, in whose middle two consumers have positions of their
-- own, and a handled and a discarded message that have passed them; 2 final failures (refused, and unknown); a dead letter with
-- its failure event, and one whose call may be repeated; a claimed and an answered call, whose messages are parked;
-- a running job with a short claim; 3 messages of a rate limit that Retry-After holds back; the leases and the retention.
-- STORED in program.rs has the exact list.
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
INSERT INTO outbox_migration VALUES(1,'outbox',1,1799068805695);
INSERT INTO outbox_migration VALUES(8,'upgrade',1,1799068805698);
INSERT INTO outbox_migration VALUES(9,'history',1,1799068805718);
INSERT INTO outbox_migration VALUES(11,'attempts',1,1799068805718);
INSERT INTO outbox_migration VALUES(12,'routing',1,1799068805718);
INSERT INTO outbox_migration VALUES(13,'requests',1,1799068805718);
INSERT INTO outbox_migration VALUES(14,'sequences',1,1799068805721);
INSERT INTO outbox_migration VALUES(15,'subscriptions',1,1799068805721);
INSERT INTO outbox_migration VALUES(16,'recurring',1,1799068805721);
INSERT INTO outbox_migration VALUES(17,'delays',1,1799068805721);
INSERT INTO outbox_migration VALUES(18,'settings',1,1799068805723);
INSERT INTO outbox_migration VALUES(19,'tenancy',1,1799068805723);
INSERT INTO outbox_migration VALUES(21,'rates',1,1799068805723);
INSERT INTO outbox_migration VALUES(22,'jobs',1,1799068805725);
INSERT INTO outbox_migration VALUES(23,'backlogs',1,1799068805728);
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
INSERT INTO outbox_lease VALUES(X'01a2e0db6b2171c591f837623d8438f0','relay',1799068806091,1799068863039,NULL,NULL,NULL,NULL,'worker:16488','');
INSERT INTO outbox_lease VALUES(X'01a2e0db6bc27147a7122029cf7fec20','consumer',1799068806135,1799068863031,1796476848031,NULL,1,'[1,2,3,4,5,6,7,8,0]','worker:16488','');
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
INSERT INTO outbox_message VALUES(1,61,X'01a2e0db6b2171c591f83761539a5426','Export',1,'Order','long',1,'01a2e0db-6b21-71c5-91f8-3761539a5426',NULL,'shop',1799068805948,NULL,NULL,NULL,NULL,'{"order":"long"}');
INSERT INTO outbox_message VALUES(2,32,X'01a2e0db6b64704791ad703df205dfb8','Charge',1,'Order','paid',1,'01a2e0db-6b64-7047-91ad-703df205dfb8',NULL,'shop',1799068806005,NULL,NULL,NULL,NULL,'{"order":"paid"}');
INSERT INTO outbox_message VALUES(3,50,X'01a2e0db6b797138bb02da3fe387ff3c','Charge',1,'Order','declined',1,'01a2e0db-6b79-7138-bb02-da3fe387ff3c',NULL,'shop',1799068806012,NULL,NULL,NULL,NULL,'{"order":"declined"}');
INSERT INTO outbox_message VALUES(4,40,X'01a2e0db6b9070358054c3c88eab5a1c','Ping',1,'Order','no-pong',1,'01a2e0db-6b90-7035-8054-c3c88eab5a1c',NULL,'shop',1799068806060,NULL,NULL,NULL,NULL,'{"order":"no-pong"}');
INSERT INTO outbox_message VALUES(5,46,X'01a2e0db6bbd76b192e3c3148d6beffc','Mail',1,'Order','bounced',1,'01a2e0db-6bbd-76b1-92e3-c3148d6beffc',NULL,'shop',1799068806108,NULL,NULL,NULL,NULL,'{"order":"bounced"}');
INSERT INTO outbox_message VALUES(6,46,X'01a2e0db6bdd706997227d48391e05f7','Mail',1,'Order','bounced',2,'01a2e0db-6bdd-7069-9722-7d48391e05f7',NULL,'shop',1799068806109,NULL,NULL,NULL,NULL,'{"order":"behind"}');
INSERT INTO outbox_message VALUES(7,25,X'01a2e0db6bde769e9b092db57ad0bf79','Mail',1,'Order','silent',1,'01a2e0db-6bde-769e-9b09-2db57ad0bf79',NULL,'shop',1799068806110,NULL,NULL,NULL,NULL,'{"order":"silent"}');
INSERT INTO outbox_message VALUES(8,20,X'01a2e0db6e85708ea7b7982dfd17f006','Noted',1,NULL,NULL,NULL,'01a2e0db-6bbd-76b1-92e3-c3148d6beffc','01a2e0db-6bbd-76b1-92e3-c3148d6beffc','shop',1799068806793,NULL,NULL,'{"eventchain":"[[\"Mail -> mail (failed)\",1]]"}',NULL,'{"text":"final failure of bounced"}');
INSERT INTO outbox_message VALUES(9,10,X'01a2e0db6f7275ac8d76a640b13ae80b','Noted',1,NULL,NULL,NULL,'01a2e0db-6b79-7138-bb02-da3fe387ff3c','01a2e0db-6b79-7138-bb02-da3fe387ff3c','shop',1799068807029,NULL,NULL,'{"eventchain":"[[\"Charge -> charge (failed)\",1]]"}',NULL,'{"text":"failure of declined"}');
INSERT INTO outbox_message VALUES(10,3,X'01a2e0db705272ffa50b64ef5d43682b','Noted',1,NULL,NULL,NULL,'01a2e0db-6bde-769e-9b09-2db57ad0bf79','01a2e0db-6bde-769e-9b09-2db57ad0bf79','shop',1799068807251,NULL,NULL,'{"eventchain":"[[\"Mail -> mail (failed)\",1]]"}',NULL,'{"text":"final failure of silent"}');
INSERT INTO outbox_message VALUES(11,43,X'01a2e0db869575ab9a4456448916ca58','Text',1,'Order','too-many',1,'01a2e0db-8695-75ab-9a44-56448916ca58',NULL,'shop',1799068812953,NULL,NULL,NULL,NULL,'{"order":"too-many"}');
INSERT INTO outbox_message VALUES(12,28,X'01a2e0db8e347554ac7eab560e9bccc3','Text',1,'Order','turn-1',1,'01a2e0db-8e34-7554-ac7e-ab560e9bccc3',NULL,'shop',1799068814901,NULL,NULL,NULL,NULL,'{"order":"turn-1"}');
INSERT INTO outbox_message VALUES(13,53,X'01a2e0db8e3577e686fe2318ce787e47','Text',1,'Order','turn-2',1,'01a2e0db-8e35-77e6-86fe-2318ce787e47',NULL,'shop',1799068814901,NULL,NULL,NULL,NULL,'{"order":"turn-2"}');
INSERT INTO outbox_message VALUES(14,7,X'01a2e0db91c97582b3d729bd635fa9bd','Row',1,'Order','a',1,'01a2e0db-91c9-7582-b3d7-29bd635fa9bd',NULL,'shop',1799068815821,NULL,NULL,NULL,NULL,'{"file":"a","number":1}');
INSERT INTO outbox_message VALUES(15,46,X'01a2e0db91cd72008cf222de67b6c5bf','Row',1,'Order','b',1,'01a2e0db-91cd-7200-8cf2-22de67b6c5bf',NULL,'shop',1799068815824,NULL,NULL,NULL,NULL,'{"file":"b","number":1}');
INSERT INTO outbox_message VALUES(16,25,X'01a2e0db91d17617bd9998f3462bea9a','Row',1,'Order','c',1,'01a2e0db-91d1-7617-bd99-98f3462bea9a',NULL,'shop',1799068815825,NULL,NULL,NULL,NULL,'{"file":"c","number":1}');
INSERT INTO outbox_message VALUES(17,7,X'01a2e0db91d2763fbfc2cbae4dbf906d','Row',1,'Order','a',2,'01a2e0db-91d2-763f-bfc2-cbae4dbf906d',NULL,'shop',1799068815832,NULL,NULL,NULL,NULL,'{"file":"a","number":2}');
INSERT INTO outbox_message VALUES(18,46,X'01a2e0db91d97214b3ba5dc9cb6f3a0c','Row',1,'Order','b',2,'01a2e0db-91d9-7214-b3ba-5dc9cb6f3a0c',NULL,'shop',1799068815833,NULL,NULL,NULL,NULL,'{"file":"b","number":2}');
INSERT INTO outbox_message VALUES(19,25,X'01a2e0db91da75d4bd5d3b3e04ec3c85','Row',1,'Order','c',2,'01a2e0db-91da-75d4-bd5d-3b3e04ec3c85',NULL,'shop',1799068815834,NULL,NULL,NULL,NULL,'{"file":"c","number":2}');
INSERT INTO outbox_message VALUES(20,7,X'01a2e0db91da75d4bd5d3b3f21ef8a2a','Row',1,'Order','a',3,'01a2e0db-91da-75d4-bd5d-3b3f21ef8a2a',NULL,'shop',1799068815834,NULL,NULL,NULL,NULL,'{"file":"a","number":3}');
INSERT INTO outbox_message VALUES(21,46,X'01a2e0db91db77ff88518dfcac4aa9da','Row',1,'Order','b',3,'01a2e0db-91db-77ff-8851-8dfcac4aa9da',NULL,'shop',1799068815835,NULL,NULL,NULL,NULL,'{"file":"b","number":3}');
INSERT INTO outbox_message VALUES(22,25,X'01a2e0db91db77ff88518dfd73fbd1a4','Row',1,'Order','c',3,'01a2e0db-91db-77ff-8851-8dfd73fbd1a4',NULL,'shop',1799068815835,NULL,NULL,NULL,NULL,'{"file":"c","number":3}');
INSERT INTO outbox_message VALUES(23,7,X'01a2e0db91de705a8d2c6e0a4fb68047','Row',1,'Order','a',4,'01a2e0db-91de-705a-8d2c-6e0a4fb68047',NULL,'shop',1799068815838,NULL,NULL,NULL,NULL,'{"file":"a","number":4}');
INSERT INTO outbox_message VALUES(24,46,X'01a2e0db91de705a8d2c6e0b2ef55e4d','Row',1,'Order','b',4,'01a2e0db-91de-705a-8d2c-6e0b2ef55e4d',NULL,'shop',1799068815838,NULL,NULL,NULL,NULL,'{"file":"b","number":4}');
INSERT INTO outbox_message VALUES(25,25,X'01a2e0db91df713b9e1bad918c7ba110','Row',1,'Order','c',4,'01a2e0db-91df-713b-9e1b-ad918c7ba110',NULL,'shop',1799068815839,NULL,NULL,NULL,NULL,'{"file":"c","number":4}');
INSERT INTO outbox_message VALUES(26,7,X'01a2e0db91df713b9e1bad920d5fa8d9','Row',1,'Order','a',5,'01a2e0db-91df-713b-9e1b-ad920d5fa8d9',NULL,'shop',1799068815840,NULL,NULL,NULL,NULL,'{"file":"a","number":5}');
INSERT INTO outbox_message VALUES(27,46,X'01a2e0db91e17449b6a2bdd4cd2f07d9','Row',1,'Order','b',5,'01a2e0db-91e1-7449-b6a2-bdd4cd2f07d9',NULL,'shop',1799068815841,NULL,NULL,NULL,NULL,'{"file":"b","number":5}');
INSERT INTO outbox_message VALUES(28,25,X'01a2e0db91e27528b3e5b13677dbf4d3','Row',1,'Order','c',5,'01a2e0db-91e2-7528-b3e5-b13677dbf4d3',NULL,'shop',1799068815844,NULL,NULL,NULL,NULL,'{"file":"c","number":5}');
INSERT INTO outbox_message VALUES(29,7,X'01a2e0db91e57338a3811e9f06663ab9','Row',1,'Order','a',6,'01a2e0db-91e5-7338-a381-1e9f06663ab9',NULL,'shop',1799068815845,NULL,NULL,NULL,NULL,'{"file":"a","number":6}');
INSERT INTO outbox_message VALUES(30,46,X'01a2e0db91e57338a3811ea016cdacd9','Row',1,'Order','b',6,'01a2e0db-91e5-7338-a381-1ea016cdacd9',NULL,'shop',1799068815845,NULL,NULL,NULL,NULL,'{"file":"b","number":6}');
INSERT INTO outbox_message VALUES(31,25,X'01a2e0db91e97161bf8dc2eaac4a468d','Row',1,'Order','c',6,'01a2e0db-91e9-7161-bf8d-c2eaac4a468d',NULL,'shop',1799068815849,NULL,NULL,NULL,NULL,'{"file":"c","number":6}');
INSERT INTO outbox_message VALUES(32,7,X'01a2e0db91e97161bf8dc2eb20051d4a','Row',1,'Order','a',7,'01a2e0db-91e9-7161-bf8d-c2eb20051d4a',NULL,'shop',1799068815849,NULL,NULL,NULL,NULL,'{"file":"a","number":7}');
INSERT INTO outbox_message VALUES(33,46,X'01a2e0db91e97161bf8dc2ecbef8fec9','Row',1,'Order','b',7,'01a2e0db-91e9-7161-bf8d-c2ecbef8fec9',NULL,'shop',1799068815849,NULL,NULL,NULL,NULL,'{"file":"b","number":7}');
INSERT INTO outbox_message VALUES(34,25,X'01a2e0db91e97161bf8dc2eda1e69f95','Row',1,'Order','c',7,'01a2e0db-91e9-7161-bf8d-c2eda1e69f95',NULL,'shop',1799068815850,NULL,NULL,NULL,NULL,'{"file":"c","number":7}');
INSERT INTO outbox_message VALUES(35,7,X'01a2e0db91ea772fbb28bb2692f459fe','Row',1,'Order','a',8,'01a2e0db-91ea-772f-bb28-bb2692f459fe',NULL,'shop',1799068815852,NULL,NULL,NULL,NULL,'{"file":"a","number":8}');
INSERT INTO outbox_message VALUES(36,46,X'01a2e0db91ed750e826c6a11f1b22bd7','Row',1,'Order','b',8,'01a2e0db-91ed-750e-826c-6a11f1b22bd7',NULL,'shop',1799068815853,NULL,NULL,NULL,NULL,'{"file":"b","number":8}');
INSERT INTO outbox_message VALUES(37,25,X'01a2e0db91ed750e826c6a1247845f3d','Row',1,'Order','c',8,'01a2e0db-91ed-750e-826c-6a1247845f3d',NULL,'shop',1799068815853,NULL,NULL,NULL,NULL,'{"file":"c","number":8}');
INSERT INTO outbox_message VALUES(38,7,X'01a2e0db91ed750e826c6a1356fa6cf0','Row',1,'Order','a',9,'01a2e0db-91ed-750e-826c-6a1356fa6cf0',NULL,'shop',1799068815853,NULL,NULL,NULL,NULL,'{"file":"a","number":9}');
INSERT INTO outbox_message VALUES(39,46,X'01a2e0db91ee7656bebadb9413fcfa56','Row',1,'Order','b',9,'01a2e0db-91ee-7656-beba-db9413fcfa56',NULL,'shop',1799068815860,NULL,NULL,NULL,NULL,'{"file":"b","number":9}');
INSERT INTO outbox_message VALUES(40,25,X'01a2e0db91f57754aa17172fcc42d0e0','Row',1,'Order','c',9,'01a2e0db-91f5-7754-aa17-172fcc42d0e0',NULL,'shop',1799068815861,NULL,NULL,NULL,NULL,'{"file":"c","number":9}');
INSERT INTO outbox_message VALUES(41,7,X'01a2e0db91f57754aa171730bfa33f57','Row',1,'Order','a',10,'01a2e0db-91f5-7754-aa17-1730bfa33f57',NULL,'shop',1799068815861,NULL,NULL,NULL,NULL,'{"file":"a","number":10}');
INSERT INTO outbox_message VALUES(42,46,X'01a2e0db91f57754aa1717315f3c71dc','Row',1,'Order','b',10,'01a2e0db-91f5-7754-aa17-17315f3c71dc',NULL,'shop',1799068815861,NULL,NULL,NULL,NULL,'{"file":"b","number":10}');
INSERT INTO outbox_message VALUES(43,25,X'01a2e0db91f57754aa1717324f69fa6c','Row',1,'Order','c',10,'01a2e0db-91f5-7754-aa17-17324f69fa6c',NULL,'shop',1799068815862,NULL,NULL,NULL,NULL,'{"file":"c","number":10}');
INSERT INTO outbox_message VALUES(44,7,X'01a2e0db91f677b0b5377588416f180a','Row',1,'Order','a',11,'01a2e0db-91f6-77b0-b537-7588416f180a',NULL,'shop',1799068815863,NULL,NULL,NULL,NULL,'{"file":"a","number":11}');
INSERT INTO outbox_message VALUES(45,46,X'01a2e0db91f770cdbbf221eefa04fd6f','Row',1,'Order','b',11,'01a2e0db-91f7-70cd-bbf2-21eefa04fd6f',NULL,'shop',1799068815867,NULL,NULL,NULL,NULL,'{"file":"b","number":11}');
INSERT INTO outbox_message VALUES(46,25,X'01a2e0db91fb73c289e7125000e411f1','Row',1,'Order','c',11,'01a2e0db-91fb-73c2-89e7-125000e411f1',NULL,'shop',1799068815867,NULL,NULL,NULL,NULL,'{"file":"c","number":11}');
INSERT INTO outbox_message VALUES(47,7,X'01a2e0db91fc76d7b0dcf04020a90811','Row',1,'Order','a',12,'01a2e0db-91fc-76d7-b0dc-f04020a90811',NULL,'shop',1799068815868,NULL,NULL,NULL,NULL,'{"file":"a","number":12}');
INSERT INTO outbox_message VALUES(48,46,X'01a2e0db91fc76d7b0dcf04127595637','Row',1,'Order','b',12,'01a2e0db-91fc-76d7-b0dc-f04127595637',NULL,'shop',1799068815870,NULL,NULL,NULL,NULL,'{"file":"b","number":12}');
INSERT INTO outbox_message VALUES(49,25,X'01a2e0db91fe7280a3ba5436478a9a14','Row',1,'Order','c',12,'01a2e0db-91fe-7280-a3ba-5436478a9a14',NULL,'shop',1799068815875,NULL,NULL,NULL,NULL,'{"file":"c","number":12}');
INSERT INTO outbox_message VALUES(50,7,X'01a2e0db920576a5a9351b610d5464a1','Row',1,'Order','a',13,'01a2e0db-9205-76a5-a935-1b610d5464a1',NULL,'shop',1799068815877,NULL,NULL,NULL,NULL,'{"file":"a","number":13}');
INSERT INTO outbox_message VALUES(51,46,X'01a2e0db9206738a9bb5eb3dca305173','Row',1,'Order','b',13,'01a2e0db-9206-738a-9bb5-eb3dca305173',NULL,'shop',1799068815878,NULL,NULL,NULL,NULL,'{"file":"b","number":13}');
INSERT INTO outbox_message VALUES(52,25,X'01a2e0db9206738a9bb5eb3ec4a2d5b5','Row',1,'Order','c',13,'01a2e0db-9206-738a-9bb5-eb3ec4a2d5b5',NULL,'shop',1799068815880,NULL,NULL,NULL,NULL,'{"file":"c","number":13}');
INSERT INTO outbox_message VALUES(53,7,X'01a2e0db920974f18087dac650c97771','Row',1,'Order','a',14,'01a2e0db-9209-74f1-8087-dac650c97771',NULL,'shop',1799068815881,NULL,NULL,NULL,NULL,'{"file":"a","number":14}');
INSERT INTO outbox_message VALUES(54,46,X'01a2e0db920974f18087dac7d94cf5a8','Row',1,'Order','b',14,'01a2e0db-9209-74f1-8087-dac7d94cf5a8',NULL,'shop',1799068815885,NULL,NULL,NULL,NULL,'{"file":"b","number":14}');
INSERT INTO outbox_message VALUES(55,25,X'01a2e0db920d7551b065d3bda6ca224c','Row',1,'Order','c',14,'01a2e0db-920d-7551-b065-d3bda6ca224c',NULL,'shop',1799068815886,NULL,NULL,NULL,NULL,'{"file":"c","number":14}');
INSERT INTO outbox_message VALUES(56,7,X'01a2e0db9210771e949f82719fb1eeb4','Row',1,'Order','a',15,'01a2e0db-9210-771e-949f-82719fb1eeb4',NULL,'shop',1799068815892,NULL,NULL,NULL,NULL,'{"file":"a","number":15}');
INSERT INTO outbox_message VALUES(57,46,X'01a2e0db921572089de93a4fcf1263e4','Row',1,'Order','b',15,'01a2e0db-9215-7208-9de9-3a4fcf1263e4',NULL,'shop',1799068815896,NULL,NULL,NULL,NULL,'{"file":"b","number":15}');
INSERT INTO outbox_message VALUES(58,25,X'01a2e0db9219717d9dd4c0a2afe94c12','Row',1,'Order','c',15,'01a2e0db-9219-717d-9dd4-c0a2afe94c12',NULL,'shop',1799068815897,NULL,NULL,NULL,NULL,'{"file":"c","number":15}');
INSERT INTO outbox_message VALUES(59,7,X'01a2e0db9219717d9dd4c0a3ae467f20','Row',1,'Order','a',16,'01a2e0db-9219-717d-9dd4-c0a3ae467f20',NULL,'shop',1799068815897,NULL,NULL,NULL,NULL,'{"file":"a","number":16}');
INSERT INTO outbox_message VALUES(60,46,X'01a2e0db921a713ea19ed0190cae9755','Row',1,'Order','b',16,'01a2e0db-921a-713e-a19e-d0190cae9755',NULL,'shop',1799068815898,NULL,NULL,NULL,NULL,'{"file":"b","number":16}');
INSERT INTO outbox_message VALUES(61,25,X'01a2e0db921a713ea19ed01a92a2bc0b','Row',1,'Order','c',16,'01a2e0db-921a-713e-a19e-d01a92a2bc0b',NULL,'shop',1799068815898,NULL,NULL,NULL,NULL,'{"file":"c","number":16}');
INSERT INTO outbox_message VALUES(62,7,X'01a2e0db921c7723a3da6b9146688495','Row',1,'Order','a',17,'01a2e0db-921c-7723-a3da-6b9146688495',NULL,'shop',1799068815901,NULL,NULL,NULL,NULL,'{"file":"a","number":17}');
INSERT INTO outbox_message VALUES(63,46,X'01a2e0db921d75d38f2844a40251c8cd','Row',1,'Order','b',17,'01a2e0db-921d-75d3-8f28-44a40251c8cd',NULL,'shop',1799068815902,NULL,NULL,NULL,NULL,'{"file":"b","number":17}');
INSERT INTO outbox_message VALUES(64,25,X'01a2e0db92207128bdc0a0b747246e18','Row',1,'Order','c',17,'01a2e0db-9220-7128-bdc0-a0b747246e18',NULL,'shop',1799068815905,NULL,NULL,NULL,NULL,'{"file":"c","number":17}');
INSERT INTO outbox_message VALUES(65,7,X'01a2e0db922175a7a76b0e352f0694dc','Row',1,'Order','a',18,'01a2e0db-9221-75a7-a76b-0e352f0694dc',NULL,'shop',1799068815906,NULL,NULL,NULL,NULL,'{"file":"a","number":18}');
INSERT INTO outbox_message VALUES(66,46,X'01a2e0db92227743a9bbd8d31d97136a','Row',1,'Order','b',18,'01a2e0db-9222-7743-a9bb-d8d31d97136a',NULL,'shop',1799068815908,NULL,NULL,NULL,NULL,'{"file":"b","number":18}');
INSERT INTO outbox_message VALUES(67,25,X'01a2e0db9228775c85520c4089555a00','Row',1,'Order','c',18,'01a2e0db-9228-775c-8552-0c4089555a00',NULL,'shop',1799068815914,NULL,NULL,NULL,NULL,'{"file":"c","number":18}');
INSERT INTO outbox_message VALUES(68,7,X'01a2e0db922a745aaa31ce4a03d40001','Row',1,'Order','a',19,'01a2e0db-922a-745a-aa31-ce4a03d40001',NULL,'shop',1799068815917,NULL,NULL,NULL,NULL,'{"file":"a","number":19}');
INSERT INTO outbox_message VALUES(69,46,X'01a2e0db922d774897f8f2118cd88346','Row',1,'Order','b',19,'01a2e0db-922d-7748-97f8-f2118cd88346',NULL,'shop',1799068815917,NULL,NULL,NULL,NULL,'{"file":"b","number":19}');
INSERT INTO outbox_message VALUES(70,25,X'01a2e0db922d774897f8f212f9131dfe','Row',1,'Order','c',19,'01a2e0db-922d-7748-97f8-f212f9131dfe',NULL,'shop',1799068815917,NULL,NULL,NULL,NULL,'{"file":"c","number":19}');
INSERT INTO outbox_message VALUES(71,7,X'01a2e0db922d774897f8f21366c0ceb4','Row',1,'Order','a',20,'01a2e0db-922d-7748-97f8-f21366c0ceb4',NULL,'shop',1799068815917,NULL,NULL,NULL,NULL,'{"file":"a","number":20}');
INSERT INTO outbox_message VALUES(72,46,X'01a2e0db922e728f99a445e42eb21d3c','Row',1,'Order','b',20,'01a2e0db-922e-728f-99a4-45e42eb21d3c',NULL,'shop',1799068815918,NULL,NULL,NULL,NULL,'{"file":"b","number":20}');
INSERT INTO outbox_message VALUES(73,25,X'01a2e0db922e728f99a445e53581c5f9','Row',1,'Order','c',20,'01a2e0db-922e-728f-99a4-45e53581c5f9',NULL,'shop',1799068815918,NULL,NULL,NULL,NULL,'{"file":"c","number":20}');
INSERT INTO outbox_message VALUES(74,7,X'01a2e0db922e728f99a445e6e3036fb0','Row',1,'Order','a',21,'01a2e0db-922e-728f-99a4-45e6e3036fb0',NULL,'shop',1799068815918,NULL,NULL,NULL,NULL,'{"file":"a","number":21}');
INSERT INTO outbox_message VALUES(75,46,X'01a2e0db922f753f9e1260959a6fbdc7','Row',1,'Order','b',21,'01a2e0db-922f-753f-9e12-60959a6fbdc7',NULL,'shop',1799068815922,NULL,NULL,NULL,NULL,'{"file":"b","number":21}');
INSERT INTO outbox_message VALUES(76,25,X'01a2e0db92327219bbb6b42de3858cb0','Row',1,'Order','c',21,'01a2e0db-9232-7219-bbb6-b42de3858cb0',NULL,'shop',1799068815922,NULL,NULL,NULL,NULL,'{"file":"c","number":21}');
INSERT INTO outbox_message VALUES(77,7,X'01a2e0db923371aca09e61e7655048a2','Row',1,'Order','a',22,'01a2e0db-9233-71ac-a09e-61e7655048a2',NULL,'shop',1799068815927,NULL,NULL,NULL,NULL,'{"file":"a","number":22}');
INSERT INTO outbox_message VALUES(78,46,X'01a2e0db923874ae99f8ffcf2384a43c','Row',1,'Order','b',22,'01a2e0db-9238-74ae-99f8-ffcf2384a43c',NULL,'shop',1799068815928,NULL,NULL,NULL,NULL,'{"file":"b","number":22}');
INSERT INTO outbox_message VALUES(79,25,X'01a2e0db923874ae99f8ffd0a2eff17e','Row',1,'Order','c',22,'01a2e0db-9238-74ae-99f8-ffd0a2eff17e',NULL,'shop',1799068815928,NULL,NULL,NULL,NULL,'{"file":"c","number":22}');
INSERT INTO outbox_message VALUES(80,7,X'01a2e0db9239709994ad5c1fd27a4847','Row',1,'Order','a',23,'01a2e0db-9239-7099-94ad-5c1fd27a4847',NULL,'shop',1799068815929,NULL,NULL,NULL,NULL,'{"file":"a","number":23}');
INSERT INTO outbox_message VALUES(81,46,X'01a2e0db9239709994ad5c2060d68f33','Row',1,'Order','b',23,'01a2e0db-9239-7099-94ad-5c2060d68f33',NULL,'shop',1799068815930,NULL,NULL,NULL,NULL,'{"file":"b","number":23}');
INSERT INTO outbox_message VALUES(82,25,X'01a2e0db923a73c787671094ef560784','Row',1,'Order','c',23,'01a2e0db-923a-73c7-8767-1094ef560784',NULL,'shop',1799068815930,NULL,NULL,NULL,NULL,'{"file":"c","number":23}');
INSERT INTO outbox_message VALUES(83,7,X'01a2e0db923a73c7876710952e055e8f','Row',1,'Order','a',24,'01a2e0db-923a-73c7-8767-10952e055e8f',NULL,'shop',1799068815931,NULL,NULL,NULL,NULL,'{"file":"a","number":24}');
INSERT INTO outbox_message VALUES(84,46,X'01a2e0db923b76989975b790ccec8db3','Row',1,'Order','b',24,'01a2e0db-923b-7698-9975-b790ccec8db3',NULL,'shop',1799068815931,NULL,NULL,NULL,NULL,'{"file":"b","number":24}');
INSERT INTO outbox_message VALUES(85,25,X'01a2e0db923b76989975b791aeeb4f04','Row',1,'Order','c',24,'01a2e0db-923b-7698-9975-b791aeeb4f04',NULL,'shop',1799068815932,NULL,NULL,NULL,NULL,'{"file":"c","number":24}');
INSERT INTO outbox_message VALUES(86,7,X'01a2e0db92417250ac04f2a09fb383f4','Row',1,'Order','a',25,'01a2e0db-9241-7250-ac04-f2a09fb383f4',NULL,'shop',1799068815941,NULL,NULL,NULL,NULL,'{"file":"a","number":25}');
INSERT INTO outbox_message VALUES(87,46,X'01a2e0db9246706390137c5e47a57fc5','Row',1,'Order','b',25,'01a2e0db-9246-7063-9013-7c5e47a57fc5',NULL,'shop',1799068815945,NULL,NULL,NULL,NULL,'{"file":"b","number":25}');
INSERT INTO outbox_message VALUES(88,25,X'01a2e0db9249766f99ff7aeb892e105b','Row',1,'Order','c',25,'01a2e0db-9249-766f-99ff-7aeb892e105b',NULL,'shop',1799068815946,NULL,NULL,NULL,NULL,'{"file":"c","number":25}');
INSERT INTO outbox_message VALUES(89,7,X'01a2e0db924b762cb6dae8e6c36b938c','Row',1,'Order','a',26,'01a2e0db-924b-762c-b6da-e8e6c36b938c',NULL,'shop',1799068815948,NULL,NULL,NULL,NULL,'{"file":"a","number":26}');
INSERT INTO outbox_message VALUES(90,46,X'01a2e0db924d744d9834115e6169a816','Row',1,'Order','b',26,'01a2e0db-924d-744d-9834-115e6169a816',NULL,'shop',1799068815949,NULL,NULL,NULL,NULL,'{"file":"b","number":26}');
INSERT INTO outbox_message VALUES(91,25,X'01a2e0db9250734ca396a33fc8832c54','Row',1,'Order','c',26,'01a2e0db-9250-734c-a396-a33fc8832c54',NULL,'shop',1799068815953,NULL,NULL,NULL,NULL,'{"file":"c","number":26}');
INSERT INTO outbox_message VALUES(92,7,X'01a2e0db925377818a31dbfd7a6dd764','Row',1,'Order','a',27,'01a2e0db-9253-7781-8a31-dbfd7a6dd764',NULL,'shop',1799068815958,NULL,NULL,NULL,NULL,'{"file":"a","number":27}');
INSERT INTO outbox_message VALUES(93,46,X'01a2e0db9259726ba845476ef5c93b52','Row',1,'Order','b',27,'01a2e0db-9259-726b-a845-476ef5c93b52',NULL,'shop',1799068815961,NULL,NULL,NULL,NULL,'{"file":"b","number":27}');
INSERT INTO outbox_message VALUES(94,25,X'01a2e0db925b71118835baf09b5f5d0a','Row',1,'Order','c',27,'01a2e0db-925b-7111-8835-baf09b5f5d0a',NULL,'shop',1799068815964,NULL,NULL,NULL,NULL,'{"file":"c","number":27}');
INSERT INTO outbox_message VALUES(95,7,X'01a2e0db925e76fabaf4e24958776683','Row',1,'Order','a',28,'01a2e0db-925e-76fa-baf4-e24958776683',NULL,'shop',1799068815966,NULL,NULL,NULL,NULL,'{"file":"a","number":28}');
INSERT INTO outbox_message VALUES(96,46,X'01a2e0db925f75f98ea7540191f58822','Row',1,'Order','b',28,'01a2e0db-925f-75f9-8ea7-540191f58822',NULL,'shop',1799068815967,NULL,NULL,NULL,NULL,'{"file":"b","number":28}');
INSERT INTO outbox_message VALUES(97,25,X'01a2e0db926175db98eaad172f4e4b56','Row',1,'Order','c',28,'01a2e0db-9261-75db-98ea-ad172f4e4b56',NULL,'shop',1799068815972,NULL,NULL,NULL,NULL,'{"file":"c","number":28}');
INSERT INTO outbox_message VALUES(98,7,X'01a2e0db92647339b1d657bb919b54e7','Row',1,'Order','a',29,'01a2e0db-9264-7339-b1d6-57bb919b54e7',NULL,'shop',1799068815973,NULL,NULL,NULL,NULL,'{"file":"a","number":29}');
INSERT INTO outbox_message VALUES(99,46,X'01a2e0db9265722aa333fc1377f80b82','Row',1,'Order','b',29,'01a2e0db-9265-722a-a333-fc1377f80b82',NULL,'shop',1799068815974,NULL,NULL,NULL,NULL,'{"file":"b","number":29}');
INSERT INTO outbox_message VALUES(100,25,X'01a2e0db926870f08c1b808329af2f42','Row',1,'Order','c',29,'01a2e0db-9268-70f0-8c1b-808329af2f42',NULL,'shop',1799068815980,NULL,NULL,NULL,NULL,'{"file":"c","number":29}');
INSERT INTO outbox_message VALUES(101,7,X'01a2e0db926d750eb9e5847a9f1cdd4c','Row',1,'Order','a',30,'01a2e0db-926d-750e-b9e5-847a9f1cdd4c',NULL,'shop',1799068815981,NULL,NULL,NULL,NULL,'{"file":"a","number":30}');
INSERT INTO outbox_message VALUES(102,46,X'01a2e0db926f71e7920f098028b907cb','Row',1,'Order','b',30,'01a2e0db-926f-71e7-920f-098028b907cb',NULL,'shop',1799068815984,NULL,NULL,NULL,NULL,'{"file":"b","number":30}');
INSERT INTO outbox_message VALUES(103,25,X'01a2e0db9270713a9179710574df59ad','Row',1,'Order','c',30,'01a2e0db-9270-713a-9179-710574df59ad',NULL,'shop',1799068815985,NULL,NULL,NULL,NULL,'{"file":"c","number":30}');
INSERT INTO outbox_message VALUES(104,7,X'01a2e0db927170b4a55c18e1e5df158e','Row',1,'Order','a',31,'01a2e0db-9271-70b4-a55c-18e1e5df158e',NULL,'shop',1799068815988,NULL,NULL,NULL,NULL,'{"file":"a","number":31}');
INSERT INTO outbox_message VALUES(105,46,X'01a2e0db927471da986ad3c0f538d2ef','Row',1,'Order','b',31,'01a2e0db-9274-71da-986a-d3c0f538d2ef',NULL,'shop',1799068815988,NULL,NULL,NULL,NULL,'{"file":"b","number":31}');
INSERT INTO outbox_message VALUES(106,25,X'01a2e0db927576249cb9fd26a5dd7690','Row',1,'Order','c',31,'01a2e0db-9275-7624-9cb9-fd26a5dd7690',NULL,'shop',1799068815989,NULL,NULL,NULL,NULL,'{"file":"c","number":31}');
INSERT INTO outbox_message VALUES(107,7,X'01a2e0db927576249cb9fd277466c021','Row',1,'Order','a',32,'01a2e0db-9275-7624-9cb9-fd277466c021',NULL,'shop',1799068815989,NULL,NULL,NULL,NULL,'{"file":"a","number":32}');
INSERT INTO outbox_message VALUES(108,46,X'01a2e0db927576249cb9fd280462e8ab','Row',1,'Order','b',32,'01a2e0db-9275-7624-9cb9-fd280462e8ab',NULL,'shop',1799068815989,NULL,NULL,NULL,NULL,'{"file":"b","number":32}');
INSERT INTO outbox_message VALUES(109,25,X'01a2e0db9276753caef4b50763de003d','Row',1,'Order','c',32,'01a2e0db-9276-753c-aef4-b50763de003d',NULL,'shop',1799068815990,NULL,NULL,NULL,NULL,'{"file":"c","number":32}');
INSERT INTO outbox_message VALUES(110,7,X'01a2e0db9276753caef4b508ccb0db6d','Row',1,'Order','a',33,'01a2e0db-9276-753c-aef4-b508ccb0db6d',NULL,'shop',1799068815991,NULL,NULL,NULL,NULL,'{"file":"a","number":33}');
INSERT INTO outbox_message VALUES(111,46,X'01a2e0db927871438cf0b7590c61663e','Row',1,'Order','b',33,'01a2e0db-9278-7143-8cf0-b7590c61663e',NULL,'shop',1799068815992,NULL,NULL,NULL,NULL,'{"file":"b","number":33}');
INSERT INTO outbox_message VALUES(112,25,X'01a2e0db927b742895015b90137ae78c','Row',1,'Order','c',33,'01a2e0db-927b-7428-9501-5b90137ae78c',NULL,'shop',1799068815995,NULL,NULL,NULL,NULL,'{"file":"c","number":33}');
INSERT INTO outbox_message VALUES(113,7,X'01a2e0db927b742895015b91a20976f5','Row',1,'Order','a',34,'01a2e0db-927b-7428-9501-5b91a20976f5',NULL,'shop',1799068815995,NULL,NULL,NULL,NULL,'{"file":"a","number":34}');
INSERT INTO outbox_message VALUES(114,46,X'01a2e0db927c7638a7b6a98f59200f87','Row',1,'Order','b',34,'01a2e0db-927c-7638-a7b6-a98f59200f87',NULL,'shop',1799068815996,NULL,NULL,NULL,NULL,'{"file":"b","number":34}');
INSERT INTO outbox_message VALUES(115,25,X'01a2e0db927e7296a0920c031f390a90','Row',1,'Order','c',34,'01a2e0db-927e-7296-a092-0c031f390a90',NULL,'shop',1799068815998,NULL,NULL,NULL,NULL,'{"file":"c","number":34}');
INSERT INTO outbox_message VALUES(116,7,X'01a2e0db927e7296a0920c042a4e8b92','Row',1,'Order','a',35,'01a2e0db-927e-7296-a092-0c042a4e8b92',NULL,'shop',1799068815999,NULL,NULL,NULL,NULL,'{"file":"a","number":35}');
INSERT INTO outbox_message VALUES(117,46,X'01a2e0db927f7443826890c9edab7e58','Row',1,'Order','b',35,'01a2e0db-927f-7443-8268-90c9edab7e58',NULL,'shop',1799068816001,NULL,NULL,NULL,NULL,'{"file":"b","number":35}');
INSERT INTO outbox_message VALUES(118,25,X'01a2e0db928272bab0915b998a029ead','Row',1,'Order','c',35,'01a2e0db-9282-72ba-b091-5b998a029ead',NULL,'shop',1799068816003,NULL,NULL,NULL,NULL,'{"file":"c","number":35}');
INSERT INTO outbox_message VALUES(119,7,X'01a2e0db928377cb8c20824b2d8b05a3','Row',1,'Order','a',36,'01a2e0db-9283-77cb-8c20-824b2d8b05a3',NULL,'shop',1799068816004,NULL,NULL,NULL,NULL,'{"file":"a","number":36}');
INSERT INTO outbox_message VALUES(120,46,X'01a2e0db928476aea83c64684772ed78','Row',1,'Order','b',36,'01a2e0db-9284-76ae-a83c-64684772ed78',NULL,'shop',1799068816008,NULL,NULL,NULL,NULL,'{"file":"b","number":36}');
INSERT INTO outbox_message VALUES(121,25,X'01a2e0db928971ce9d8d463431875a68','Row',1,'Order','c',36,'01a2e0db-9289-71ce-9d8d-463431875a68',NULL,'shop',1799068816009,NULL,NULL,NULL,NULL,'{"file":"c","number":36}');
INSERT INTO outbox_message VALUES(122,7,X'01a2e0db928971ce9d8d46353159c6bd','Row',1,'Order','a',37,'01a2e0db-9289-71ce-9d8d-46353159c6bd',NULL,'shop',1799068816009,NULL,NULL,NULL,NULL,'{"file":"a","number":37}');
INSERT INTO outbox_message VALUES(123,46,X'01a2e0db928971ce9d8d463666573af1','Row',1,'Order','b',37,'01a2e0db-9289-71ce-9d8d-463666573af1',NULL,'shop',1799068816009,NULL,NULL,NULL,NULL,'{"file":"b","number":37}');
INSERT INTO outbox_message VALUES(124,25,X'01a2e0db928a7102a4ab7044bac46d8f','Row',1,'Order','c',37,'01a2e0db-928a-7102-a4ab-7044bac46d8f',NULL,'shop',1799068816010,NULL,NULL,NULL,NULL,'{"file":"c","number":37}');
INSERT INTO outbox_message VALUES(125,7,X'01a2e0db928a7102a4ab704522b9601d','Row',1,'Order','a',38,'01a2e0db-928a-7102-a4ab-704522b9601d',NULL,'shop',1799068816010,NULL,NULL,NULL,NULL,'{"file":"a","number":38}');
INSERT INTO outbox_message VALUES(126,46,X'01a2e0db928a7102a4ab7046a894bb9f','Row',1,'Order','b',38,'01a2e0db-928a-7102-a4ab-7046a894bb9f',NULL,'shop',1799068816011,NULL,NULL,NULL,NULL,'{"file":"b","number":38}');
INSERT INTO outbox_message VALUES(127,25,X'01a2e0db928b70bfafdd87caadbd2dc2','Row',1,'Order','c',38,'01a2e0db-928b-70bf-afdd-87caadbd2dc2',NULL,'shop',1799068816011,NULL,NULL,NULL,NULL,'{"file":"c","number":38}');
INSERT INTO outbox_message VALUES(128,7,X'01a2e0db928c72e683631a011bda3683','Row',1,'Order','a',39,'01a2e0db-928c-72e6-8363-1a011bda3683',NULL,'shop',1799068816012,NULL,NULL,NULL,NULL,'{"file":"a","number":39}');
INSERT INTO outbox_message VALUES(129,46,X'01a2e0db928c72e683631a02da436ad5','Row',1,'Order','b',39,'01a2e0db-928c-72e6-8363-1a02da436ad5',NULL,'shop',1799068816013,NULL,NULL,NULL,NULL,'{"file":"b","number":39}');
INSERT INTO outbox_message VALUES(130,25,X'01a2e0db928d73d5b390ad5386cc1c47','Row',1,'Order','c',39,'01a2e0db-928d-73d5-b390-ad5386cc1c47',NULL,'shop',1799068816013,NULL,NULL,NULL,NULL,'{"file":"c","number":39}');
INSERT INTO outbox_message VALUES(131,7,X'01a2e0db928d73d5b390ad540cbd1456','Row',1,'Order','a',40,'01a2e0db-928d-73d5-b390-ad540cbd1456',NULL,'shop',1799068816014,NULL,NULL,NULL,NULL,'{"file":"a","number":40}');
INSERT INTO outbox_message VALUES(132,46,X'01a2e0db928e763c80f21cef4cffa482','Row',1,'Order','b',40,'01a2e0db-928e-763c-80f2-1cef4cffa482',NULL,'shop',1799068816014,NULL,NULL,NULL,NULL,'{"file":"b","number":40}');
INSERT INTO outbox_message VALUES(133,25,X'01a2e0db928f712f90783932994bd9f2','Row',1,'Order','c',40,'01a2e0db-928f-712f-9078-3932994bd9f2',NULL,'shop',1799068816016,NULL,NULL,NULL,NULL,'{"file":"c","number":40}');
INSERT INTO outbox_message VALUES(134,7,X'01a2e0db9290761c928ca2cfdcf4c20e','Row',1,'Order','a',41,'01a2e0db-9290-761c-928c-a2cfdcf4c20e',NULL,'shop',1799068816016,NULL,NULL,NULL,NULL,'{"file":"a","number":41}');
INSERT INTO outbox_message VALUES(135,46,X'01a2e0db929170abafd5d28020ff7939','Row',1,'Order','b',41,'01a2e0db-9291-70ab-afd5-d28020ff7939',NULL,'shop',1799068816017,NULL,NULL,NULL,NULL,'{"file":"b","number":41}');
INSERT INTO outbox_message VALUES(136,25,X'01a2e0db9293701a9bd3d750427569db','Row',1,'Order','c',41,'01a2e0db-9293-701a-9bd3-d750427569db',NULL,'shop',1799068816019,NULL,NULL,NULL,NULL,'{"file":"c","number":41}');
INSERT INTO outbox_message VALUES(137,7,X'01a2e0db9293701a9bd3d7514dd4513c','Row',1,'Order','a',42,'01a2e0db-9293-701a-9bd3-d7514dd4513c',NULL,'shop',1799068816020,NULL,NULL,NULL,NULL,'{"file":"a","number":42}');
INSERT INTO outbox_message VALUES(138,46,X'01a2e0db9294759aa9df1919cb839a77','Row',1,'Order','b',42,'01a2e0db-9294-759a-a9df-1919cb839a77',NULL,'shop',1799068816020,NULL,NULL,NULL,NULL,'{"file":"b","number":42}');
INSERT INTO outbox_message VALUES(139,25,X'01a2e0db9294759aa9df191a4b4241c8','Row',1,'Order','c',42,'01a2e0db-9294-759a-a9df-191a4b4241c8',NULL,'shop',1799068816021,NULL,NULL,NULL,NULL,'{"file":"c","number":42}');
INSERT INTO outbox_message VALUES(140,7,X'01a2e0db929577bea44fd3fd389f08d3','Row',1,'Order','a',43,'01a2e0db-9295-77be-a44f-d3fd389f08d3',NULL,'shop',1799068816022,NULL,NULL,NULL,NULL,'{"file":"a","number":43}');
INSERT INTO outbox_message VALUES(141,46,X'01a2e0db929673ec8467ca67c33944d5','Row',1,'Order','b',43,'01a2e0db-9296-73ec-8467-ca67c33944d5',NULL,'shop',1799068816024,NULL,NULL,NULL,NULL,'{"file":"b","number":43}');
INSERT INTO outbox_message VALUES(142,25,X'01a2e0db9298739fbd50e41d7044d4d1','Row',1,'Order','c',43,'01a2e0db-9298-739f-bd50-e41d7044d4d1',NULL,'shop',1799068816025,NULL,NULL,NULL,NULL,'{"file":"c","number":43}');
INSERT INTO outbox_message VALUES(143,7,X'01a2e0db9299746b8cf5eb827030af41','Row',1,'Order','a',44,'01a2e0db-9299-746b-8cf5-eb827030af41',NULL,'shop',1799068816028,NULL,NULL,NULL,NULL,'{"file":"a","number":44}');
INSERT INTO outbox_message VALUES(144,46,X'01a2e0db929d76eeb13d06dde25c9d08','Row',1,'Order','b',44,'01a2e0db-929d-76ee-b13d-06dde25c9d08',NULL,'shop',1799068816029,NULL,NULL,NULL,NULL,'{"file":"b","number":44}');
INSERT INTO outbox_message VALUES(145,25,X'01a2e0db929d76eeb13d06de7afd0ba7','Row',1,'Order','c',44,'01a2e0db-929d-76ee-b13d-06de7afd0ba7',NULL,'shop',1799068816029,NULL,NULL,NULL,NULL,'{"file":"c","number":44}');
INSERT INTO outbox_message VALUES(146,7,X'01a2e0db929e744a8c2e3f3710d6b692','Row',1,'Order','a',45,'01a2e0db-929e-744a-8c2e-3f3710d6b692',NULL,'shop',1799068816030,NULL,NULL,NULL,NULL,'{"file":"a","number":45}');
INSERT INTO outbox_message VALUES(147,46,X'01a2e0db929e744a8c2e3f38dde235ab','Row',1,'Order','b',45,'01a2e0db-929e-744a-8c2e-3f38dde235ab',NULL,'shop',1799068816030,NULL,NULL,NULL,NULL,'{"file":"b","number":45}');
INSERT INTO outbox_message VALUES(148,25,X'01a2e0db929e744a8c2e3f392e2857e3','Row',1,'Order','c',45,'01a2e0db-929e-744a-8c2e-3f392e2857e3',NULL,'shop',1799068816031,NULL,NULL,NULL,NULL,'{"file":"c","number":45}');
INSERT INTO outbox_message VALUES(149,7,X'01a2e0db92a07707bca7e0b4bb9f8e7c','Row',1,'Order','a',46,'01a2e0db-92a0-7707-bca7-e0b4bb9f8e7c',NULL,'shop',1799068816033,NULL,NULL,NULL,NULL,'{"file":"a","number":46}');
INSERT INTO outbox_message VALUES(150,46,X'01a2e0db92a1749f92892a570c8e1209','Row',1,'Order','b',46,'01a2e0db-92a1-749f-9289-2a570c8e1209',NULL,'shop',1799068816034,NULL,NULL,NULL,NULL,'{"file":"b","number":46}');
INSERT INTO outbox_message VALUES(151,25,X'01a2e0db92a272f3be504cd2f546e459','Row',1,'Order','c',46,'01a2e0db-92a2-72f3-be50-4cd2f546e459',NULL,'shop',1799068816036,NULL,NULL,NULL,NULL,'{"file":"c","number":46}');
INSERT INTO outbox_message VALUES(152,7,X'01a2e0db92a573f5bb42789ee337a7b8','Row',1,'Order','a',47,'01a2e0db-92a5-73f5-bb42-789ee337a7b8',NULL,'shop',1799068816039,NULL,NULL,NULL,NULL,'{"file":"a","number":47}');
INSERT INTO outbox_message VALUES(153,46,X'01a2e0db92a7777caceccaecd856ccca','Row',1,'Order','b',47,'01a2e0db-92a7-777c-acec-caecd856ccca',NULL,'shop',1799068816041,NULL,NULL,NULL,NULL,'{"file":"b","number":47}');
INSERT INTO outbox_message VALUES(154,25,X'01a2e0db92aa7355b2f99bd923857dc0','Row',1,'Order','c',47,'01a2e0db-92aa-7355-b2f9-9bd923857dc0',NULL,'shop',1799068816043,NULL,NULL,NULL,NULL,'{"file":"c","number":47}');
INSERT INTO outbox_message VALUES(155,7,X'01a2e0db92ad7346ae80adaa84a42e0f','Row',1,'Order','a',48,'01a2e0db-92ad-7346-ae80-adaa84a42e0f',NULL,'shop',1799068816049,NULL,NULL,NULL,NULL,'{"file":"a","number":48}');
INSERT INTO outbox_message VALUES(156,46,X'01a2e0db92b1767e88c5de4ff9d62f9f','Row',1,'Order','b',48,'01a2e0db-92b1-767e-88c5-de4ff9d62f9f',NULL,'shop',1799068816049,NULL,NULL,NULL,NULL,'{"file":"b","number":48}');
INSERT INTO outbox_message VALUES(157,25,X'01a2e0db92b1767e88c5de50aa12bbe1','Row',1,'Order','c',48,'01a2e0db-92b1-767e-88c5-de50aa12bbe1',NULL,'shop',1799068816049,NULL,NULL,NULL,NULL,'{"file":"c","number":48}');
INSERT INTO outbox_message VALUES(158,7,X'01a2e0db92b273279d4d8285c1215d76','Row',1,'Order','a',49,'01a2e0db-92b2-7327-9d4d-8285c1215d76',NULL,'shop',1799068816050,NULL,NULL,NULL,NULL,'{"file":"a","number":49}');
INSERT INTO outbox_message VALUES(159,46,X'01a2e0db92b273279d4d8286c583ca52','Row',1,'Order','b',49,'01a2e0db-92b2-7327-9d4d-8286c583ca52',NULL,'shop',1799068816050,NULL,NULL,NULL,NULL,'{"file":"b","number":49}');
INSERT INTO outbox_message VALUES(160,25,X'01a2e0db92b273279d4d82872efc91a0','Row',1,'Order','c',49,'01a2e0db-92b2-7327-9d4d-82872efc91a0',NULL,'shop',1799068816050,NULL,NULL,NULL,NULL,'{"file":"c","number":49}');
INSERT INTO outbox_message VALUES(161,7,X'01a2e0db92b273279d4d82884b80d341','Row',1,'Order','a',50,'01a2e0db-92b2-7327-9d4d-82884b80d341',NULL,'shop',1799068816051,NULL,NULL,NULL,NULL,'{"file":"a","number":50}');
INSERT INTO outbox_message VALUES(162,46,X'01a2e0db92b37036822ed7a379c79562','Row',1,'Order','b',50,'01a2e0db-92b3-7036-822e-d7a379c79562',NULL,'shop',1799068816051,NULL,NULL,NULL,NULL,'{"file":"b","number":50}');
INSERT INTO outbox_message VALUES(163,25,X'01a2e0db92b4705a9ee1bb50841ef9fe','Row',1,'Order','c',50,'01a2e0db-92b4-705a-9ee1-bb50841ef9fe',NULL,'shop',1799068816052,NULL,NULL,NULL,NULL,'{"file":"c","number":50}');
INSERT INTO outbox_message VALUES(164,7,X'01a2e0db92b4705a9ee1bb513e8f57bb','Row',1,'Order','a',51,'01a2e0db-92b4-705a-9ee1-bb513e8f57bb',NULL,'shop',1799068816052,NULL,NULL,NULL,NULL,'{"file":"a","number":51}');
INSERT INTO outbox_message VALUES(165,46,X'01a2e0db92b4705a9ee1bb526f02d567','Row',1,'Order','b',51,'01a2e0db-92b4-705a-9ee1-bb526f02d567',NULL,'shop',1799068816052,NULL,NULL,NULL,NULL,'{"file":"b","number":51}');
INSERT INTO outbox_message VALUES(166,25,X'01a2e0db92b575be8a30ef9744258ab0','Row',1,'Order','c',51,'01a2e0db-92b5-75be-8a30-ef9744258ab0',NULL,'shop',1799068816053,NULL,NULL,NULL,NULL,'{"file":"c","number":51}');
INSERT INTO outbox_message VALUES(167,7,X'01a2e0db92b575be8a30ef98b303f618','Row',1,'Order','a',52,'01a2e0db-92b5-75be-8a30-ef98b303f618',NULL,'shop',1799068816054,NULL,NULL,NULL,NULL,'{"file":"a","number":52}');
INSERT INTO outbox_message VALUES(168,46,X'01a2e0db92b776458d3044682c1bbdfc','Row',1,'Order','b',52,'01a2e0db-92b7-7645-8d30-44682c1bbdfc',NULL,'shop',1799068816055,NULL,NULL,NULL,NULL,'{"file":"b","number":52}');
INSERT INTO outbox_message VALUES(169,25,X'01a2e0db92b776458d304469658df476','Row',1,'Order','c',52,'01a2e0db-92b7-7645-8d30-4469658df476',NULL,'shop',1799068816055,NULL,NULL,NULL,NULL,'{"file":"c","number":52}');
INSERT INTO outbox_message VALUES(170,7,X'01a2e0db92b776458d30446a00af86ef','Row',1,'Order','a',53,'01a2e0db-92b7-7645-8d30-446a00af86ef',NULL,'shop',1799068816056,NULL,NULL,NULL,NULL,'{"file":"a","number":53}');
INSERT INTO outbox_message VALUES(171,46,X'01a2e0db92b970c7a0f2fc98682677f0','Row',1,'Order','b',53,'01a2e0db-92b9-70c7-a0f2-fc98682677f0',NULL,'shop',1799068816057,NULL,NULL,NULL,NULL,'{"file":"b","number":53}');
INSERT INTO outbox_message VALUES(172,25,X'01a2e0db92b970c7a0f2fc99b1287cbf','Row',1,'Order','c',53,'01a2e0db-92b9-70c7-a0f2-fc99b1287cbf',NULL,'shop',1799068816057,NULL,NULL,NULL,NULL,'{"file":"c","number":53}');
INSERT INTO outbox_message VALUES(173,7,X'01a2e0db92b970c7a0f2fc9a40b8be2c','Row',1,'Order','a',54,'01a2e0db-92b9-70c7-a0f2-fc9a40b8be2c',NULL,'shop',1799068816058,NULL,NULL,NULL,NULL,'{"file":"a","number":54}');
INSERT INTO outbox_message VALUES(174,46,X'01a2e0db92ba7705a606958c836d2ff9','Row',1,'Order','b',54,'01a2e0db-92ba-7705-a606-958c836d2ff9',NULL,'shop',1799068816058,NULL,NULL,NULL,NULL,'{"file":"b","number":54}');
INSERT INTO outbox_message VALUES(175,25,X'01a2e0db92ba7705a606958da724199e','Row',1,'Order','c',54,'01a2e0db-92ba-7705-a606-958da724199e',NULL,'shop',1799068816058,NULL,NULL,NULL,NULL,'{"file":"c","number":54}');
INSERT INTO outbox_message VALUES(176,7,X'01a2e0db92ba7705a606958e4aee9dda','Row',1,'Order','a',55,'01a2e0db-92ba-7705-a606-958e4aee9dda',NULL,'shop',1799068816059,NULL,NULL,NULL,NULL,'{"file":"a","number":55}');
INSERT INTO outbox_message VALUES(177,46,X'01a2e0db92bb755ca3dda223d63171cb','Row',1,'Order','b',55,'01a2e0db-92bb-755c-a3dd-a223d63171cb',NULL,'shop',1799068816059,NULL,NULL,NULL,NULL,'{"file":"b","number":55}');
INSERT INTO outbox_message VALUES(178,25,X'01a2e0db92bb755ca3dda2240e6e26d8','Row',1,'Order','c',55,'01a2e0db-92bb-755c-a3dd-a2240e6e26d8',NULL,'shop',1799068816059,NULL,NULL,NULL,NULL,'{"file":"c","number":55}');
INSERT INTO outbox_message VALUES(179,7,X'01a2e0db92bb755ca3dda2259269faa8','Row',1,'Order','a',56,'01a2e0db-92bb-755c-a3dd-a2259269faa8',NULL,'shop',1799068816060,NULL,NULL,NULL,NULL,'{"file":"a","number":56}');
INSERT INTO outbox_message VALUES(180,46,X'01a2e0db92bc775cbf549656d730d6e6','Row',1,'Order','b',56,'01a2e0db-92bc-775c-bf54-9656d730d6e6',NULL,'shop',1799068816060,NULL,NULL,NULL,NULL,'{"file":"b","number":56}');
INSERT INTO outbox_message VALUES(181,25,X'01a2e0db92bc775cbf54965748a090a0','Row',1,'Order','c',56,'01a2e0db-92bc-775c-bf54-965748a090a0',NULL,'shop',1799068816060,NULL,NULL,NULL,NULL,'{"file":"c","number":56}');
INSERT INTO outbox_message VALUES(182,7,X'01a2e0db92bc775cbf54965883a30640','Row',1,'Order','a',57,'01a2e0db-92bc-775c-bf54-965883a30640',NULL,'shop',1799068816061,NULL,NULL,NULL,NULL,'{"file":"a","number":57}');
INSERT INTO outbox_message VALUES(183,46,X'01a2e0db92bd771a97b4230aa90c4bc2','Row',1,'Order','b',57,'01a2e0db-92bd-771a-97b4-230aa90c4bc2',NULL,'shop',1799068816061,NULL,NULL,NULL,NULL,'{"file":"b","number":57}');
INSERT INTO outbox_message VALUES(184,25,X'01a2e0db92be7797aea1eacc5334c6c6','Row',1,'Order','c',57,'01a2e0db-92be-7797-aea1-eacc5334c6c6',NULL,'shop',1799068816062,NULL,NULL,NULL,NULL,'{"file":"c","number":57}');
INSERT INTO outbox_message VALUES(185,7,X'01a2e0db92be7797aea1eacd9e8ab868','Row',1,'Order','a',58,'01a2e0db-92be-7797-aea1-eacd9e8ab868',NULL,'shop',1799068816062,NULL,NULL,NULL,NULL,'{"file":"a","number":58}');
INSERT INTO outbox_message VALUES(186,46,X'01a2e0db92be7797aea1eaceac69ad0f','Row',1,'Order','b',58,'01a2e0db-92be-7797-aea1-eaceac69ad0f',NULL,'shop',1799068816062,NULL,NULL,NULL,NULL,'{"file":"b","number":58}');
INSERT INTO outbox_message VALUES(187,25,X'01a2e0db92bf743d89677086ed5d3e9e','Row',1,'Order','c',58,'01a2e0db-92bf-743d-8967-7086ed5d3e9e',NULL,'shop',1799068816063,NULL,NULL,NULL,NULL,'{"file":"c","number":58}');
INSERT INTO outbox_message VALUES(188,7,X'01a2e0db92bf743d89677087c64a079e','Row',1,'Order','a',59,'01a2e0db-92bf-743d-8967-7087c64a079e',NULL,'shop',1799068816063,NULL,NULL,NULL,NULL,'{"file":"a","number":59}');
INSERT INTO outbox_message VALUES(189,46,X'01a2e0db92bf743d8967708833f90987','Row',1,'Order','b',59,'01a2e0db-92bf-743d-8967-708833f90987',NULL,'shop',1799068816064,NULL,NULL,NULL,NULL,'{"file":"b","number":59}');
INSERT INTO outbox_message VALUES(190,25,X'01a2e0db92c076c88365457843b1b8df','Row',1,'Order','c',59,'01a2e0db-92c0-76c8-8365-457843b1b8df',NULL,'shop',1799068816064,NULL,NULL,NULL,NULL,'{"file":"c","number":59}');
INSERT INTO outbox_message VALUES(191,7,X'01a2e0db92c170099b46d19a27f22adb','Row',1,'Order','a',60,'01a2e0db-92c1-7009-9b46-d19a27f22adb',NULL,'shop',1799068816065,NULL,NULL,NULL,NULL,'{"file":"a","number":60}');
INSERT INTO outbox_message VALUES(192,46,X'01a2e0db92c170099b46d19bbad5c59d','Row',1,'Order','b',60,'01a2e0db-92c1-7009-9b46-d19bbad5c59d',NULL,'shop',1799068816065,NULL,NULL,NULL,NULL,'{"file":"b","number":60}');
INSERT INTO outbox_message VALUES(193,25,X'01a2e0db92c2737eb5e7d2b8bb1dd83d','Row',1,'Order','c',60,'01a2e0db-92c2-737e-b5e7-d2b8bb1dd83d',NULL,'shop',1799068816066,NULL,NULL,NULL,NULL,'{"file":"c","number":60}');
INSERT INTO outbox_message VALUES(194,7,X'01a2e0db92c3736dbe67cb568bef50ab','Row',1,'Order','a',61,'01a2e0db-92c3-736d-be67-cb568bef50ab',NULL,'shop',1799068816068,NULL,NULL,NULL,NULL,'{"file":"a","number":61}');
INSERT INTO outbox_message VALUES(195,46,X'01a2e0db92c4745e8643e6bb241bec40','Row',1,'Order','b',61,'01a2e0db-92c4-745e-8643-e6bb241bec40',NULL,'shop',1799068816068,NULL,NULL,NULL,NULL,'{"file":"b","number":61}');
INSERT INTO outbox_message VALUES(196,25,X'01a2e0db92c5731a85ff9cd5180a1333','Row',1,'Order','c',61,'01a2e0db-92c5-731a-85ff-9cd5180a1333',NULL,'shop',1799068816069,NULL,NULL,NULL,NULL,'{"file":"c","number":61}');
INSERT INTO outbox_message VALUES(197,7,X'01a2e0db92c5731a85ff9cd672e2ea6c','Row',1,'Order','a',62,'01a2e0db-92c5-731a-85ff-9cd672e2ea6c',NULL,'shop',1799068816069,NULL,NULL,NULL,NULL,'{"file":"a","number":62}');
INSERT INTO outbox_message VALUES(198,46,X'01a2e0db92c5731a85ff9cd7288fbf34','Row',1,'Order','b',62,'01a2e0db-92c5-731a-85ff-9cd7288fbf34',NULL,'shop',1799068816070,NULL,NULL,NULL,NULL,'{"file":"b","number":62}');
INSERT INTO outbox_message VALUES(199,25,X'01a2e0db92c67058ac5a1d2f18b64d19','Row',1,'Order','c',62,'01a2e0db-92c6-7058-ac5a-1d2f18b64d19',NULL,'shop',1799068816070,NULL,NULL,NULL,NULL,'{"file":"c","number":62}');
INSERT INTO outbox_message VALUES(200,7,X'01a2e0db92c67058ac5a1d30f50ad9be','Row',1,'Order','a',63,'01a2e0db-92c6-7058-ac5a-1d30f50ad9be',NULL,'shop',1799068816070,NULL,NULL,NULL,NULL,'{"file":"a","number":63}');
INSERT INTO outbox_message VALUES(201,46,X'01a2e0db92c67058ac5a1d31e76ef9e9','Row',1,'Order','b',63,'01a2e0db-92c6-7058-ac5a-1d31e76ef9e9',NULL,'shop',1799068816070,NULL,NULL,NULL,NULL,'{"file":"b","number":63}');
INSERT INTO outbox_message VALUES(202,25,X'01a2e0db92c770d69edc003a8fa4b7e1','Row',1,'Order','c',63,'01a2e0db-92c7-70d6-9edc-003a8fa4b7e1',NULL,'shop',1799068816071,NULL,NULL,NULL,NULL,'{"file":"c","number":63}');
INSERT INTO outbox_message VALUES(203,7,X'01a2e0db92c770d69edc003b21091365','Row',1,'Order','a',64,'01a2e0db-92c7-70d6-9edc-003b21091365',NULL,'shop',1799068816071,NULL,NULL,NULL,NULL,'{"file":"a","number":64}');
INSERT INTO outbox_message VALUES(204,46,X'01a2e0db92c770d69edc003cc3fb238e','Row',1,'Order','b',64,'01a2e0db-92c7-70d6-9edc-003cc3fb238e',NULL,'shop',1799068816071,NULL,NULL,NULL,NULL,'{"file":"b","number":64}');
INSERT INTO outbox_message VALUES(205,25,X'01a2e0db92c770d69edc003d00b36f81','Row',1,'Order','c',64,'01a2e0db-92c7-70d6-9edc-003d00b36f81',NULL,'shop',1799068816072,NULL,NULL,NULL,NULL,'{"file":"c","number":64}');
INSERT INTO outbox_message VALUES(206,7,X'01a2e0db92c8724d9897dec897930276','Row',1,'Order','a',65,'01a2e0db-92c8-724d-9897-dec897930276',NULL,'shop',1799068816072,NULL,NULL,NULL,NULL,'{"file":"a","number":65}');
INSERT INTO outbox_message VALUES(207,46,X'01a2e0db92c8724d9897dec9f90d2239','Row',1,'Order','b',65,'01a2e0db-92c8-724d-9897-dec9f90d2239',NULL,'shop',1799068816072,NULL,NULL,NULL,NULL,'{"file":"b","number":65}');
INSERT INTO outbox_message VALUES(208,25,X'01a2e0db92c8724d9897deca3e762e15','Row',1,'Order','c',65,'01a2e0db-92c8-724d-9897-deca3e762e15',NULL,'shop',1799068816073,NULL,NULL,NULL,NULL,'{"file":"c","number":65}');
INSERT INTO outbox_message VALUES(209,7,X'01a2e0db92c971c3a407c32f095ab645','Row',1,'Order','a',66,'01a2e0db-92c9-71c3-a407-c32f095ab645',NULL,'shop',1799068816073,NULL,NULL,NULL,NULL,'{"file":"a","number":66}');
INSERT INTO outbox_message VALUES(210,46,X'01a2e0db92c971c3a407c330fe499734','Row',1,'Order','b',66,'01a2e0db-92c9-71c3-a407-c330fe499734',NULL,'shop',1799068816073,NULL,NULL,NULL,NULL,'{"file":"b","number":66}');
INSERT INTO outbox_message VALUES(211,25,X'01a2e0db92c971c3a407c33187dfeec6','Row',1,'Order','c',66,'01a2e0db-92c9-71c3-a407-c33187dfeec6',NULL,'shop',1799068816073,NULL,NULL,NULL,NULL,'{"file":"c","number":66}');
INSERT INTO outbox_message VALUES(212,7,X'01a2e0db92ca7661a818846eecf9cb5e','Row',1,'Order','a',67,'01a2e0db-92ca-7661-a818-846eecf9cb5e',NULL,'shop',1799068816074,NULL,NULL,NULL,NULL,'{"file":"a","number":67}');
INSERT INTO outbox_message VALUES(213,46,X'01a2e0db92ca7661a818846f37792282','Row',1,'Order','b',67,'01a2e0db-92ca-7661-a818-846f37792282',NULL,'shop',1799068816074,NULL,NULL,NULL,NULL,'{"file":"b","number":67}');
INSERT INTO outbox_message VALUES(214,25,X'01a2e0db92ca7661a8188470de2f0e81','Row',1,'Order','c',67,'01a2e0db-92ca-7661-a818-8470de2f0e81',NULL,'shop',1799068816074,NULL,NULL,NULL,NULL,'{"file":"c","number":67}');
INSERT INTO outbox_message VALUES(215,7,X'01a2e0db92cb74488d444ac35de945ce','Row',1,'Order','a',68,'01a2e0db-92cb-7448-8d44-4ac35de945ce',NULL,'shop',1799068816075,NULL,NULL,NULL,NULL,'{"file":"a","number":68}');
INSERT INTO outbox_message VALUES(216,46,X'01a2e0db92cd77bcadb6c0e5947f0bee','Row',1,'Order','b',68,'01a2e0db-92cd-77bc-adb6-c0e5947f0bee',NULL,'shop',1799068816078,NULL,NULL,NULL,NULL,'{"file":"b","number":68}');
INSERT INTO outbox_message VALUES(217,25,X'01a2e0db92ce726e99d6ea32b69c870e','Row',1,'Order','c',68,'01a2e0db-92ce-726e-99d6-ea32b69c870e',NULL,'shop',1799068816079,NULL,NULL,NULL,NULL,'{"file":"c","number":68}');
INSERT INTO outbox_message VALUES(218,7,X'01a2e0db92cf705a996c0906f5940d7d','Row',1,'Order','a',69,'01a2e0db-92cf-705a-996c-0906f5940d7d',NULL,'shop',1799068816079,NULL,NULL,NULL,NULL,'{"file":"a","number":69}');
INSERT INTO outbox_message VALUES(219,46,X'01a2e0db92d0764cb9219e091004f1b3','Row',1,'Order','b',69,'01a2e0db-92d0-764c-b921-9e091004f1b3',NULL,'shop',1799068816081,NULL,NULL,NULL,NULL,'{"file":"b","number":69}');
INSERT INTO outbox_message VALUES(220,25,X'01a2e0db92d175d5869595eb758746b0','Row',1,'Order','c',69,'01a2e0db-92d1-75d5-8695-95eb758746b0',NULL,'shop',1799068816081,NULL,NULL,NULL,NULL,'{"file":"c","number":69}');
INSERT INTO outbox_message VALUES(221,7,X'01a2e0db92d175d5869595ec9e582607','Row',1,'Order','a',70,'01a2e0db-92d1-75d5-8695-95ec9e582607',NULL,'shop',1799068816083,NULL,NULL,NULL,NULL,'{"file":"a","number":70}');
INSERT INTO outbox_message VALUES(222,46,X'01a2e0db92d575c591012bd6ace7c851','Row',1,'Order','b',70,'01a2e0db-92d5-75c5-9101-2bd6ace7c851',NULL,'shop',1799068816085,NULL,NULL,NULL,NULL,'{"file":"b","number":70}');
INSERT INTO outbox_message VALUES(223,25,X'01a2e0db92d67766a92b9f1a7d9748a6','Row',1,'Order','c',70,'01a2e0db-92d6-7766-a92b-9f1a7d9748a6',NULL,'shop',1799068816088,NULL,NULL,NULL,NULL,'{"file":"c","number":70}');
INSERT INTO outbox_message VALUES(224,7,X'01a2e0db92e371dbb3b98e834a611fb6','Noted',1,'Order','a',71,'01a2e0db-92e3-71db-b3b9-8e834a611fb6',NULL,'shop',1799068816100,NULL,NULL,NULL,NULL,'{"text":"spam"}');
INSERT INTO outbox_message VALUES(225,46,X'01a2e0db92e470c093b00be86c0efd65','Noted',1,'Order','b',71,'01a2e0db-92e4-70c0-93b0-0be86c0efd65',NULL,'shop',1799068816107,NULL,NULL,NULL,NULL,'{"text":"ahead"}');
INSERT INTO outbox_message VALUES(226,50,X'01a2e0dbc25276059519094943f7378b','Charge',1,'Order','killed',1,'01a2e0db-c252-7605-9519-094943f7378b',NULL,'shop',1799068828297,NULL,NULL,NULL,NULL,'{"order":"killed"}');
INSERT INTO outbox_message VALUES(227,19,X'01a2e0dbc2a5706a85d2d667d37307c0','Charge',1,'Order','answered',1,'01a2e0db-c2a5-706a-85d2-d667d37307c0',NULL,'shop',1799068828353,NULL,NULL,NULL,NULL,'{"order":"answered"}');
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
CREATE TABLE outbox_shard (
    shard    INTEGER PRIMARY KEY,
    position INTEGER NOT NULL DEFAULT 0,
    epoch    INTEGER NOT NULL DEFAULT 0,
    owner    BLOB
, anchor_position INTEGER, anchor_id INTEGER NOT NULL DEFAULT 0, anchor_message_id BLOB, lowest_id INTEGER NOT NULL DEFAULT 0, anchored_at INTEGER, parkings INTEGER NOT NULL DEFAULT 0);
INSERT INTO outbox_shard VALUES(0,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(1,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(2,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(3,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(4,31,1,X'01a2e0db6b2171c591f837623d8438f0',31,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(5,31,1,X'01a2e0db6b2171c591f837623d8438f0',31,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(6,31,1,X'01a2e0db6b2171c591f837623d8438f0',31,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(7,31,1,X'01a2e0db6b2171c591f837623d8438f0',31,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(8,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(9,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(10,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(11,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(12,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(13,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(14,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(15,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(16,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(17,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(18,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(19,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(20,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(21,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(22,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(23,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(24,30,1,X'01a2e0db6b2171c591f837623d8438f0',30,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(25,30,1,X'01a2e0db6b2171c591f837623d8438f0',30,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(26,30,1,X'01a2e0db6b2171c591f837623d8438f0',30,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(27,30,1,X'01a2e0db6b2171c591f837623d8438f0',30,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(28,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(29,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(30,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(31,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(32,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(33,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(34,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(35,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(36,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(37,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(38,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(39,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(40,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(41,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(42,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(43,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(44,29,1,X'01a2e0db6b2171c591f837623d8438f0',29,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(45,29,1,X'01a2e0db6b2171c591f837623d8438f0',29,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(46,29,1,X'01a2e0db6b2171c591f837623d8438f0',29,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(47,29,1,X'01a2e0db6b2171c591f837623d8438f0',29,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(48,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(49,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(50,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(51,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(52,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(53,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(54,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(55,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(56,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(57,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(58,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(59,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(60,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(61,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(62,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
INSERT INTO outbox_shard VALUES(63,227,1,X'01a2e0db6b2171c591f837623d8438f0',227,227,X'01a2e0dbc2a5706a85d2d667d37307c0',1,1799068843868,0);
CREATE TABLE outbox_journal (
    id            INTEGER PRIMARY KEY AUTOINCREMENT,
    instance      BLOB    NOT NULL,
    from_position INTEGER NOT NULL,
    to_position   INTEGER NOT NULL,
    messages      INTEGER NOT NULL,
    published_at  INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);
INSERT INTO outbox_journal VALUES(1,X'01a2e0db6b2171c591f837623d8438f0',1,7,7,1799068806395);
INSERT INTO outbox_journal VALUES(2,X'01a2e0db6b2171c591f837623d8438f0',8,10,3,1799068811973);
INSERT INTO outbox_journal VALUES(3,X'01a2e0db6b2171c591f837623d8438f0',11,13,3,1799068818894);
INSERT INTO outbox_journal VALUES(4,X'01a2e0db6b2171c591f837623d8438f0',14,225,212,1799068829249);
INSERT INTO outbox_journal VALUES(5,X'01a2e0db6b2171c591f837623d8438f0',226,227,2,1799068836442);
CREATE TABLE inbox_message (
    consumer        TEXT    NOT NULL,
    idempotency_key TEXT    NOT NULL,
    message_id      BLOB    NOT NULL,
    event_type      TEXT    NOT NULL,
    processed_at    INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    PRIMARY KEY (consumer, idempotency_key)
) WITHOUT ROWID;
INSERT INTO inbox_message VALUES('charge','paid',X'01a2e0db6b64704791ad703df205dfb8','Charge',1799068807058);
INSERT INTO inbox_message VALUES('import','01a2e0db-91c9-7582-b3d7-29bd635fa9bd',X'01a2e0db91c97582b3d729bd635fa9bd','Row',1799068816146);
INSERT INTO inbox_message VALUES('import','01a2e0db-91cd-7200-8cf2-22de67b6c5bf',X'01a2e0db91cd72008cf222de67b6c5bf','Row',1799068816878);
INSERT INTO inbox_message VALUES('import','01a2e0db-91d1-7617-bd99-98f3462bea9a',X'01a2e0db91d17617bd9998f3462bea9a','Row',1799068817604);
INSERT INTO inbox_message VALUES('import','01a2e0db-91d2-763f-bfc2-cbae4dbf906d',X'01a2e0db91d2763fbfc2cbae4dbf906d','Row',1799068821242);
INSERT INTO inbox_message VALUES('import','01a2e0db-91d9-7214-b3ba-5dc9cb6f3a0c',X'01a2e0db91d97214b3ba5dc9cb6f3a0c','Row',1799068822080);
INSERT INTO inbox_message VALUES('import','01a2e0db-91da-75d4-bd5d-3b3e04ec3c85',X'01a2e0db91da75d4bd5d3b3e04ec3c85','Row',1799068822961);
INSERT INTO inbox_message VALUES('import','01a2e0db-91da-75d4-bd5d-3b3f21ef8a2a',X'01a2e0db91da75d4bd5d3b3f21ef8a2a','Row',1799068823713);
INSERT INTO inbox_message VALUES('import','01a2e0db-91db-77ff-8851-8dfcac4aa9da',X'01a2e0db91db77ff88518dfcac4aa9da','Row',1799068826133);
INSERT INTO inbox_message VALUES('import','01a2e0db-91db-77ff-8851-8dfd73fbd1a4',X'01a2e0db91db77ff88518dfd73fbd1a4','Row',1799068827019);
INSERT INTO inbox_message VALUES('import','01a2e0db-91de-705a-8d2c-6e0a4fb68047',X'01a2e0db91de705a8d2c6e0a4fb68047','Row',1799068828411);
INSERT INTO inbox_message VALUES('import','01a2e0db-91de-705a-8d2c-6e0b2ef55e4d',X'01a2e0db91de705a8d2c6e0b2ef55e4d','Row',1799068829749);
INSERT INTO inbox_message VALUES('import','01a2e0db-91df-713b-9e1b-ad918c7ba110',X'01a2e0db91df713b9e1bad918c7ba110','Row',1799068830998);
INSERT INTO inbox_message VALUES('import','01a2e0db-91df-713b-9e1b-ad920d5fa8d9',X'01a2e0db91df713b9e1bad920d5fa8d9','Row',1799068832159);
INSERT INTO inbox_message VALUES('import','01a2e0db-91e1-7449-b6a2-bdd4cd2f07d9',X'01a2e0db91e17449b6a2bdd4cd2f07d9','Row',1799068833407);
INSERT INTO inbox_message VALUES('import','01a2e0db-91e2-7528-b3e5-b13677dbf4d3',X'01a2e0db91e27528b3e5b13677dbf4d3','Row',1799068834536);
INSERT INTO inbox_message VALUES('import','01a2e0db-91e5-7338-a381-1e9f06663ab9',X'01a2e0db91e57338a3811e9f06663ab9','Row',1799068835734);
INSERT INTO inbox_message VALUES('import','01a2e0db-91e5-7338-a381-1ea016cdacd9',X'01a2e0db91e57338a3811ea016cdacd9','Row',1799068836864);
INSERT INTO inbox_message VALUES('import','01a2e0db-91e9-7161-bf8d-c2eaac4a468d',X'01a2e0db91e97161bf8dc2eaac4a468d','Row',1799068837990);
INSERT INTO inbox_message VALUES('import','01a2e0db-91e9-7161-bf8d-c2eb20051d4a',X'01a2e0db91e97161bf8dc2eb20051d4a','Row',1799068839217);
INSERT INTO inbox_message VALUES('import','01a2e0db-91e9-7161-bf8d-c2ecbef8fec9',X'01a2e0db91e97161bf8dc2ecbef8fec9','Row',1799068840398);
INSERT INTO inbox_message VALUES('import','01a2e0db-91e9-7161-bf8d-c2eda1e69f95',X'01a2e0db91e97161bf8dc2eda1e69f95','Row',1799068841550);
INSERT INTO inbox_message VALUES('import','01a2e0db-91ea-772f-bb28-bb2692f459fe',X'01a2e0db91ea772fbb28bb2692f459fe','Row',1799068842688);
INSERT INTO inbox_message VALUES('import','01a2e0db-91ed-750e-826c-6a11f1b22bd7',X'01a2e0db91ed750e826c6a11f1b22bd7','Row',1799068843884);
INSERT INTO inbox_message VALUES('import','01a2e0db-91ed-750e-826c-6a1247845f3d',X'01a2e0db91ed750e826c6a1247845f3d','Row',1799068845033);
INSERT INTO inbox_message VALUES('import','01a2e0db-91ed-750e-826c-6a1356fa6cf0',X'01a2e0db91ed750e826c6a1356fa6cf0','Row',1799068846170);
INSERT INTO inbox_message VALUES('import','01a2e0db-91ee-7656-beba-db9413fcfa56',X'01a2e0db91ee7656bebadb9413fcfa56','Row',1799068847304);
INSERT INTO inbox_message VALUES('index','01a2e0db-91c9-7582-b3d7-29bd635fa9bd',X'01a2e0db91c97582b3d729bd635fa9bd','Row',1799068818355);
INSERT INTO inbox_message VALUES('index','01a2e0db-91cd-7200-8cf2-22de67b6c5bf',X'01a2e0db91cd72008cf222de67b6c5bf','Row',1799068819149);
INSERT INTO inbox_message VALUES('index','01a2e0db-91d1-7617-bd99-98f3462bea9a',X'01a2e0db91d17617bd9998f3462bea9a','Row',1799068820016);
INSERT INTO inbox_message VALUES('index','01a2e0db-91d2-763f-bfc2-cbae4dbf906d',X'01a2e0db91d2763fbfc2cbae4dbf906d','Row',1799068819575);
INSERT INTO inbox_message VALUES('index','01a2e0db-91d9-7214-b3ba-5dc9cb6f3a0c',X'01a2e0db91d97214b3ba5dc9cb6f3a0c','Row',1799068820478);
INSERT INTO inbox_message VALUES('index','01a2e0db-91da-75d4-bd5d-3b3e04ec3c85',X'01a2e0db91da75d4bd5d3b3e04ec3c85','Row',1799068824489);
INSERT INTO inbox_message VALUES('index','01a2e0db-91da-75d4-bd5d-3b3f21ef8a2a',X'01a2e0db91da75d4bd5d3b3f21ef8a2a','Row',1799068824957);
INSERT INTO inbox_message VALUES('index','01a2e0db-91db-77ff-8851-8dfcac4aa9da',X'01a2e0db91db77ff88518dfcac4aa9da','Row',1799068825424);
INSERT INTO inbox_message VALUES('index','01a2e0db-91db-77ff-8851-8dfd73fbd1a4',X'01a2e0db91db77ff88518dfd73fbd1a4','Row',1799068827840);
INSERT INTO inbox_message VALUES('index','01a2e0db-91de-705a-8d2c-6e0a4fb68047',X'01a2e0db91de705a8d2c6e0a4fb68047','Row',1799068829318);
INSERT INTO inbox_message VALUES('index','01a2e0db-91de-705a-8d2c-6e0b2ef55e4d',X'01a2e0db91de705a8d2c6e0b2ef55e4d','Row',1799068830493);
INSERT INTO inbox_message VALUES('index','01a2e0db-91df-713b-9e1b-ad918c7ba110',X'01a2e0db91df713b9e1bad918c7ba110','Row',1799068831718);
INSERT INTO inbox_message VALUES('index','01a2e0db-91df-713b-9e1b-ad920d5fa8d9',X'01a2e0db91df713b9e1bad920d5fa8d9','Row',1799068832922);
INSERT INTO inbox_message VALUES('index','01a2e0db-91e1-7449-b6a2-bdd4cd2f07d9',X'01a2e0db91e17449b6a2bdd4cd2f07d9','Row',1799068834121);
INSERT INTO inbox_message VALUES('index','01a2e0db-91e2-7528-b3e5-b13677dbf4d3',X'01a2e0db91e27528b3e5b13677dbf4d3','Row',1799068835297);
INSERT INTO inbox_message VALUES('index','01a2e0db-91e5-7338-a381-1e9f06663ab9',X'01a2e0db91e57338a3811e9f06663ab9','Row',1799068836445);
INSERT INTO inbox_message VALUES('index','01a2e0db-91e5-7338-a381-1ea016cdacd9',X'01a2e0db91e57338a3811ea016cdacd9','Row',1799068837581);
INSERT INTO inbox_message VALUES('index','01a2e0db-91e9-7161-bf8d-c2eaac4a468d',X'01a2e0db91e97161bf8dc2eaac4a468d','Row',1799068838698);
INSERT INTO inbox_message VALUES('index','01a2e0db-91e9-7161-bf8d-c2eb20051d4a',X'01a2e0db91e97161bf8dc2eb20051d4a','Row',1799068839932);
INSERT INTO inbox_message VALUES('index','01a2e0db-91e9-7161-bf8d-c2ecbef8fec9',X'01a2e0db91e97161bf8dc2ecbef8fec9','Row',1799068841119);
INSERT INTO inbox_message VALUES('index','01a2e0db-91e9-7161-bf8d-c2eda1e69f95',X'01a2e0db91e97161bf8dc2eda1e69f95','Row',1799068842263);
INSERT INTO inbox_message VALUES('index','01a2e0db-91ea-772f-bb28-bb2692f459fe',X'01a2e0db91ea772fbb28bb2692f459fe','Row',1799068843409);
INSERT INTO inbox_message VALUES('index','01a2e0db-91ed-750e-826c-6a11f1b22bd7',X'01a2e0db91ed750e826c6a11f1b22bd7','Row',1799068844614);
INSERT INTO inbox_message VALUES('index','01a2e0db-91ed-750e-826c-6a1247845f3d',X'01a2e0db91ed750e826c6a1247845f3d','Row',1799068845750);
INSERT INTO inbox_message VALUES('index','01a2e0db-91ed-750e-826c-6a1356fa6cf0',X'01a2e0db91ed750e826c6a1356fa6cf0','Row',1799068846890);
INSERT INTO inbox_message VALUES('mail','behind',X'01a2e0db6bdd706997227d48391e05f7','Mail',1799068807220);
INSERT INTO inbox_message VALUES('mail','bounced',X'01a2e0db6bbd76b192e3c3148d6beffc','Mail',1799068806789);
INSERT INTO inbox_message VALUES('mail','silent',X'01a2e0db6bde769e9b092db57ad0bf79','Mail',1799068807244);
INSERT INTO inbox_message VALUES('note','01a2e0db-6e85-708e-a7b7-982dfd17f006',X'01a2e0db6e85708ea7b7982dfd17f006','Noted',1799068806922);
INSERT INTO inbox_message VALUES('note','01a2e0db-6f72-75ac-8d76-a640b13ae80b',X'01a2e0db6f7275ac8d76a640b13ae80b','Noted',1799068807158);
INSERT INTO inbox_message VALUES('note','01a2e0db-7052-72ff-a50b-64ef5d43682b',X'01a2e0db705272ffa50b64ef5d43682b','Noted',1799068807352);
INSERT INTO inbox_message VALUES('note','01a2e0db-92e4-70c0-93b0-0be86c0efd65',X'01a2e0db92e470c093b00be86c0efd65','Noted',1799068821068);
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
INSERT INTO inbox_call VALUES(2,'mail.send','mail','bounced',X'01a2e0db6bbd76b192e3c3148d6beffc','Mail',X'f860256825998e04b2a750bc13d3fa47','not_sent',1,NULL,NULL,NULL,'the request was rejected: no such account',1799068806769);
INSERT INTO inbox_call VALUES(3,'ping','ping','01a2e0db-6b90-7035-8054-c3c88eab5a1c',X'01a2e0db6b9070358054c3c88eab5a1c','Ping',X'373526e3bb2e8944a4de7f1da2484999','unknown',1,1799068806690,NULL,NULL,'the result of the request is unknown: no response',1799068806818);
INSERT INTO inbox_call VALUES(4,'export','export','01a2e0db-6b21-71c5-91f8-3761539a5426',X'01a2e0db6b2171c591f83761539a5426','Export',X'69f222af4f1e8ff685f6cfb71a2aed2f','running',1,1799068806862,1799068869607,NULL,NULL,1799068806862);
INSERT INTO inbox_call VALUES(5,'bank.charge','charge','paid',X'01a2e0db6b64704791ad703df205dfb8','Charge',X'e71a2cc35cc5853591d47582d7d1a2a4','answered',1,1799068806884,NULL,'"old answer ü"',NULL,1799068806969);
INSERT INTO inbox_call VALUES(6,'bank.charge','charge','declined',X'01a2e0db6b797138bb02da3fe387ff3c','Charge',X'b808a2217a578deead84ad45999f348e','not_sent',1,NULL,NULL,NULL,'the request was rejected: no such account',1799068807011);
INSERT INTO inbox_call VALUES(7,'mail.send','mail','behind',X'01a2e0db6bdd706997227d48391e05f7','Mail',X'64ee7f8ce9608845993e5e169ec16d69','answered',1,1799068807085,NULL,'"old answer ü"',NULL,1799068807189);
INSERT INTO inbox_call VALUES(8,'sms.send','sms.send','01a2e0db-8695-75ab-9a44-56448916ca58',X'01a2e0db869575ab9a4456448916ca58','Text',X'c0c6bb3f21798826af0e2bed79641754','not_sent',1,NULL,NULL,NULL,'the request was not sent or not accepted: busy',1799068813294);
INSERT INTO inbox_call VALUES(9,'sms.send','sms.send','01a2e0db-8e35-77e6-86fe-2318ce787e47',X'01a2e0db8e3577e686fe2318ce787e47','Text',X'4b02d6196f4b848db50af395a7d78348','not_sent',0,NULL,NULL,NULL,NULL,1799068815083);
INSERT INTO inbox_call VALUES(10,'sms.send','sms.send','01a2e0db-8e34-7554-ac7e-ab560e9bccc3',X'01a2e0db8e347554ac7eab560e9bccc3','Text',X'6f7cce6254838f71bff6224011883090','not_sent',0,NULL,NULL,NULL,NULL,1799068815113);
INSERT INTO inbox_call VALUES(11,'bank.charge','charge','killed',X'01a2e0dbc25276059519094943f7378b','Charge',X'09e6c2195bca834183ed97468758f96b','running',1,1799068839151,1799068879151,NULL,NULL,1799068839151);
INSERT INTO inbox_call VALUES(12,'bank.charge','charge','answered',X'01a2e0dbc2a5706a85d2d667d37307c0','Charge',X'2be578fa23768ec3b643c366f3713b6a','answered',1,1799068841542,NULL,'"old answer ü"',NULL,1799068844597);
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
INSERT INTO inbox_group VALUES(1,'shop',1799068805887,1);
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
INSERT INTO inbox_consumer VALUES(1,'charge','Charge',1,1,1799068805887,1799068805887,NULL);
INSERT INTO inbox_consumer VALUES(2,'export','Export',1,1,1799068805887,1799068805887,NULL);
INSERT INTO inbox_consumer VALUES(3,'mail','Mail',1,1,1799068805887,1799068805887,NULL);
INSERT INTO inbox_consumer VALUES(4,'note','Noted',1,1,1799068805887,1799068805887,NULL);
INSERT INTO inbox_consumer VALUES(5,'ping','Ping',1,1,1799068805887,1799068805887,NULL);
INSERT INTO inbox_consumer VALUES(6,'import','Row',1,1,1799068805887,1799068805887,NULL);
INSERT INTO inbox_consumer VALUES(7,'index','Row',1,1,1799068805887,1799068805887,NULL);
INSERT INTO inbox_consumer VALUES(8,'sms.send','Text',1,1,1799068805887,1799068805887,NULL);
CREATE TABLE inbox_partition (
    partition INTEGER PRIMARY KEY CHECK (partition >= 0),
    owner     BLOB
);
INSERT INTO inbox_partition VALUES(0,X'01a2e0db6bc27147a7122029cf7fec20');
INSERT INTO inbox_partition VALUES(1,X'01a2e0db6bc27147a7122029cf7fec20');
INSERT INTO inbox_partition VALUES(2,X'01a2e0db6bc27147a7122029cf7fec20');
INSERT INTO inbox_partition VALUES(3,X'01a2e0db6bc27147a7122029cf7fec20');
INSERT INTO inbox_partition VALUES(4,X'01a2e0db6bc27147a7122029cf7fec20');
INSERT INTO inbox_partition VALUES(5,X'01a2e0db6bc27147a7122029cf7fec20');
INSERT INTO inbox_partition VALUES(6,X'01a2e0db6bc27147a7122029cf7fec20');
INSERT INTO inbox_partition VALUES(7,X'01a2e0db6bc27147a7122029cf7fec20');
INSERT INTO inbox_partition VALUES(8,X'01a2e0db6bc27147a7122029cf7fec20');
INSERT INTO inbox_partition VALUES(9,X'01a2e0db6bc27147a7122029cf7fec20');
INSERT INTO inbox_partition VALUES(10,X'01a2e0db6bc27147a7122029cf7fec20');
INSERT INTO inbox_partition VALUES(11,X'01a2e0db6bc27147a7122029cf7fec20');
INSERT INTO inbox_partition VALUES(12,X'01a2e0db6bc27147a7122029cf7fec20');
INSERT INTO inbox_partition VALUES(13,X'01a2e0db6bc27147a7122029cf7fec20');
INSERT INTO inbox_partition VALUES(14,X'01a2e0db6bc27147a7122029cf7fec20');
INSERT INTO inbox_partition VALUES(15,X'01a2e0db6bc27147a7122029cf7fec20');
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
INSERT INTO outbox_parked_lane VALUES('charge','Orderanswered',NULL,'retry',1799068844597,0,NULL,'Charge',1,NULL,NULL,NULL);
INSERT INTO outbox_parked_lane VALUES('charge','Orderdeclined',NULL,'operator',NULL,1,1799068807011,'Charge',1,NULL,4,161233542322910);
INSERT INTO outbox_parked_lane VALUES('charge','Orderkilled',NULL,'retry',1799068879152,0,NULL,'Charge',1,NULL,NULL,NULL);
INSERT INTO outbox_parked_lane VALUES('export','Orderlong',NULL,'retry',1799068869606,0,NULL,'Export',1,NULL,NULL,NULL);
INSERT INTO outbox_parked_lane VALUES('ping','Orderno-pong',NULL,'operator',NULL,1,1799068806819,'Ping',1,NULL,5,80262868691404);
INSERT INTO outbox_parked_lane VALUES('sms.send','Ordertoo-many',NULL,'retry',1799068903295,1,1799068813295,'Text',1,NULL,8,168900450140709);
INSERT INTO outbox_parked_lane VALUES('sms.send','Orderturn-1',NULL,'retry',1799068905491,0,NULL,'Text',1,NULL,NULL,NULL);
INSERT INTO outbox_parked_lane VALUES('sms.send','Orderturn-2',NULL,'retry',1799068904495,0,NULL,'Text',1,NULL,NULL,NULL);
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
INSERT INTO outbox_parked_message VALUES(1,'mail',NULL,NULL,1,'silent',1799068806455,1799068807265,X'01a2e0db6bde769e9b092db57ad0bf79','Mail',1,'Order','silent',1,'01a2e0db-6bde-769e-9b09-2db57ad0bf79',NULL,'shop',1799068806110,110000000,NULL,NULL,NULL,NULL,'{"order":"silent"}');
INSERT INTO outbox_parked_message VALUES(2,'export','Orderlong',NULL,4,'01a2e0db-6b21-71c5-91f8-3761539a5426',1799068806491,NULL,X'01a2e0db6b2171c591f83761539a5426','Export',1,'Order','long',1,'01a2e0db-6b21-71c5-91f8-3761539a5426',NULL,'shop',1799068805948,948000000,NULL,NULL,NULL,NULL,'{"order":"long"}');
INSERT INTO outbox_parked_message VALUES(4,'charge','Orderdeclined',NULL,6,'declined',1799068806512,NULL,X'01a2e0db6b797138bb02da3fe387ff3c','Charge',1,'Order','declined',1,'01a2e0db-6b79-7138-bb02-da3fe387ff3c',NULL,'shop',1799068806012,12000000,NULL,NULL,NULL,NULL,'{"order":"declined"}');
INSERT INTO outbox_parked_message VALUES(5,'ping','Orderno-pong',NULL,3,'01a2e0db-6b90-7035-8054-c3c88eab5a1c',1799068806516,NULL,X'01a2e0db6b9070358054c3c88eab5a1c','Ping',1,'Order','no-pong',1,'01a2e0db-6b90-7035-8054-c3c88eab5a1c',NULL,'shop',1799068806060,60000000,NULL,NULL,NULL,NULL,'{"order":"no-pong"}');
INSERT INTO outbox_parked_message VALUES(6,'mail',NULL,NULL,2,'bounced',1799068806521,1799068806800,X'01a2e0db6bbd76b192e3c3148d6beffc','Mail',1,'Order','bounced',1,'01a2e0db-6bbd-76b1-92e3-c3148d6beffc',NULL,'shop',1799068806108,108000000,NULL,NULL,NULL,NULL,'{"order":"bounced"}');
INSERT INTO outbox_parked_message VALUES(8,'sms.send','Ordertoo-many',NULL,8,'01a2e0db-8695-75ab-9a44-56448916ca58',1799068813079,NULL,X'01a2e0db869575ab9a4456448916ca58','Text',1,'Order','too-many',1,'01a2e0db-8695-75ab-9a44-56448916ca58',NULL,'shop',1799068812953,953000000,NULL,NULL,NULL,NULL,'{"order":"too-many"}');
INSERT INTO outbox_parked_message VALUES(9,'sms.send','Orderturn-2',NULL,9,'01a2e0db-8e35-77e6-86fe-2318ce787e47',1799068814928,NULL,X'01a2e0db8e3577e686fe2318ce787e47','Text',1,'Order','turn-2',1,'01a2e0db-8e35-77e6-86fe-2318ce787e47',NULL,'shop',1799068814901,901000000,NULL,NULL,NULL,NULL,'{"order":"turn-2"}');
INSERT INTO outbox_parked_message VALUES(10,'sms.send','Orderturn-1',NULL,10,'01a2e0db-8e34-7554-ac7e-ab560e9bccc3',1799068814938,NULL,X'01a2e0db8e347554ac7eab560e9bccc3','Text',1,'Order','turn-1',1,'01a2e0db-8e34-7554-ac7e-ab560e9bccc3',NULL,'shop',1799068814901,901000000,NULL,NULL,NULL,NULL,'{"order":"turn-1"}');
INSERT INTO outbox_parked_message VALUES(11,'note',NULL,NULL,NULL,'01a2e0db-92e3-71db-b3b9-8e834a611fb6',1799068821159,1799068822897,X'01a2e0db92e371dbb3b98e834a611fb6','Noted',1,'Order','a',71,'01a2e0db-92e3-71db-b3b9-8e834a611fb6',NULL,'shop',1799068816100,100000000,NULL,NULL,NULL,NULL,'{"text":"spam"}');
INSERT INTO outbox_parked_message VALUES(12,'charge','Orderkilled',NULL,11,'killed',1799068833390,NULL,X'01a2e0dbc25276059519094943f7378b','Charge',1,'Order','killed',1,'01a2e0db-c252-7605-9519-094943f7378b',NULL,'shop',1799068828297,297000000,NULL,NULL,NULL,NULL,'{"order":"killed"}');
INSERT INTO outbox_parked_message VALUES(13,'charge','Orderanswered',NULL,12,'answered',1799068835716,NULL,X'01a2e0dbc2a5706a85d2d667d37307c0','Charge',1,'Order','answered',1,'01a2e0db-c2a5-706a-85d2-d667d37307c0',NULL,'shop',1799068828353,353000000,NULL,NULL,NULL,NULL,'{"order":"answered"}');
CREATE TABLE outbox_parked_attempt (
    id        INTEGER PRIMARY KEY AUTOINCREMENT,
    parked_id INTEGER NOT NULL REFERENCES outbox_parked_message ON DELETE CASCADE,
    attempt   INTEGER NOT NULL,
    failed_at INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    cause     TEXT    NOT NULL
);
INSERT INTO outbox_parked_attempt VALUES(1,1,1,1799068806724,'the result of the request is unknown: no response');
INSERT INTO outbox_parked_attempt VALUES(2,6,1,1799068806779,'the request was rejected: no such account');
INSERT INTO outbox_parked_attempt VALUES(3,5,1,1799068806831,'the result of the request is unknown: no response');
INSERT INTO outbox_parked_attempt VALUES(4,4,1,1799068807025,'the request was rejected: no such account');
INSERT INTO outbox_parked_attempt VALUES(5,1,2,1799068807243,'the result of the request is unknown: no response');
INSERT INTO outbox_parked_attempt VALUES(6,8,1,1799068813308,'the request was not sent or not accepted: busy');
INSERT INTO outbox_parked_attempt VALUES(7,11,1,1799068821168,'unwanted');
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
INSERT INTO outbox_operator_note VALUES(2,X'01a2e0dba9207727b66d19b0b31ae1ee','discard',11,NULL,'note',X'01a2e0db92e371dbb3b98e834a611fb6','Noted','eve','not needed',1799068822894);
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
    anchor_message_id BLOB, ahead TEXT NOT NULL DEFAULT '',
    PRIMARY KEY (consumer_group, consumer, partition)
) WITHOUT ROWID;
INSERT INTO outbox_subscription VALUES('shop','',0,'reading',227,1,1799068805887000,1799068873838,227,X'01a2e0dbc2a5706a85d2d667d37307c0','');
INSERT INTO outbox_subscription VALUES('shop','',1,'reading',34,3,1799068805887000,1799068873838,227,X'01a2e0dbc2a5706a85d2d667d37307c0','{"epoch":3,"anchor":[227,227,"01a2e0db-c2a5-706a-85d2-d667d37307c0"],"front":227,"behind":{"import":34,"index":34}}');
INSERT INTO outbox_subscription VALUES('shop','',2,'reading',227,1,1799068805887000,1799068873838,227,X'01a2e0dbc2a5706a85d2d667d37307c0','');
INSERT INTO outbox_subscription VALUES('shop','',3,'reading',227,1,1799068805887000,1799068873838,227,X'01a2e0dbc2a5706a85d2d667d37307c0','');
INSERT INTO outbox_subscription VALUES('shop','',4,'reading',227,1,1799068805887000,1799068873838,227,X'01a2e0dbc2a5706a85d2d667d37307c0','');
INSERT INTO outbox_subscription VALUES('shop','',5,'reading',227,1,1799068805887000,1799068873838,227,X'01a2e0dbc2a5706a85d2d667d37307c0','');
INSERT INTO outbox_subscription VALUES('shop','',6,'reading',33,3,1799068805887000,1799068873838,227,X'01a2e0dbc2a5706a85d2d667d37307c0','{"epoch":3,"anchor":[227,227,"01a2e0db-c2a5-706a-85d2-d667d37307c0"],"front":227,"behind":{"import":33,"index":33}}');
INSERT INTO outbox_subscription VALUES('shop','',7,'reading',227,1,1799068805887000,1799068873838,227,X'01a2e0dbc2a5706a85d2d667d37307c0','');
INSERT INTO outbox_subscription VALUES('shop','',8,'reading',227,1,1799068805887000,1799068873838,227,X'01a2e0dbc2a5706a85d2d667d37307c0','');
INSERT INTO outbox_subscription VALUES('shop','',9,'reading',227,1,1799068805887000,1799068873838,227,X'01a2e0dbc2a5706a85d2d667d37307c0','');
INSERT INTO outbox_subscription VALUES('shop','',10,'reading',227,1,1799068805887000,1799068873838,227,X'01a2e0dbc2a5706a85d2d667d37307c0','');
INSERT INTO outbox_subscription VALUES('shop','',11,'reading',32,3,1799068805887000,1799068873838,227,X'01a2e0dbc2a5706a85d2d667d37307c0','{"epoch":3,"anchor":[227,227,"01a2e0db-c2a5-706a-85d2-d667d37307c0"],"front":227,"behind":{"import":35,"index":32}}');
INSERT INTO outbox_subscription VALUES('shop','',12,'reading',227,1,1799068805887000,1799068873838,227,X'01a2e0dbc2a5706a85d2d667d37307c0','');
INSERT INTO outbox_subscription VALUES('shop','',13,'reading',227,1,1799068805887000,1799068873838,227,X'01a2e0dbc2a5706a85d2d667d37307c0','');
INSERT INTO outbox_subscription VALUES('shop','',14,'reading',227,1,1799068805887000,1799068873838,227,X'01a2e0dbc2a5706a85d2d667d37307c0','');
INSERT INTO outbox_subscription VALUES('shop','',15,'reading',227,1,1799068805887000,1799068873838,227,X'01a2e0dbc2a5706a85d2d667d37307c0','');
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
INSERT INTO inbox_delay VALUES(29984480,'charge',X'01a2e0db6bc27147a7122029cf7fec20',1799068839178,0,4637);
INSERT INTO inbox_delay VALUES(29984480,'import',X'01a2e0db6bc27147a7122029cf7fec20',1799068843829,25341,25341);
INSERT INTO inbox_delay VALUES(29984480,'index',X'01a2e0db6bc27147a7122029cf7fec20',1799068843829,25342,25342);
CREATE TABLE outbox_retention (
    subject     TEXT    NOT NULL,
    consumer    TEXT    NOT NULL,
    age         INTEGER NOT NULL,
    at_least    INTEGER NOT NULL,
    archives    INTEGER NOT NULL,
    declared_at INTEGER NOT NULL,
    PRIMARY KEY (subject, consumer, age, at_least, archives)
) STRICT, WITHOUT ROWID;
INSERT INTO outbox_retention VALUES('dead_letters','',9223372036854775807,0,0,1799068805911);
INSERT INTO outbox_retention VALUES('inbox','',1576800000000,0,0,1799068805911);
INSERT INTO outbox_retention VALUES('journal','',1576800000000,0,0,1799068805911);
INSERT INTO outbox_retention VALUES('outbox','',1576800000000,0,0,1799068805911);
INSERT INTO outbox_retention VALUES('requests','',1576800000000,0,0,1799068805911);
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
INSERT INTO inbox_rate VALUES('sms.send',1799068903239000);
CREATE TABLE inbox_rate_turn (
    parked_id INTEGER PRIMARY KEY,
    consumer TEXT NOT NULL,
    attempts INTEGER NOT NULL,
    name TEXT NOT NULL,
    spacing INTEGER NOT NULL,
    turn_at INTEGER NOT NULL,
    UNIQUE (name, spacing, turn_at)
) STRICT;
INSERT INTO inbox_rate_turn VALUES(9,'sms.send',0,'sms.send',1000000,1799068904489000);
INSERT INTO inbox_rate_turn VALUES(10,'sms.send',0,'sms.send',1000000,1799068905489000);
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
INSERT INTO inbox_running VALUES(X'01a2e0db6bc27147a7122029cf7fec20','export',X'01a2e0db6b2171c591f83761539a5426','Export','export',1,NULL,1799068806880);
CREATE TABLE inbox_failure (
    parked_id  INTEGER PRIMARY KEY,
    event_type TEXT,
    is_final   INTEGER NOT NULL,
    may_repeat INTEGER NOT NULL
) STRICT;
INSERT INTO inbox_failure VALUES(1,'Noted',1,1);
INSERT INTO inbox_failure VALUES(4,'Noted',0,0);
INSERT INTO inbox_failure VALUES(5,NULL,0,1);
INSERT INTO inbox_failure VALUES(6,'Noted',1,0);
CREATE TABLE IF NOT EXISTS "sheet" (
    "id" TEXT NOT NULL,
    "entries" TEXT NOT NULL,
    "version" INTEGER NOT NULL,
    PRIMARY KEY ("id")
);
INSERT INTO sheet VALUES('import a','["1","2","3","4","5","6","7","8","9"]',10);
INSERT INTO sheet VALUES('index a','["1","2","3","4","5","6","7","8","9"]',10);
INSERT INTO sheet VALUES('import b','["1","2","3","4","5","6","7","8","9"]',10);
INSERT INTO sheet VALUES('index b','["1","2","3","4","5","6","7","8"]',9);
INSERT INTO sheet VALUES('import c','["1","2","3","4","5","6","7","8"]',9);
INSERT INTO sheet VALUES('index c','["1","2","3","4","5","6","7","8"]',9);
INSERT INTO sheet VALUES('effects','["note final failure of bounced","paid: old answer ü","note failure of declined","behind: old answer ü","note final failure of silent","note ahead"]',7);
INSERT INTO sheet VALUES('requests','["silent 6e255aac-41ea-8f93-9124-3822a407353f","bounced f8602568-2599-8e04-b2a7-50bc13d3fa47","no-pong 373526e3-bb2e-8944-a4de-7f1da2484999","long 69f222af-4f1e-8ff6-85f6-cfb71a2aed2f","paid e71a2cc3-5cc5-8535-91d4-7582d7d1a2a4","declined b808a221-7a57-8dee-ad84-ad45999f348e","behind 64ee7f8c-e960-8845-993e-5e169ec16d69","silent 6e255aac-41ea-8f93-9124-3822a407353f","too-many none","killed 09e6c219-5bca-8341-83ed-97468758f96b","answered 2be578fa-2376-8ec3-b643-c366f3713b6a"]',2);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('outbox_operator_note',2);
INSERT INTO sqlite_sequence VALUES('inbox_consumer',8);
INSERT INTO sqlite_sequence VALUES('outbox_message',227);
INSERT INTO sqlite_sequence VALUES('outbox_journal',5);
INSERT INTO sqlite_sequence VALUES('outbox_parked_message',13);
INSERT INTO sqlite_sequence VALUES('inbox_call',12);
INSERT INTO sqlite_sequence VALUES('outbox_parked_attempt',7);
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
COMMIT;
