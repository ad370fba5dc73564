-- A MariaDB database that "v5_program write" filled on main 47008b59. "v5_program read" must pass on a copy of it.
-- Restore into an empty utf8mb4 database: mariadb DATABASE < this file. It is plain SQL from mariadb-dump 10.11, without
-- the client's commands and the definer of the view. MySQL refuses it, because it lacks the collation.
-- It holds: 2 shops of two tenants, with an integer enum and two lists in one table; the stored retention, broker and header
-- of the tenants; 16 external calls or messages for them: done (3), not claimed, claimed, not sent, unknown (to be retried,
-- looked up, and settled), refused with its failure event and a message behind it, answered with a failed handler, settled,
-- given a new key, and waiting for a turn of a rate limit (2); 3 unread events, of which one is a tick and one is tracked;
-- 2 scheduled events (due, and in 50 years). STORED in program.rs has the exact list.
/*!40101 SET @OLD_CHARACTER_SET_CLIENT=@@CHARACTER_SET_CLIENT */;
/*!40101 SET @OLD_CHARACTER_SET_RESULTS=@@CHARACTER_SET_RESULTS */;
/*!40101 SET @OLD_COLLATION_CONNECTION=@@COLLATION_CONNECTION */;
/*!40101 SET NAMES utf8mb4 */;
/*!40103 SET @OLD_TIME_ZONE=@@TIME_ZONE */;
/*!40103 SET TIME_ZONE='+00:00' */;
/*!40014 SET @OLD_UNIQUE_CHECKS=@@UNIQUE_CHECKS, UNIQUE_CHECKS=0 */;
/*!40014 SET @OLD_FOREIGN_KEY_CHECKS=@@FOREIGN_KEY_CHECKS, FOREIGN_KEY_CHECKS=0 */;
/*!40101 SET @OLD_SQL_MODE=@@SQL_MODE, SQL_MODE='NO_AUTO_VALUE_ON_ZERO' */;
/*!40111 SET @OLD_SQL_NOTES=@@SQL_NOTES, SQL_NOTES=0 */;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_attempt` (
  `consumer` varchar(255) NOT NULL,
  `message_id` binary(16) NOT NULL,
  `has_crashed` tinyint(1) NOT NULL DEFAULT 0,
  `runs_alone` bigint(20) NOT NULL DEFAULT 0,
  `started_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  PRIMARY KEY (`consumer`,`message_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_call` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `name` varchar(200) NOT NULL,
  `consumer` varchar(255) NOT NULL,
  `idempotency_key` varchar(368) NOT NULL,
  `message_id` binary(16) NOT NULL,
  `event_type` varchar(200) NOT NULL,
  `call_key` binary(16) NOT NULL,
  `state` varchar(32) NOT NULL DEFAULT 'not_sent',
  `attempts` bigint(20) NOT NULL DEFAULT 0,
  `first_sent_at` datetime(6) DEFAULT NULL,
  `lease_until` datetime(6) DEFAULT NULL,
  `answer` longtext DEFAULT NULL,
  `last_cause` text DEFAULT NULL,
  `changed_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  PRIMARY KEY (`id`),
  UNIQUE KEY `name` (`name`,`event_type`,`idempotency_key`),
  UNIQUE KEY `message_id` (`message_id`,`name`),
  KEY `inbox_call_unsettled` (`state`,`id`),
  KEY `inbox_call_finished` (`changed_at`),
  CONSTRAINT `CONSTRAINT_1` CHECK (`first_sent_at` is null = (`state` = 'not_sent')),
  CONSTRAINT `CONSTRAINT_2` CHECK (`answer` is not null = `state` in ('answered','settled'))
) ENGINE=InnoDB AUTO_INCREMENT=15 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_call` VALUES (1,'bank.pay-out','pay-out','@green/settled',0x01A2D81B54A8729A8A06ACBBA4391D80,'PayOut',0xF9D7D6A6B2FE8032853B1289FED3B711,'settled',1,'2027-01-02 20:33:21.012157',NULL,'\"by the operator\"','the result of the request is unknown: no response','2027-01-02 20:34:04.295351');
INSERT INTO `inbox_call` VALUES (2,'bank.charge','charge','@blue/answered',0x01A2D81B5535778F8A846EE94E74BF15,'Charge',0xC88ED5F7F0638DADB2D6D2CB9C11DBC9,'answered',1,'2027-01-02 20:33:21.010945',NULL,'\"old answer ü\"',NULL,'2027-01-02 20:33:21.237793');
INSERT INTO `inbox_call` VALUES (3,'bank.pay-out','pay-out','@green/operator',0x01A2D81B5456775C93FAC7F4E1A2933F,'PayOut',0x026D0ECDB4288C3DB4C609ECDE126241,'unknown',1,'2027-01-02 20:33:21.025468','2027-01-02 20:33:23.041299',NULL,'the result of the request is unknown: no response','2027-01-02 20:33:21.252299');
INSERT INTO `inbox_call` VALUES (4,'bank.pay-out','pay-out','@green/new-key',0x01A2D81B54D8747883DF6A5D5D1F364E,'PayOut',0x6C380ABE98548F6DB1844CE3BAD78E33,'not_sent',1,NULL,NULL,NULL,'the result of the request is unknown: no response','2027-01-02 20:34:04.399272');
INSERT INTO `inbox_call` VALUES (5,'bank.charge','charge','@green/refused',0x01A2D81B55707781ABE7F191ABA5BE15,'Charge',0xAC17D0FD91CB86A4802349B544736098,'not_sent',1,NULL,NULL,NULL,'the request was rejected: no such account','2027-01-02 20:33:21.492177');
INSERT INTO `inbox_call` VALUES (6,'bank.charge','charge','@blue/done',0x01A2D81B550A758DBEA10B4C58B5F3FD,'Charge',0xE3BC161CB7A98E4AB8630D6A79634EA7,'answered',1,'2027-01-02 20:33:21.799436',NULL,'\"old answer ü\"',NULL,'2027-01-02 20:33:21.993835');
INSERT INTO `inbox_call` VALUES (7,'sms.send','sms.send','@blue/text-1',0x01A2D81B650F753BB25314B8F74754A8,'Text',0x5186193D0F59819FB831CF7B8B4AF94E,'answered',1,'2027-01-02 20:33:24.079149',NULL,'null',NULL,'2027-01-02 20:33:24.202716');
INSERT INTO `inbox_call` VALUES (8,'sms.send','sms.send','@blue/text-2',0x01A2D81B687E7429ACD6B868235C2F6A,'Text',0xD270CE52CFA98E51926E1893D96A5705,'answered',1,'2027-01-02 20:33:54.317059',NULL,'null',NULL,'2027-01-02 20:33:54.540938');
INSERT INTO `inbox_call` VALUES (9,'sms.send','sms.send','@blue/turn-1',0x01A2D81BDEF57309B318E636D3F001AD,'Text',0x100E7322DFB485D3B40A04A9DDA9E5B0,'not_sent',0,NULL,NULL,NULL,NULL,'2027-01-02 20:33:55.814568');
INSERT INTO `inbox_call` VALUES (10,'sms.send','sms.send','@blue/turn-2',0x01A2D81BE230716381A4B57898306366,'Text',0x9FC48104A938840BACC6E76373FE42C8,'not_sent',0,NULL,NULL,NULL,NULL,'2027-01-02 20:33:56.865191');
INSERT INTO `inbox_call` VALUES (11,'bank.debit','debit','@blue/asked',0x01A2D81BE51C72AF8231980239B609E8,'Debit',0x741236C82337892690A35B9A2C1B8D35,'unknown',1,'2027-01-02 20:33:57.736194','2027-01-02 20:33:59.755885',NULL,'the result of the request is unknown: no response','2027-01-02 20:33:57.993885');
INSERT INTO `inbox_call` VALUES (12,'bank.charge','charge','@blue/not-sent',0x01A2D81BE59A700A976BD77F6E46CA49,'Charge',0xAF14FB0D1DE1879C8F97C6F0177FD227,'not_sent',1,NULL,NULL,NULL,'the request was not sent or not accepted: busy','2027-01-02 20:33:57.993617');
INSERT INTO `inbox_call` VALUES (13,'bank.charge','charge','@blue/unknown',0x01A2D81BEC9B7527AD166C04AB8FBCD8,'Charge',0x573991F190D982A497E23938B940CD99,'unknown',1,'2027-01-02 20:33:59.230622',NULL,NULL,'the result of the request is unknown: no response','2027-01-02 20:33:59.324127');
INSERT INTO `inbox_call` VALUES (14,'bank.charge','charge','@blue/claimed',0x01A2D81BF17A755CAF45DC38DF2D95AE,'Charge',0xB2795C18043A842C9E7B0468DE785676,'running',1,'2027-01-02 20:34:00.390623','2027-01-02 20:34:40.390623',NULL,NULL,'2027-01-02 20:34:00.390623');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_consumer` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `consumer` varchar(500) NOT NULL,
  `event_type` text NOT NULL,
  `oldest_version` bigint(20) NOT NULL,
  `newest_version` bigint(20) NOT NULL,
  `registered_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `seen_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `ended_at` datetime(6) DEFAULT NULL,
  `event_hash` binary(32) GENERATED ALWAYS AS (unhex(sha2(`event_type`,256))) STORED,
  PRIMARY KEY (`id`),
  UNIQUE KEY `consumer` (`consumer`,`event_hash`,`oldest_version`,`newest_version`)
) ENGINE=InnoDB AUTO_INCREMENT=8 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_consumer` VALUES (1,'charge','Charge',1,1,'2027-01-02 20:33:19.188649','2027-01-02 20:33:19.188649',NULL,0xFF9F88CE353A222860A9F826971A2B2EE3DA6B06C696D67537285890506D4BDA);
INSERT INTO `inbox_consumer` VALUES (2,'debit','Debit',1,1,'2027-01-02 20:33:19.188649','2027-01-02 20:33:19.188649',NULL,0xAE224ACB87E2E940B74478398EA002778F8D29538DECC84156DEB173A349F1E2);
INSERT INTO `inbox_consumer` VALUES (3,'leap','LeapDay',1,1,'2027-01-02 20:33:19.188649','2027-01-02 20:33:19.188649',NULL,0x00D412482B929C1E917567D145CAEE05282FD2D7C68BA32202D812373503087D);
INSERT INTO `inbox_consumer` VALUES (4,'note','Noted',1,1,'2027-01-02 20:33:19.188649','2027-01-02 20:33:19.188649',NULL,0xDC4E4B4852490C155221A9EA1E1C2BE172520F44DA64252F33FB554D55E1165C);
INSERT INTO `inbox_consumer` VALUES (5,'pay-out','PayOut',1,1,'2027-01-02 20:33:19.188649','2027-01-02 20:33:19.188649',NULL,0xFB2A7EFCC88B21E0F0DEB30CB46F2441A099FDD59815A410A320F3A08B71EB99);
INSERT INTO `inbox_consumer` VALUES (6,'sms.send','Text',1,1,'2027-01-02 20:33:19.188649','2027-01-02 20:33:19.188649',NULL,0x71988C4D8E0803BA4519F0B2864C1331C14A1890BF8694E251379177BFEDB5C3);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_delay` (
  `minute` bigint(20) NOT NULL,
  `consumer` varchar(255) NOT NULL,
  `instance` binary(16) NOT NULL,
  `sampled_at` datetime(6) NOT NULL,
  `at_broker` bigint(20) NOT NULL,
  `longest` bigint(20) NOT NULL,
  PRIMARY KEY (`minute`,`consumer`,`instance`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_group` (
  `only_row` tinyint(1) NOT NULL DEFAULT 1,
  `consumer_group` text NOT NULL,
  `registered_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `consumer_list` bigint(20) NOT NULL DEFAULT 1,
  PRIMARY KEY (`only_row`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_group` VALUES (1,'shop','2027-01-02 20:33:19.187494',1);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_message` (
  `consumer` varchar(255) NOT NULL,
  `idempotency_key` varchar(500) NOT NULL,
  `message_id` binary(16) NOT NULL,
  `event_type` text NOT NULL,
  `processed_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `token` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`consumer`,`idempotency_key`),
  KEY `inbox_message_processed_at` (`processed_at`),
  KEY `inbox_message_id` (`message_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_message` VALUES ('charge','@blue/done',0x01A2D81B550A758DBEA10B4C58B5F3FD,'Charge','2027-01-02 20:33:22.137558',-6777776757460251018);
INSERT INTO `inbox_message` VALUES ('note','01a2d81b-5cb1-7367-a7f4-18d2421f9548',0x01A2D81B5CB17367A7F418D2421F9548,'Noted','2027-01-02 20:33:21.642348',4670859428072531402);
INSERT INTO `inbox_message` VALUES ('sms.send','@blue/text-1',0x01A2D81B650F753BB25314B8F74754A8,'Text','2027-01-02 20:33:24.283271',-4015366000209162672);
INSERT INTO `inbox_message` VALUES ('sms.send','@blue/text-2',0x01A2D81B687E7429ACD6B868235C2F6A,'Text','2027-01-02 20:33:54.790737',-5400675747786841825);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_message_archive` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `consumer` varchar(255) NOT NULL,
  `idempotency_key` varchar(500) NOT NULL,
  `message_id` binary(16) NOT NULL,
  `event_type` text NOT NULL,
  `processed_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `archived_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_partition` (
  `partition` int(11) NOT NULL,
  `owner` binary(16) DEFAULT NULL,
  PRIMARY KEY (`partition`),
  KEY `owner` (`owner`),
  CONSTRAINT `inbox_partition_ibfk_1` FOREIGN KEY (`owner`) REFERENCES `outbox_lease` (`owner`) ON DELETE SET NULL
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_partition` VALUES (0,NULL);
INSERT INTO `inbox_partition` VALUES (1,NULL);
INSERT INTO `inbox_partition` VALUES (2,NULL);
INSERT INTO `inbox_partition` VALUES (3,NULL);
INSERT INTO `inbox_partition` VALUES (4,NULL);
INSERT INTO `inbox_partition` VALUES (5,NULL);
INSERT INTO `inbox_partition` VALUES (6,NULL);
INSERT INTO `inbox_partition` VALUES (7,NULL);
INSERT INTO `inbox_partition` VALUES (8,NULL);
INSERT INTO `inbox_partition` VALUES (9,NULL);
INSERT INTO `inbox_partition` VALUES (10,NULL);
INSERT INTO `inbox_partition` VALUES (11,NULL);
INSERT INTO `inbox_partition` VALUES (12,NULL);
INSERT INTO `inbox_partition` VALUES (13,NULL);
INSERT INTO `inbox_partition` VALUES (14,NULL);
INSERT INTO `inbox_partition` VALUES (15,NULL);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_rate` (
  `name` varchar(200) NOT NULL,
  `token_at` bigint(20) NOT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_rate` VALUES ('sms.send',1798922033890711);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_rate_turn` (
  `parked_id` bigint(20) NOT NULL,
  `consumer` varchar(255) NOT NULL,
  `attempts` bigint(20) NOT NULL,
  `name` varchar(200) NOT NULL,
  `spacing` bigint(20) NOT NULL,
  `turn_at` bigint(20) NOT NULL,
  PRIMARY KEY (`parked_id`),
  KEY `name` (`name`,`spacing`,`turn_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_rate_turn` VALUES (9,'sms.send',0,'sms.send',30000000,1798922033853328);
INSERT INTO `inbox_rate_turn` VALUES (10,'sms.send',0,'sms.send',30000000,1798922064140711);
INSERT INTO `inbox_rate_turn` VALUES (11,'sms.send',0,'sms.send',30000000,1798922094140711);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_retention` (
  `only_row` tinyint(1) NOT NULL DEFAULT 1,
  `removed_until` datetime(6) NOT NULL,
  PRIMARY KEY (`only_row`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_saga` (
  `key` varchar(500) NOT NULL,
  `saga` varchar(255) NOT NULL,
  `id` longtext NOT NULL,
  `status` varchar(32) NOT NULL DEFAULT 'not_started',
  `state` longtext NOT NULL DEFAULT 'null',
  `state_version` bigint(20) NOT NULL DEFAULT 0,
  `progress` longtext NOT NULL DEFAULT '{}',
  `timeouts` longtext NOT NULL DEFAULT '',
  `due_at` datetime(6) DEFAULT NULL,
  `started_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `ended_at` datetime(6) DEFAULT NULL,
  `overdue_at` datetime(6) DEFAULT NULL,
  `version` bigint(20) NOT NULL DEFAULT 0,
  `idle_since` datetime(6) GENERATED ALWAYS AS (case when `status` <> 'running' then coalesce(`ended_at`,`started_at`) end) STORED,
  PRIMARY KEY (`key`),
  KEY `inbox_saga_due` (`saga`,`due_at`),
  KEY `inbox_saga_running` (`status`,`saga`,`overdue_at`),
  KEY `inbox_saga_status` (`status`,`key`),
  KEY `inbox_saga_ended` (`idle_since`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_sequence` (
  `consumer` varchar(255) NOT NULL,
  `stream` varchar(500) NOT NULL,
  `number` bigint(20) DEFAULT NULL,
  `aggregate` text DEFAULT NULL,
  `occurred_at` datetime(6) DEFAULT NULL,
  `highest_early` bigint(20) DEFAULT NULL,
  `changed_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  PRIMARY KEY (`consumer`,`stream`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_source` (
  `service` varchar(700) NOT NULL,
  `last_id` bigint(20) NOT NULL,
  PRIMARY KEY (`service`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `line` (
  `shop_id` varchar(191) NOT NULL,
  `kind` varchar(255) NOT NULL,
  `place` bigint(20) NOT NULL,
  `what` longtext NOT NULL,
  `row_id` bigint(20) NOT NULL AUTO_INCREMENT,
  PRIMARY KEY (`row_id`),
  KEY `line_shop_id_kind_index` (`shop_id`,`kind`)
) ENGINE=InnoDB AUTO_INCREMENT=15 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `line` VALUES ('green','effect',0,'note failure of refused',1);
INSERT INTO `line` VALUES ('blue','effect',0,'done: old answer ü',2);
INSERT INTO `line` VALUES ('blue','request',0,'settled f9d7d6a6-b2fe-8032-853b-1289fed3b711',3);
INSERT INTO `line` VALUES ('blue','request',1,'new-key b5f03500-3173-8088-b08b-568ee2820d33',4);
INSERT INTO `line` VALUES ('blue','request',2,'answered c88ed5f7-f063-8dad-b2d6-d2cb9c11dbc9',5);
INSERT INTO `line` VALUES ('blue','request',3,'operator 026d0ecd-b428-8c3d-b4c6-09ecde126241',6);
INSERT INTO `line` VALUES ('blue','request',4,'refused ac17d0fd-91cb-86a4-8023-49b544736098',7);
INSERT INTO `line` VALUES ('blue','request',5,'done e3bc161c-b7a9-8e4a-b863-0d6a79634ea7',8);
INSERT INTO `line` VALUES ('blue','request',6,'text-1 5186193d-0f59-819f-b831-cf7b8b4af94e',9);
INSERT INTO `line` VALUES ('blue','request',7,'text-2 d270ce52-cfa9-8e51-926e-1893d96a5705',10);
INSERT INTO `line` VALUES ('blue','request',8,'asked 741236c8-2337-8926-90a3-5b9a2c1b8d35',11);
INSERT INTO `line` VALUES ('blue','request',9,'not-sent af14fb0d-1de1-879c-8f97-c6f0177fd227',12);
INSERT INTO `line` VALUES ('blue','request',10,'unknown 573991f1-90d9-82a4-97e2-3938b940cd99',13);
INSERT INTO `line` VALUES ('blue','request',11,'claimed b2795c18-043a-842c-9e7b-0468de785676',14);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_broker` (
  `only_row` tinyint(1) NOT NULL,
  `kind` varchar(32) NOT NULL,
  PRIMARY KEY (`only_row`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_broker` VALUES (1,'database');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_counter` (
  `name` varchar(255) NOT NULL,
  `last_id` bigint(20) unsigned NOT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_discarded_archive` (
  `id` bigint(20) NOT NULL,
  `consumer` varchar(255) NOT NULL,
  `log_id` bigint(20) DEFAULT NULL,
  `idempotency_key` varchar(500) DEFAULT NULL,
  `causes` longtext NOT NULL,
  `parked_at` datetime(6) NOT NULL,
  `discarded_at` datetime(6) NOT NULL,
  `occurred_nanos` int(11) DEFAULT NULL,
  `message_id` binary(16) NOT NULL,
  `event_type` longtext NOT NULL,
  `schema_version` bigint(20) NOT NULL,
  `aggregate_type` longtext DEFAULT NULL,
  `aggregate_id` longtext DEFAULT NULL,
  `sequence` bigint(20) DEFAULT NULL,
  `correlation_id` longtext DEFAULT NULL,
  `causation_id` longtext DEFAULT NULL,
  `producer` longtext DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `traceparent` longtext DEFAULT NULL,
  `tracestate` longtext DEFAULT NULL,
  `headers` longtext DEFAULT NULL,
  `business_key` varchar(500) DEFAULT NULL,
  `payload` longtext NOT NULL,
  `archived_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_incident` (
  `kind` varchar(700) NOT NULL,
  `detected_at` datetime(6) DEFAULT NULL,
  `detail` longtext NOT NULL DEFAULT '',
  `position` bigint(20) NOT NULL DEFAULT 0,
  `last_seen` longtext NOT NULL DEFAULT '',
  PRIMARY KEY (`kind`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_incident` VALUES ('address',NULL,'',0,'(\"127.0.0.1\", None, 33002)/shop');
INSERT INTO `outbox_incident` VALUES ('lost_commits',NULL,'',0,'1/1798921996 ');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_journal` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `instance` binary(16) NOT NULL,
  `from_position` bigint(20) NOT NULL,
  `to_position` bigint(20) NOT NULL,
  `messages` bigint(20) NOT NULL,
  `published_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  PRIMARY KEY (`id`)
) ENGINE=InnoDB AUTO_INCREMENT=7 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_journal` VALUES (1,0x01A2D81B54547322916D7CFFA443259C,1,7,7,'2027-01-02 20:33:20.007554');
INSERT INTO `outbox_journal` VALUES (2,0x01A2D81B54547322916D7CFFA443259C,8,10,3,'2027-01-02 20:33:25.749780');
INSERT INTO `outbox_journal` VALUES (3,0x01A2D81B54547322916D7CFFA443259C,11,11,1,'2027-01-02 20:33:55.652489');
INSERT INTO `outbox_journal` VALUES (4,0x01A2D81B54547322916D7CFFA443259C,12,12,1,'2027-01-02 20:33:55.975745');
INSERT INTO `outbox_journal` VALUES (5,0x01A2D81B54547322916D7CFFA443259C,13,16,4,'2027-01-02 20:34:01.177901');
INSERT INTO `outbox_journal` VALUES (6,0x01A2D81B54547322916D7CFFA443259C,17,17,1,'2027-01-02 20:34:01.947242');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_journal_archive` (
  `id` bigint(20) NOT NULL,
  `instance` binary(16) NOT NULL,
  `from_position` bigint(20) NOT NULL,
  `to_position` bigint(20) NOT NULL,
  `messages` bigint(20) NOT NULL,
  `published_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `archived_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_lease` (
  `owner` binary(16) NOT NULL,
  `role` varchar(32) NOT NULL,
  `started_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `ends_at` datetime(6) NOT NULL,
  `published_at` datetime(6) DEFAULT NULL,
  `max_shards` smallint(6) DEFAULT NULL,
  `consumer_list` bigint(20) DEFAULT NULL,
  `handlers` longtext DEFAULT NULL,
  `process` longtext NOT NULL DEFAULT '',
  `health` longtext NOT NULL DEFAULT '',
  PRIMARY KEY (`owner`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_message` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `writer_slot` smallint(6) NOT NULL,
  `shard` smallint(6) DEFAULT NULL,
  `message_id` binary(16) NOT NULL DEFAULT unhex(replace(uuid(),'-','')),
  `event_type` varchar(255) NOT NULL,
  `schema_version` int(11) NOT NULL DEFAULT 1,
  `aggregate_type` longtext DEFAULT NULL,
  `aggregate_id` longtext DEFAULT NULL,
  `sequence` bigint(20) DEFAULT NULL,
  `correlation_id` longtext DEFAULT NULL,
  `causation_id` longtext DEFAULT NULL,
  `producer` longtext DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `traceparent` longtext DEFAULT NULL,
  `tracestate` longtext DEFAULT NULL,
  `headers` longtext DEFAULT NULL,
  `business_key` varchar(500) DEFAULT NULL,
  `payload` longtext NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `outbox_message_business_key` (`business_key`,`event_type`),
  KEY `outbox_message_correlation` (`correlation_id`(100)),
  KEY `outbox_message_occurred` (`occurred_at`),
  CONSTRAINT `CONSTRAINT_1` CHECK (`shard` between 0 and 63 and `schema_version` > 0),
  CONSTRAINT `CONSTRAINT_2` CHECK (`headers` is null or json_valid(`headers`)),
  CONSTRAINT `CONSTRAINT_3` CHECK (`aggregate_type` is null = (`aggregate_id` is null))
) ENGINE=InnoDB AUTO_INCREMENT=21 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_message` VALUES (1,155,55,0x01A2D81B5456775C93FAC7F4E1A2933F,'PayOut',1,'Order','operator',1,'01a2d81b-5456-775c-93fa-c7f4e1a2933f',NULL,'shop','2027-01-02 20:33:19.500885',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"operator\"}');
INSERT INTO `outbox_message` VALUES (2,155,34,0x01A2D81B54A8729A8A06ACBBA4391D80,'PayOut',1,'Order','settled',1,'01a2d81b-54a8-729a-8a06-acbba4391d80',NULL,'shop','2027-01-02 20:33:19.535165',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"settled\"}');
INSERT INTO `outbox_message` VALUES (3,156,11,0x01A2D81B54D8747883DF6A5D5D1F364E,'PayOut',1,'Order','new-key',1,'01a2d81b-54d8-7478-83df-6a5d5d1f364e',NULL,'shop','2027-01-02 20:33:19.608798',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"new-key\"}');
INSERT INTO `outbox_message` VALUES (4,156,29,0x01A2D81B550A758DBEA10B4C58B5F3FD,'Charge',1,'Order','done',1,'01a2d81b-550a-758d-bea1-0b4c58b5f3fd',NULL,'shop','2027-01-02 20:33:19.645496',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"done\"}');
INSERT INTO `outbox_message` VALUES (5,156,19,0x01A2D81B5535778F8A846EE94E74BF15,'Charge',1,'Order','answered',1,'01a2d81b-5535-778f-8a84-6ee94e74bf15',NULL,'shop','2027-01-02 20:33:19.687424',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"answered\"}');
INSERT INTO `outbox_message` VALUES (6,157,53,0x01A2D81B55707781ABE7F191ABA5BE15,'Charge',1,'Order','refused',1,'01a2d81b-5570-7781-abe7-f191aba5be15',NULL,'shop','2027-01-02 20:33:19.735181',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"refused\"}');
INSERT INTO `outbox_message` VALUES (7,157,53,0x01A2D81B559573E9A5E99950DEF7647C,'Charge',1,'Order','refused',2,'01a2d81b-5595-73e9-a5e9-9950def7647c',NULL,'shop','2027-01-02 20:33:19.795066',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"behind\"}');
INSERT INTO `outbox_message` VALUES (8,176,38,0x01A2D81B5CB17367A7F418D2421F9548,'Noted',1,NULL,NULL,NULL,'01a2d81b-5570-7781-abe7-f191aba5be15','01a2d81b-5570-7781-abe7-f191aba5be15','shop','2027-01-02 20:33:21.601714',NULL,NULL,'{\"eventchain\":\"[[\\\"Charge -> charge (failed)\\\",1]]\",\"tenant\":\"green\"}','@green/failure%20of%20refused','{\"text\":\"failure of refused\"}');
INSERT INTO `outbox_message` VALUES (9,197,43,0x01A2D81B650F753BB25314B8F74754A8,'Text',1,'Order','text-1',1,'01a2d81b-650f-753b-b253-14b8f74754a8',NULL,'shop','2027-01-02 20:33:23.759060',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"text-1\"}');
INSERT INTO `outbox_message` VALUES (10,206,2,0x01A2D81B687E7429ACD6B868235C2F6A,'Text',1,'Order','text-2',1,'01a2d81b-687e-7429-acd6-b868235c2f6a',NULL,'shop','2027-01-02 20:33:24.635825',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"text-2\"}');
INSERT INTO `outbox_message` VALUES (11,253,28,0x01A2D81BDEF57309B318E636D3F001AD,'Text',1,'Order','turn-1',1,'01a2d81b-def5-7309-b318-e636d3f001ad',NULL,'shop','2027-01-02 20:33:54.943571',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"turn-1\"}');
INSERT INTO `outbox_message` VALUES (12,5,53,0x01A2D81BE230716381A4B57898306366,'Text',1,'Order','turn-2',1,'01a2d81b-e230-7163-81a4-b57898306366',NULL,'shop','2027-01-02 20:33:55.789024',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"turn-2\"}');
INSERT INTO `outbox_message` VALUES (13,13,14,0x01A2D81BE51C72AF8231980239B609E8,'Debit',1,'Order','asked',1,'01a2d81b-e51c-72af-8231-980239b609e8',NULL,'shop','2027-01-02 20:33:56.580111',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"asked\"}');
INSERT INTO `outbox_message` VALUES (14,14,38,0x01A2D81BE59A700A976BD77F6E46CA49,'Charge',1,'Order','not-sent',1,'01a2d81b-e59a-700a-976b-d77f6e46ca49',NULL,'shop','2027-01-02 20:33:56.663950',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"not-sent\"}');
INSERT INTO `outbox_message` VALUES (15,32,7,0x01A2D81BEC9B7527AD166C04AB8FBCD8,'Charge',1,'Order','unknown',1,'01a2d81b-ec9b-7527-ad16-6c04ab8fbcd8',NULL,'shop','2027-01-02 20:33:58.428329',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"unknown\"}');
INSERT INTO `outbox_message` VALUES (16,44,8,0x01A2D81BF17A755CAF45DC38DF2D95AE,'Charge',1,'Order','claimed',1,'01a2d81b-f17a-755c-af45-dc38df2d95ae',NULL,'shop','2027-01-02 20:33:59.690896',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"claimed\"}');
INSERT INTO `outbox_message` VALUES (17,57,1,0x01A2D81BF67C71ED9BD428B040835463,'Charge',1,'Order','waiting',1,'01a2d81b-f67c-71ed-9bd4-28b040835463',NULL,'shop','2027-01-02 20:34:00.965300',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"waiting\"}');
INSERT INTO `outbox_message` VALUES (18,92,63,0x01A2D81C02607C8FAC8F66C3E78236D2,'LeapDay',1,'outbox.schedule','leap-day',1798922044,'01a2d81c-0260-7c8f-ac8f-66c3e78236d2',NULL,'shop','2027-01-02 20:34:04.000000',NULL,NULL,'{\"outboxschedule\": \"Asia/Kolkata 30 2 29 2 *\"}',NULL,'{}');
INSERT INTO `outbox_message` VALUES (19,93,20,0x01A2D81C0467746EBC31AEEE57EEE82F,'Noted',1,NULL,NULL,NULL,'01a2d81c-0467-746e-bc31-aeee57eee82f',NULL,'shop','2027-01-02 20:34:04.541806',NULL,NULL,'{\"tenant\":\"green\"}','@green/unread','{\"text\":\"unread\"}');
INSERT INTO `outbox_message` VALUES (20,94,33,0x01A2D81C04F47411AAD5C8F732E40588,'Noted',1,NULL,NULL,NULL,'01a2d81c-04f4-7411-aad5-c8f732e40588',NULL,'shop','2027-01-02 20:34:04.688124',NULL,NULL,'{\"tenant\":\"blue\"}','@blue/tracked','{\"text\":\"tracked\"}');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_message_archive` (
  `id` bigint(20) NOT NULL,
  `shard` smallint(6) DEFAULT NULL,
  `message_id` binary(16) NOT NULL,
  `event_type` longtext NOT NULL,
  `schema_version` bigint(20) NOT NULL,
  `aggregate_type` longtext DEFAULT NULL,
  `aggregate_id` longtext DEFAULT NULL,
  `sequence` bigint(20) DEFAULT NULL,
  `correlation_id` longtext DEFAULT NULL,
  `causation_id` longtext DEFAULT NULL,
  `producer` longtext DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `traceparent` longtext DEFAULT NULL,
  `tracestate` longtext DEFAULT NULL,
  `headers` longtext DEFAULT NULL,
  `business_key` varchar(500) DEFAULT NULL,
  `payload` longtext NOT NULL,
  `archived_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_migration` (
  `version` bigint(20) NOT NULL,
  `name` varchar(255) NOT NULL,
  `compatible_from` bigint(20) DEFAULT NULL,
  `applied_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  PRIMARY KEY (`version`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_migration` VALUES (12,'outbox',1,'2027-01-02 20:33:18.039199');
INSERT INTO `outbox_migration` VALUES (13,'requests',1,'2027-01-02 20:33:18.130767');
INSERT INTO `outbox_migration` VALUES (14,'sequences',1,'2027-01-02 20:33:18.167227');
INSERT INTO `outbox_migration` VALUES (15,'subscriptions',1,'2027-01-02 20:33:18.231232');
INSERT INTO `outbox_migration` VALUES (16,'recurring',1,'2027-01-02 20:33:18.291254');
INSERT INTO `outbox_migration` VALUES (17,'delays',1,'2027-01-02 20:33:18.326872');
INSERT INTO `outbox_migration` VALUES (18,'settings',1,'2027-01-02 20:33:18.425577');
INSERT INTO `outbox_migration` VALUES (19,'tenancy',1,'2027-01-02 20:33:18.452206');
INSERT INTO `outbox_migration` VALUES (21,'rates',1,'2027-01-02 20:33:18.519111');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_operator_note` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `run` binary(16) NOT NULL,
  `action` varchar(32) NOT NULL,
  `parked_id` bigint(20) DEFAULT NULL,
  `saga_id` longtext DEFAULT NULL,
  `consumer` text NOT NULL,
  `message_id` binary(16) NOT NULL,
  `event_type` longtext NOT NULL,
  `operator` text NOT NULL,
  `reason` text NOT NULL,
  `noted_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  PRIMARY KEY (`id`),
  KEY `outbox_operator_note_message` (`message_id`),
  KEY `outbox_operator_note_run` (`run`,`id`)
) ENGINE=InnoDB AUTO_INCREMENT=4 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_operator_note` VALUES (1,0x01A2D81C038B706C901BAEB9CAC76DBC,'happened',NULL,NULL,'pay-out',0x01A2D81B54A8729A8A06ACBBA4391D80,'PayOut','eve','the bank\'s statement','2027-01-02 20:34:04.315227');
INSERT INTO `outbox_operator_note` VALUES (2,0x01A2D81C03F3774497A369C17175581A,'did_not_happen',NULL,NULL,'pay-out',0x01A2D81B54D8747883DF6A5D5D1F364E,'PayOut','eve','the bank\'s statement','2027-01-02 20:34:04.405263');
INSERT INTO `outbox_operator_note` VALUES (3,0x01A2D81C0445765BB5FD8370A1B0C6AC,'raise_schedule',NULL,NULL,'leap-day',0x00000000000000000000000000000000,'','eve','a trial','2027-01-02 20:34:04.492490');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_operator_note_archive` (
  `id` bigint(20) NOT NULL,
  `run` binary(16) NOT NULL,
  `action` varchar(32) NOT NULL,
  `parked_id` bigint(20) DEFAULT NULL,
  `saga_id` longtext DEFAULT NULL,
  `consumer` text NOT NULL,
  `message_id` binary(16) NOT NULL,
  `event_type` longtext NOT NULL,
  `operator` text NOT NULL,
  `reason` text NOT NULL,
  `noted_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `archived_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
SET @saved_cs_client     = @@character_set_client;
SET character_set_client = utf8mb4;
/*!50001 CREATE VIEW `outbox_parked` AS SELECT
 NULL AS `id`,
 NULL AS `consumer`,
 NULL AS `lane`,
 NULL AS `state`,
 NULL AS `waits_for`,
 NULL AS `waits_behind`,
 NULL AS `attempts`,
 NULL AS `failing_since`,
 NULL AS `next_attempt_at`,
 NULL AS `last_cause`,
 NULL AS `cause_id`,
 NULL AS `parked_at`,
 NULL AS `discarded_at`,
 NULL AS `log_id`,
 NULL AS `idempotency_key`,
 NULL AS `message_id`,
 NULL AS `event_type`,
 NULL AS `schema_version`,
 NULL AS `aggregate_type`,
 NULL AS `aggregate_id`,
 NULL AS `sequence`,
 NULL AS `correlation_id`,
 NULL AS `causation_id`,
 NULL AS `producer`,
 NULL AS `occurred_at`,
 NULL AS `occurred_nanos`,
 NULL AS `traceparent`,
 NULL AS `tracestate`,
 NULL AS `headers`,
 NULL AS `business_key`,
 NULL AS `payload` */;
SET character_set_client = @saved_cs_client;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_parked_attempt` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `parked_id` bigint(20) NOT NULL,
  `attempt` bigint(20) NOT NULL,
  `failed_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `cause` text NOT NULL,
  PRIMARY KEY (`id`),
  KEY `outbox_parked_attempt_of` (`parked_id`,`id`)
) ENGINE=InnoDB AUTO_INCREMENT=12 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_parked_attempt` VALUES (1,4,1,'2027-01-02 20:33:21.225937','the result of the request is unknown: no response');
INSERT INTO `outbox_parked_attempt` VALUES (2,5,1,'2027-01-02 20:33:21.252767','the result of the request is unknown: no response');
INSERT INTO `outbox_parked_attempt` VALUES (3,3,1,'2027-01-02 20:33:21.331135','the result of the request is unknown: no response');
INSERT INTO `outbox_parked_attempt` VALUES (4,2,1,'2027-01-02 20:33:21.489363','a bug');
INSERT INTO `outbox_parked_attempt` VALUES (5,1,1,'2027-01-02 20:33:21.560233','the request was rejected: no such account');
INSERT INTO `outbox_parked_attempt` VALUES (6,5,2,'2027-01-02 20:33:23.453303','the result of external call 4 (bank.pay-out) is unknown; search for the key b5f03500-3173-8088-b08b-568ee2820d33 at the provider, and settle the call');
INSERT INTO `outbox_parked_attempt` VALUES (7,3,2,'2027-01-02 20:33:23.498429','the result of external call 3 (bank.pay-out) is unknown; search for the key 026d0ecd-b428-8c3d-b4c6-09ecde126241 at the provider, and settle the call');
INSERT INTO `outbox_parked_attempt` VALUES (8,4,2,'2027-01-02 20:33:23.513930','the result of external call 1 (bank.pay-out) is unknown; search for the key f9d7d6a6-b2fe-8032-853b-1289fed3b711 at the provider, and settle the call');
INSERT INTO `outbox_parked_attempt` VALUES (9,13,1,'2027-01-02 20:33:58.065944','the request was not sent or not accepted: busy');
INSERT INTO `outbox_parked_attempt` VALUES (10,12,1,'2027-01-02 20:33:58.117129','the result of the request is unknown: no response');
INSERT INTO `outbox_parked_attempt` VALUES (11,14,1,'2027-01-02 20:33:59.387224','the result of the request is unknown: no response');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_parked_lane` (
  `consumer` varchar(255) NOT NULL,
  `lane` varchar(500) NOT NULL,
  `shard` smallint(6) DEFAULT NULL,
  `waits_for` varchar(32) NOT NULL,
  `next_attempt_at` datetime(6) DEFAULT NULL,
  `attempts` bigint(20) NOT NULL DEFAULT 0,
  `failing_since` datetime(6) DEFAULT NULL,
  `event_type` longtext DEFAULT NULL,
  `schema_version` bigint(20) DEFAULT NULL,
  `failed_release` varchar(255) DEFAULT NULL,
  `failed_id` bigint(20) DEFAULT NULL,
  `cause_id` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`consumer`,`lane`),
  KEY `outbox_parked_lane_name` (`lane`,`consumer`),
  KEY `outbox_parked_lane_due` (`consumer`,`waits_for`,`next_attempt_at`),
  KEY `outbox_parked_lane_program` (`consumer`,`event_type`(200),`schema_version`,`failed_release`),
  KEY `outbox_parked_lane_dead` (`failed_id`,`waits_for`),
  KEY `outbox_parked_lane_cause` (`cause_id`,`failed_id`),
  KEY `outbox_parked_lane_cause_count` (`cause_id`,`consumer`,`waits_for`,`failed_id`),
  CONSTRAINT `CONSTRAINT_1` CHECK (`next_attempt_at` is not null = (`waits_for` = 'retry'))
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_parked_lane` VALUES ('charge','Orderanswered',NULL,'operator',NULL,1,'2027-01-02 20:33:21.478018','Charge',1,NULL,2,39619031202434);
INSERT INTO `outbox_parked_lane` VALUES ('charge','Orderclaimed',NULL,'retry','2027-01-02 20:34:40.415822',0,NULL,'Charge',1,NULL,15,NULL);
INSERT INTO `outbox_parked_lane` VALUES ('charge','Ordernot-sent',NULL,'retry','2027-01-02 20:34:43.057296',1,'2027-01-02 20:33:58.057296','Charge',1,NULL,13,168900450140709);
INSERT INTO `outbox_parked_lane` VALUES ('charge','Orderrefused',NULL,'operator',NULL,1,'2027-01-02 20:33:21.537029','Charge',1,NULL,1,161233542322910);
INSERT INTO `outbox_parked_lane` VALUES ('charge','Orderunknown',NULL,'retry','2027-01-02 20:34:44.355630',1,'2027-01-02 20:33:59.355630','Charge',1,NULL,14,80262868691404);
INSERT INTO `outbox_parked_lane` VALUES ('charge','Orderwaiting',NULL,'retry','2027-01-02 20:34:01.132904',0,NULL,'Charge',1,NULL,16,NULL);
INSERT INTO `outbox_parked_lane` VALUES ('debit','Orderasked',NULL,'retry','2027-01-02 20:34:43.093155',1,'2027-01-02 20:33:58.093155','Debit',1,NULL,12,80262868691404);
INSERT INTO `outbox_parked_lane` VALUES ('pay-out','Ordernew-key',NULL,'retry','2027-01-02 20:34:04.394125',0,NULL,'PayOut',1,NULL,5,144074385117672);
INSERT INTO `outbox_parked_lane` VALUES ('pay-out','Orderoperator',NULL,'operator',NULL,2,'2027-01-02 20:33:21.323450','PayOut',1,NULL,3,144074385117672);
INSERT INTO `outbox_parked_lane` VALUES ('pay-out','Ordersettled',NULL,'retry','2027-01-02 20:34:04.288340',0,NULL,'PayOut',1,NULL,4,144074385117672);
INSERT INTO `outbox_parked_lane` VALUES ('sms.send','Orderturn-1',NULL,'retry','2027-01-02 20:34:24.199385',0,NULL,'Text',1,NULL,10,NULL);
INSERT INTO `outbox_parked_lane` VALUES ('sms.send','Orderturn-2',NULL,'retry','2027-01-02 20:34:54.287430',0,NULL,'Text',1,NULL,11,NULL);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_parked_message` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `consumer` varchar(255) NOT NULL,
  `lane` varchar(500) DEFAULT NULL,
  `log_id` bigint(20) DEFAULT NULL,
  `call_id` bigint(20) DEFAULT NULL,
  `idempotency_key` varchar(500) DEFAULT NULL,
  `parked_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `discarded_at` datetime(6) DEFAULT NULL,
  `occurred_nanos` int(11) DEFAULT NULL,
  `message_id` binary(16) NOT NULL,
  `event_type` longtext NOT NULL,
  `schema_version` bigint(20) NOT NULL,
  `aggregate_type` longtext DEFAULT NULL,
  `aggregate_id` longtext DEFAULT NULL,
  `sequence` bigint(20) DEFAULT NULL,
  `correlation_id` longtext DEFAULT NULL,
  `causation_id` longtext DEFAULT NULL,
  `producer` longtext DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `traceparent` longtext DEFAULT NULL,
  `tracestate` longtext DEFAULT NULL,
  `headers` longtext DEFAULT NULL,
  `business_key` varchar(500) DEFAULT NULL,
  `payload` longtext NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `outbox_parked_message_log` (`log_id`),
  KEY `outbox_parked_message_lane` (`consumer`,`lane`,`id`),
  KEY `outbox_parked_message_key` (`consumer`,`idempotency_key`),
  KEY `outbox_parked_message_call` (`call_id`),
  KEY `outbox_parked_message_id` (`message_id`),
  KEY `outbox_parked_message_discarded` (`discarded_at`),
  KEY `outbox_parked_message_consumer` (`consumer`),
  KEY `outbox_parked_message_type` (`event_type`(100)),
  KEY `outbox_parked_message_aggregate` (`aggregate_id`(100)),
  KEY `outbox_parked_message_correlation` (`correlation_id`(100)),
  CONSTRAINT `CONSTRAINT_1` CHECK (`discarded_at` is not null = (`lane` is null))
) ENGINE=InnoDB AUTO_INCREMENT=17 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_parked_message` VALUES (1,'charge','Orderrefused',NULL,5,'@green/refused','2027-01-02 20:33:20.425099',NULL,735181000,0x01A2D81B55707781ABE7F191ABA5BE15,'Charge',1,'Order','refused',1,'01a2d81b-5570-7781-abe7-f191aba5be15',NULL,'shop','2027-01-02 20:33:19.735181',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"refused\"}');
INSERT INTO `outbox_parked_message` VALUES (2,'charge','Orderanswered',NULL,2,'@blue/answered','2027-01-02 20:33:20.427856',NULL,687424000,0x01A2D81B5535778F8A846EE94E74BF15,'Charge',1,'Order','answered',1,'01a2d81b-5535-778f-8a84-6ee94e74bf15',NULL,'shop','2027-01-02 20:33:19.687424',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"answered\"}');
INSERT INTO `outbox_parked_message` VALUES (3,'pay-out','Orderoperator',NULL,3,'@green/operator','2027-01-02 20:33:20.431742',NULL,500885000,0x01A2D81B5456775C93FAC7F4E1A2933F,'PayOut',1,'Order','operator',1,'01a2d81b-5456-775c-93fa-c7f4e1a2933f',NULL,'shop','2027-01-02 20:33:19.500885',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"operator\"}');
INSERT INTO `outbox_parked_message` VALUES (4,'pay-out','Ordersettled',NULL,1,'@green/settled','2027-01-02 20:33:20.434744',NULL,535165000,0x01A2D81B54A8729A8A06ACBBA4391D80,'PayOut',1,'Order','settled',1,'01a2d81b-54a8-729a-8a06-acbba4391d80',NULL,'shop','2027-01-02 20:33:19.535165',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"settled\"}');
INSERT INTO `outbox_parked_message` VALUES (5,'pay-out','Ordernew-key',NULL,4,'@green/new-key','2027-01-02 20:33:20.443488',NULL,608798000,0x01A2D81B54D8747883DF6A5D5D1F364E,'PayOut',1,'Order','new-key',1,'01a2d81b-54d8-7478-83df-6a5d5d1f364e',NULL,'shop','2027-01-02 20:33:19.608798',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"new-key\"}');
INSERT INTO `outbox_parked_message` VALUES (6,'charge','Orderrefused',NULL,NULL,'@green/behind','2027-01-02 20:33:20.632362',NULL,795066000,0x01A2D81B559573E9A5E99950DEF7647C,'Charge',1,'Order','refused',2,'01a2d81b-5595-73e9-a5e9-9950def7647c',NULL,'shop','2027-01-02 20:33:19.795066',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"behind\"}');
INSERT INTO `outbox_parked_message` VALUES (10,'sms.send','Orderturn-1',NULL,9,'@blue/turn-1','2027-01-02 20:33:55.103784',NULL,943571000,0x01A2D81BDEF57309B318E636D3F001AD,'Text',1,'Order','turn-1',1,'01a2d81b-def5-7309-b318-e636d3f001ad',NULL,'shop','2027-01-02 20:33:54.943571',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"turn-1\"}');
INSERT INTO `outbox_parked_message` VALUES (11,'sms.send','Orderturn-2',NULL,10,'@blue/turn-2','2027-01-02 20:33:55.955428',NULL,789024000,0x01A2D81BE230716381A4B57898306366,'Text',1,'Order','turn-2',1,'01a2d81b-e230-7163-81a4-b57898306366',NULL,'shop','2027-01-02 20:33:55.789024',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"turn-2\"}');
INSERT INTO `outbox_parked_message` VALUES (12,'debit','Orderasked',NULL,11,'@blue/asked','2027-01-02 20:33:56.779464',NULL,580111000,0x01A2D81BE51C72AF8231980239B609E8,'Debit',1,'Order','asked',1,'01a2d81b-e51c-72af-8231-980239b609e8',NULL,'shop','2027-01-02 20:33:56.580111',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"asked\"}');
INSERT INTO `outbox_parked_message` VALUES (13,'charge','Ordernot-sent',NULL,12,'@blue/not-sent','2027-01-02 20:33:56.865666',NULL,663950000,0x01A2D81BE59A700A976BD77F6E46CA49,'Charge',1,'Order','not-sent',1,'01a2d81b-e59a-700a-976b-d77f6e46ca49',NULL,'shop','2027-01-02 20:33:56.663950',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"not-sent\"}');
INSERT INTO `outbox_parked_message` VALUES (14,'charge','Orderunknown',NULL,13,'@blue/unknown','2027-01-02 20:33:58.640262',NULL,428329000,0x01A2D81BEC9B7527AD166C04AB8FBCD8,'Charge',1,'Order','unknown',1,'01a2d81b-ec9b-7527-ad16-6c04ab8fbcd8',NULL,'shop','2027-01-02 20:33:58.428329',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"unknown\"}');
INSERT INTO `outbox_parked_message` VALUES (15,'charge','Orderclaimed',NULL,14,'@blue/claimed','2027-01-02 20:33:59.810329',NULL,690896000,0x01A2D81BF17A755CAF45DC38DF2D95AE,'Charge',1,'Order','claimed',1,'01a2d81b-f17a-755c-af45-dc38df2d95ae',NULL,'shop','2027-01-02 20:33:59.690896',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"claimed\"}');
INSERT INTO `outbox_parked_message` VALUES (16,'charge','Orderwaiting',NULL,NULL,'@green/waiting','2027-01-02 20:34:01.118741',NULL,965300000,0x01A2D81BF67C71ED9BD428B040835463,'Charge',1,'Order','waiting',1,'01a2d81b-f67c-71ed-9bd4-28b040835463',NULL,'shop','2027-01-02 20:34:00.965300',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"waiting\"}');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_recurring` (
  `name` varchar(700) NOT NULL,
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `expression` text NOT NULL,
  `time_zone` varchar(255) NOT NULL,
  `raises_missed` tinyint(1) NOT NULL,
  `event_type` varchar(255) NOT NULL,
  `schema_version` int(11) NOT NULL,
  `payload` longtext NOT NULL,
  `headers` longtext DEFAULT NULL,
  `producer` text NOT NULL,
  `next_at` datetime(6) NOT NULL,
  `last_at` datetime(6) DEFAULT NULL,
  `fingerprint` varchar(255) DEFAULT NULL,
  `declared_until` datetime(6) DEFAULT NULL,
  `problem` text DEFAULT NULL,
  PRIMARY KEY (`name`),
  KEY `id` (`id`),
  KEY `outbox_recurring_due` (`next_at`),
  KEY `outbox_recurring_invalid` (`problem`(1)),
  CONSTRAINT `CONSTRAINT_1` CHECK (`schema_version` > 0 and (`headers` is null or json_valid(`headers`))),
  CONSTRAINT `CONSTRAINT_2` CHECK (`declared_until` is null = (`fingerprint` is null))
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_recurring` VALUES ('leap-day',1,'30 2 29 2 *','Asia/Kolkata',0,'LeapDay',1,'{}',NULL,'shop','2028-02-28 21:00:00.000000','2027-01-02 20:34:04.000000','11695d60548819df873df0f890a13d12','2027-01-02 20:34:29.977304',NULL);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_request` (
  `id` binary(16) NOT NULL,
  `fingerprint` binary(16) NOT NULL,
  `operation` varchar(255) NOT NULL,
  `answer` longtext NOT NULL DEFAULT '',
  `claimed_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  PRIMARY KEY (`id`),
  KEY `outbox_request_claimed_at` (`claimed_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_retention` (
  `subject` varchar(32) NOT NULL,
  `consumer` varchar(255) NOT NULL,
  `age` bigint(20) NOT NULL,
  `at_least` bigint(20) NOT NULL,
  `archives` tinyint(1) NOT NULL,
  `declared_at` datetime(6) NOT NULL,
  PRIMARY KEY (`subject`,`consumer`,`age`,`at_least`,`archives`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_retention` VALUES ('dead_letters','',9223372036854775807,0,0,'2027-01-02 20:33:19.371618');
INSERT INTO `outbox_retention` VALUES ('inbox','',1576800000000,0,0,'2027-01-02 20:33:19.364675');
INSERT INTO `outbox_retention` VALUES ('inbox','note',3153600000000,0,0,'2027-01-02 20:33:19.372076');
INSERT INTO `outbox_retention` VALUES ('journal','',1576800000000,0,0,'2027-01-02 20:33:19.363540');
INSERT INTO `outbox_retention` VALUES ('outbox','',1576800000000,0,0,'2027-01-02 20:33:19.360982');
INSERT INTO `outbox_retention` VALUES ('requests','',1576800000000,0,0,'2027-01-02 20:33:19.371010');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_routing` (
  `source` varchar(32) NOT NULL,
  `routing` longtext NOT NULL,
  PRIMARY KEY (`source`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_scheduled` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `due_at` datetime(6) NOT NULL,
  `shard` smallint(6) DEFAULT NULL,
  `message_id` binary(16) NOT NULL DEFAULT unhex(replace(uuid(),'-','')),
  `event_type` varchar(255) NOT NULL,
  `schema_version` int(11) NOT NULL DEFAULT 1,
  `aggregate_type` longtext DEFAULT NULL,
  `aggregate_id` longtext DEFAULT NULL,
  `sequence` bigint(20) DEFAULT NULL,
  `correlation_id` longtext DEFAULT NULL,
  `causation_id` longtext DEFAULT NULL,
  `producer` longtext DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `traceparent` longtext DEFAULT NULL,
  `tracestate` longtext DEFAULT NULL,
  `headers` longtext DEFAULT NULL,
  `business_key` varchar(500) DEFAULT NULL,
  `payload` longtext NOT NULL,
  `row_key` binary(16) NOT NULL DEFAULT coalesce(unhex(left(sha2(concat(char_length(`event_type`),':',`event_type`,`business_key`),256),32)),`message_id`),
  PRIMARY KEY (`row_key`),
  KEY `id` (`id`),
  KEY `outbox_scheduled_business_key` (`business_key`,`event_type`),
  KEY `outbox_scheduled_correlation` (`correlation_id`(100)),
  KEY `outbox_scheduled_due` (`due_at`,`id`),
  CONSTRAINT `CONSTRAINT_1` CHECK (`shard` between 0 and 63 and `schema_version` > 0),
  CONSTRAINT `CONSTRAINT_2` CHECK (`headers` is null or json_valid(`headers`)),
  CONSTRAINT `CONSTRAINT_3` CHECK (`aggregate_type` is null = (`aggregate_id` is null))
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_scheduled` VALUES (2,'2076-12-20 20:34:04.609189',27,0x01A2D81C04C177B7A891D72131E58BFB,'Noted',1,NULL,NULL,NULL,'01a2d81c-04c1-77b7-a891-d72131e58bfb',NULL,'shop','2027-01-02 20:34:04.627804',NULL,NULL,'{\"tenant\":\"green\"}','@green/far','{\"text\":\"far\"}',0x67B9BB8C61CEF784398C187E2C158317);
INSERT INTO `outbox_scheduled` VALUES (1,'2027-01-02 20:34:05.606125',5,0x01A2D81C048D729F96B7E998F4E896F1,'Noted',1,NULL,NULL,NULL,'01a2d81c-048d-729f-96b7-e998f4e896f1',NULL,'shop','2027-01-02 20:34:04.606125',NULL,NULL,'{\"tenant\":\"green\"}','@green/soon','{\"text\":\"soon\"}',0xA3810F4C05E45D2B46F9A808EB0EF17E);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_shard` (
  `shard` smallint(6) NOT NULL,
  `position` bigint(20) NOT NULL DEFAULT 0,
  `epoch` bigint(20) NOT NULL DEFAULT 0,
  `owner` binary(16) DEFAULT NULL,
  `anchor_position` bigint(20) DEFAULT 0,
  `anchor_id` bigint(20) NOT NULL DEFAULT 0,
  `anchor_message_id` binary(16) DEFAULT NULL,
  `lowest_id` bigint(20) NOT NULL DEFAULT 1,
  `anchored_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `parkings` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`shard`),
  KEY `owner` (`owner`),
  CONSTRAINT `outbox_shard_ibfk_1` FOREIGN KEY (`owner`) REFERENCES `outbox_lease` (`owner`) ON DELETE SET NULL
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_shard` VALUES (0,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (1,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (2,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (3,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (4,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (5,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (6,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (7,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (8,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (9,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (10,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (11,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (12,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (13,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (14,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (15,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (16,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (17,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (18,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (19,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (20,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (21,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (22,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (23,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (24,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (25,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (26,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (27,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (28,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (29,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (30,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (31,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (32,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (33,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (34,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (35,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (36,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (37,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (38,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (39,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (40,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (41,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (42,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (43,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (44,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (45,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (46,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (47,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (48,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (49,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (50,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (51,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (52,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (53,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (54,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (55,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (56,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (57,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (58,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (59,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (60,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (61,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (62,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
INSERT INTO `outbox_shard` VALUES (63,17,1,NULL,17,17,0x01A2D81BF67C71ED9BD428B040835463,1,'2027-01-02 20:34:01.970140',0);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_slot` (
  `slot` smallint(6) NOT NULL,
  PRIMARY KEY (`slot`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_slot` VALUES (0);
INSERT INTO `outbox_slot` VALUES (1);
INSERT INTO `outbox_slot` VALUES (2);
INSERT INTO `outbox_slot` VALUES (3);
INSERT INTO `outbox_slot` VALUES (4);
INSERT INTO `outbox_slot` VALUES (5);
INSERT INTO `outbox_slot` VALUES (6);
INSERT INTO `outbox_slot` VALUES (7);
INSERT INTO `outbox_slot` VALUES (8);
INSERT INTO `outbox_slot` VALUES (9);
INSERT INTO `outbox_slot` VALUES (10);
INSERT INTO `outbox_slot` VALUES (11);
INSERT INTO `outbox_slot` VALUES (12);
INSERT INTO `outbox_slot` VALUES (13);
INSERT INTO `outbox_slot` VALUES (14);
INSERT INTO `outbox_slot` VALUES (15);
INSERT INTO `outbox_slot` VALUES (16);
INSERT INTO `outbox_slot` VALUES (17);
INSERT INTO `outbox_slot` VALUES (18);
INSERT INTO `outbox_slot` VALUES (19);
INSERT INTO `outbox_slot` VALUES (20);
INSERT INTO `outbox_slot` VALUES (21);
INSERT INTO `outbox_slot` VALUES (22);
INSERT INTO `outbox_slot` VALUES (23);
INSERT INTO `outbox_slot` VALUES (24);
INSERT INTO `outbox_slot` VALUES (25);
INSERT INTO `outbox_slot` VALUES (26);
INSERT INTO `outbox_slot` VALUES (27);
INSERT INTO `outbox_slot` VALUES (28);
INSERT INTO `outbox_slot` VALUES (29);
INSERT INTO `outbox_slot` VALUES (30);
INSERT INTO `outbox_slot` VALUES (31);
INSERT INTO `outbox_slot` VALUES (32);
INSERT INTO `outbox_slot` VALUES (33);
INSERT INTO `outbox_slot` VALUES (34);
INSERT INTO `outbox_slot` VALUES (35);
INSERT INTO `outbox_slot` VALUES (36);
INSERT INTO `outbox_slot` VALUES (37);
INSERT INTO `outbox_slot` VALUES (38);
INSERT INTO `outbox_slot` VALUES (39);
INSERT INTO `outbox_slot` VALUES (40);
INSERT INTO `outbox_slot` VALUES (41);
INSERT INTO `outbox_slot` VALUES (42);
INSERT INTO `outbox_slot` VALUES (43);
INSERT INTO `outbox_slot` VALUES (44);
INSERT INTO `outbox_slot` VALUES (45);
INSERT INTO `outbox_slot` VALUES (46);
INSERT INTO `outbox_slot` VALUES (47);
INSERT INTO `outbox_slot` VALUES (48);
INSERT INTO `outbox_slot` VALUES (49);
INSERT INTO `outbox_slot` VALUES (50);
INSERT INTO `outbox_slot` VALUES (51);
INSERT INTO `outbox_slot` VALUES (52);
INSERT INTO `outbox_slot` VALUES (53);
INSERT INTO `outbox_slot` VALUES (54);
INSERT INTO `outbox_slot` VALUES (55);
INSERT INTO `outbox_slot` VALUES (56);
INSERT INTO `outbox_slot` VALUES (57);
INSERT INTO `outbox_slot` VALUES (58);
INSERT INTO `outbox_slot` VALUES (59);
INSERT INTO `outbox_slot` VALUES (60);
INSERT INTO `outbox_slot` VALUES (61);
INSERT INTO `outbox_slot` VALUES (62);
INSERT INTO `outbox_slot` VALUES (63);
INSERT INTO `outbox_slot` VALUES (64);
INSERT INTO `outbox_slot` VALUES (65);
INSERT INTO `outbox_slot` VALUES (66);
INSERT INTO `outbox_slot` VALUES (67);
INSERT INTO `outbox_slot` VALUES (68);
INSERT INTO `outbox_slot` VALUES (69);
INSERT INTO `outbox_slot` VALUES (70);
INSERT INTO `outbox_slot` VALUES (71);
INSERT INTO `outbox_slot` VALUES (72);
INSERT INTO `outbox_slot` VALUES (73);
INSERT INTO `outbox_slot` VALUES (74);
INSERT INTO `outbox_slot` VALUES (75);
INSERT INTO `outbox_slot` VALUES (76);
INSERT INTO `outbox_slot` VALUES (77);
INSERT INTO `outbox_slot` VALUES (78);
INSERT INTO `outbox_slot` VALUES (79);
INSERT INTO `outbox_slot` VALUES (80);
INSERT INTO `outbox_slot` VALUES (81);
INSERT INTO `outbox_slot` VALUES (82);
INSERT INTO `outbox_slot` VALUES (83);
INSERT INTO `outbox_slot` VALUES (84);
INSERT INTO `outbox_slot` VALUES (85);
INSERT INTO `outbox_slot` VALUES (86);
INSERT INTO `outbox_slot` VALUES (87);
INSERT INTO `outbox_slot` VALUES (88);
INSERT INTO `outbox_slot` VALUES (89);
INSERT INTO `outbox_slot` VALUES (90);
INSERT INTO `outbox_slot` VALUES (91);
INSERT INTO `outbox_slot` VALUES (92);
INSERT INTO `outbox_slot` VALUES (93);
INSERT INTO `outbox_slot` VALUES (94);
INSERT INTO `outbox_slot` VALUES (95);
INSERT INTO `outbox_slot` VALUES (96);
INSERT INTO `outbox_slot` VALUES (97);
INSERT INTO `outbox_slot` VALUES (98);
INSERT INTO `outbox_slot` VALUES (99);
INSERT INTO `outbox_slot` VALUES (100);
INSERT INTO `outbox_slot` VALUES (101);
INSERT INTO `outbox_slot` VALUES (102);
INSERT INTO `outbox_slot` VALUES (103);
INSERT INTO `outbox_slot` VALUES (104);
INSERT INTO `outbox_slot` VALUES (105);
INSERT INTO `outbox_slot` VALUES (106);
INSERT INTO `outbox_slot` VALUES (107);
INSERT INTO `outbox_slot` VALUES (108);
INSERT INTO `outbox_slot` VALUES (109);
INSERT INTO `outbox_slot` VALUES (110);
INSERT INTO `outbox_slot` VALUES (111);
INSERT INTO `outbox_slot` VALUES (112);
INSERT INTO `outbox_slot` VALUES (113);
INSERT INTO `outbox_slot` VALUES (114);
INSERT INTO `outbox_slot` VALUES (115);
INSERT INTO `outbox_slot` VALUES (116);
INSERT INTO `outbox_slot` VALUES (117);
INSERT INTO `outbox_slot` VALUES (118);
INSERT INTO `outbox_slot` VALUES (119);
INSERT INTO `outbox_slot` VALUES (120);
INSERT INTO `outbox_slot` VALUES (121);
INSERT INTO `outbox_slot` VALUES (122);
INSERT INTO `outbox_slot` VALUES (123);
INSERT INTO `outbox_slot` VALUES (124);
INSERT INTO `outbox_slot` VALUES (125);
INSERT INTO `outbox_slot` VALUES (126);
INSERT INTO `outbox_slot` VALUES (127);
INSERT INTO `outbox_slot` VALUES (128);
INSERT INTO `outbox_slot` VALUES (129);
INSERT INTO `outbox_slot` VALUES (130);
INSERT INTO `outbox_slot` VALUES (131);
INSERT INTO `outbox_slot` VALUES (132);
INSERT INTO `outbox_slot` VALUES (133);
INSERT INTO `outbox_slot` VALUES (134);
INSERT INTO `outbox_slot` VALUES (135);
INSERT INTO `outbox_slot` VALUES (136);
INSERT INTO `outbox_slot` VALUES (137);
INSERT INTO `outbox_slot` VALUES (138);
INSERT INTO `outbox_slot` VALUES (139);
INSERT INTO `outbox_slot` VALUES (140);
INSERT INTO `outbox_slot` VALUES (141);
INSERT INTO `outbox_slot` VALUES (142);
INSERT INTO `outbox_slot` VALUES (143);
INSERT INTO `outbox_slot` VALUES (144);
INSERT INTO `outbox_slot` VALUES (145);
INSERT INTO `outbox_slot` VALUES (146);
INSERT INTO `outbox_slot` VALUES (147);
INSERT INTO `outbox_slot` VALUES (148);
INSERT INTO `outbox_slot` VALUES (149);
INSERT INTO `outbox_slot` VALUES (150);
INSERT INTO `outbox_slot` VALUES (151);
INSERT INTO `outbox_slot` VALUES (152);
INSERT INTO `outbox_slot` VALUES (153);
INSERT INTO `outbox_slot` VALUES (154);
INSERT INTO `outbox_slot` VALUES (155);
INSERT INTO `outbox_slot` VALUES (156);
INSERT INTO `outbox_slot` VALUES (157);
INSERT INTO `outbox_slot` VALUES (158);
INSERT INTO `outbox_slot` VALUES (159);
INSERT INTO `outbox_slot` VALUES (160);
INSERT INTO `outbox_slot` VALUES (161);
INSERT INTO `outbox_slot` VALUES (162);
INSERT INTO `outbox_slot` VALUES (163);
INSERT INTO `outbox_slot` VALUES (164);
INSERT INTO `outbox_slot` VALUES (165);
INSERT INTO `outbox_slot` VALUES (166);
INSERT INTO `outbox_slot` VALUES (167);
INSERT INTO `outbox_slot` VALUES (168);
INSERT INTO `outbox_slot` VALUES (169);
INSERT INTO `outbox_slot` VALUES (170);
INSERT INTO `outbox_slot` VALUES (171);
INSERT INTO `outbox_slot` VALUES (172);
INSERT INTO `outbox_slot` VALUES (173);
INSERT INTO `outbox_slot` VALUES (174);
INSERT INTO `outbox_slot` VALUES (175);
INSERT INTO `outbox_slot` VALUES (176);
INSERT INTO `outbox_slot` VALUES (177);
INSERT INTO `outbox_slot` VALUES (178);
INSERT INTO `outbox_slot` VALUES (179);
INSERT INTO `outbox_slot` VALUES (180);
INSERT INTO `outbox_slot` VALUES (181);
INSERT INTO `outbox_slot` VALUES (182);
INSERT INTO `outbox_slot` VALUES (183);
INSERT INTO `outbox_slot` VALUES (184);
INSERT INTO `outbox_slot` VALUES (185);
INSERT INTO `outbox_slot` VALUES (186);
INSERT INTO `outbox_slot` VALUES (187);
INSERT INTO `outbox_slot` VALUES (188);
INSERT INTO `outbox_slot` VALUES (189);
INSERT INTO `outbox_slot` VALUES (190);
INSERT INTO `outbox_slot` VALUES (191);
INSERT INTO `outbox_slot` VALUES (192);
INSERT INTO `outbox_slot` VALUES (193);
INSERT INTO `outbox_slot` VALUES (194);
INSERT INTO `outbox_slot` VALUES (195);
INSERT INTO `outbox_slot` VALUES (196);
INSERT INTO `outbox_slot` VALUES (197);
INSERT INTO `outbox_slot` VALUES (198);
INSERT INTO `outbox_slot` VALUES (199);
INSERT INTO `outbox_slot` VALUES (200);
INSERT INTO `outbox_slot` VALUES (201);
INSERT INTO `outbox_slot` VALUES (202);
INSERT INTO `outbox_slot` VALUES (203);
INSERT INTO `outbox_slot` VALUES (204);
INSERT INTO `outbox_slot` VALUES (205);
INSERT INTO `outbox_slot` VALUES (206);
INSERT INTO `outbox_slot` VALUES (207);
INSERT INTO `outbox_slot` VALUES (208);
INSERT INTO `outbox_slot` VALUES (209);
INSERT INTO `outbox_slot` VALUES (210);
INSERT INTO `outbox_slot` VALUES (211);
INSERT INTO `outbox_slot` VALUES (212);
INSERT INTO `outbox_slot` VALUES (213);
INSERT INTO `outbox_slot` VALUES (214);
INSERT INTO `outbox_slot` VALUES (215);
INSERT INTO `outbox_slot` VALUES (216);
INSERT INTO `outbox_slot` VALUES (217);
INSERT INTO `outbox_slot` VALUES (218);
INSERT INTO `outbox_slot` VALUES (219);
INSERT INTO `outbox_slot` VALUES (220);
INSERT INTO `outbox_slot` VALUES (221);
INSERT INTO `outbox_slot` VALUES (222);
INSERT INTO `outbox_slot` VALUES (223);
INSERT INTO `outbox_slot` VALUES (224);
INSERT INTO `outbox_slot` VALUES (225);
INSERT INTO `outbox_slot` VALUES (226);
INSERT INTO `outbox_slot` VALUES (227);
INSERT INTO `outbox_slot` VALUES (228);
INSERT INTO `outbox_slot` VALUES (229);
INSERT INTO `outbox_slot` VALUES (230);
INSERT INTO `outbox_slot` VALUES (231);
INSERT INTO `outbox_slot` VALUES (232);
INSERT INTO `outbox_slot` VALUES (233);
INSERT INTO `outbox_slot` VALUES (234);
INSERT INTO `outbox_slot` VALUES (235);
INSERT INTO `outbox_slot` VALUES (236);
INSERT INTO `outbox_slot` VALUES (237);
INSERT INTO `outbox_slot` VALUES (238);
INSERT INTO `outbox_slot` VALUES (239);
INSERT INTO `outbox_slot` VALUES (240);
INSERT INTO `outbox_slot` VALUES (241);
INSERT INTO `outbox_slot` VALUES (242);
INSERT INTO `outbox_slot` VALUES (243);
INSERT INTO `outbox_slot` VALUES (244);
INSERT INTO `outbox_slot` VALUES (245);
INSERT INTO `outbox_slot` VALUES (246);
INSERT INTO `outbox_slot` VALUES (247);
INSERT INTO `outbox_slot` VALUES (248);
INSERT INTO `outbox_slot` VALUES (249);
INSERT INTO `outbox_slot` VALUES (250);
INSERT INTO `outbox_slot` VALUES (251);
INSERT INTO `outbox_slot` VALUES (252);
INSERT INTO `outbox_slot` VALUES (253);
INSERT INTO `outbox_slot` VALUES (254);
INSERT INTO `outbox_slot` VALUES (255);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_start` (
  `only_row` tinyint(1) NOT NULL DEFAULT 1,
  `position` bigint(20) NOT NULL,
  `first_id` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`only_row`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_start` VALUES (1,0,1);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_subscription` (
  `consumer_group` varchar(255) NOT NULL,
  `consumer` varchar(255) NOT NULL,
  `partition` smallint(6) NOT NULL,
  `state` varchar(32) NOT NULL DEFAULT 'reading',
  `position` bigint(20) NOT NULL,
  `epoch` bigint(20) NOT NULL DEFAULT 0,
  `inbox` bigint(20) DEFAULT NULL,
  `active_until` datetime(6) DEFAULT NULL,
  `anchor_id` bigint(20) DEFAULT NULL,
  `anchor_message_id` binary(16) DEFAULT NULL,
  PRIMARY KEY (`consumer_group`,`consumer`,`partition`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_subscription` VALUES ('shop','',0,'reading',17,1,1798921999187494,'2027-01-02 20:34:01.955930',17,0x01A2D81BF67C71ED9BD428B040835463);
INSERT INTO `outbox_subscription` VALUES ('shop','',1,'reading',17,1,1798921999187494,'2027-01-02 20:34:02.033365',17,0x01A2D81BF67C71ED9BD428B040835463);
INSERT INTO `outbox_subscription` VALUES ('shop','',2,'reading',17,1,1798921999187494,'2027-01-02 20:34:02.033365',17,0x01A2D81BF67C71ED9BD428B040835463);
INSERT INTO `outbox_subscription` VALUES ('shop','',3,'reading',17,1,1798921999187494,'2027-01-02 20:34:02.033365',17,0x01A2D81BF67C71ED9BD428B040835463);
INSERT INTO `outbox_subscription` VALUES ('shop','',4,'reading',17,1,1798921999187494,'2027-01-02 20:34:02.033365',17,0x01A2D81BF67C71ED9BD428B040835463);
INSERT INTO `outbox_subscription` VALUES ('shop','',5,'reading',17,1,1798921999187494,'2027-01-02 20:34:02.033365',17,0x01A2D81BF67C71ED9BD428B040835463);
INSERT INTO `outbox_subscription` VALUES ('shop','',6,'reading',17,1,1798921999187494,'2027-01-02 20:34:02.033365',17,0x01A2D81BF67C71ED9BD428B040835463);
INSERT INTO `outbox_subscription` VALUES ('shop','',7,'reading',17,1,1798921999187494,'2027-01-02 20:34:02.033365',17,0x01A2D81BF67C71ED9BD428B040835463);
INSERT INTO `outbox_subscription` VALUES ('shop','',8,'reading',17,1,1798921999187494,'2027-01-02 20:34:02.033365',17,0x01A2D81BF67C71ED9BD428B040835463);
INSERT INTO `outbox_subscription` VALUES ('shop','',9,'reading',17,1,1798921999187494,'2027-01-02 20:34:02.033365',17,0x01A2D81BF67C71ED9BD428B040835463);
INSERT INTO `outbox_subscription` VALUES ('shop','',10,'reading',17,1,1798921999187494,'2027-01-02 20:34:02.033365',17,0x01A2D81BF67C71ED9BD428B040835463);
INSERT INTO `outbox_subscription` VALUES ('shop','',11,'reading',17,1,1798921999187494,'2027-01-02 20:34:02.033365',17,0x01A2D81BF67C71ED9BD428B040835463);
INSERT INTO `outbox_subscription` VALUES ('shop','',12,'reading',17,1,1798921999187494,'2027-01-02 20:34:02.033365',17,0x01A2D81BF67C71ED9BD428B040835463);
INSERT INTO `outbox_subscription` VALUES ('shop','',13,'reading',17,1,1798921999187494,'2027-01-02 20:34:02.033365',17,0x01A2D81BF67C71ED9BD428B040835463);
INSERT INTO `outbox_subscription` VALUES ('shop','',14,'reading',17,1,1798921999187494,'2027-01-02 20:34:02.033365',17,0x01A2D81BF67C71ED9BD428B040835463);
INSERT INTO `outbox_subscription` VALUES ('shop','',15,'reading',17,1,1798921999187494,'2027-01-02 20:34:01.955930',17,0x01A2D81BF67C71ED9BD428B040835463);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_tenancy` (
  `only_row` tinyint(1) NOT NULL,
  `header` varchar(255) NOT NULL,
  `default_tenant` varchar(255) DEFAULT NULL,
  PRIMARY KEY (`only_row`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_tenancy` VALUES (1,'tenant',NULL);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `shop` (
  `id` varchar(191) NOT NULL,
  `plan` smallint(6) NOT NULL,
  `tracked` longtext CHARACTER SET utf8mb4 COLLATE utf8mb4_bin DEFAULT NULL CHECK (json_valid(`tracked`)),
  `version` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `shop` VALUES ('blue',1,'{\"consumer\":\"note\",\"events\":[{\"id\":\"01a2d81c-04f4-7411-aad5-c8f732e40588\",\"key\":null}]}',3);
INSERT INTO `shop` VALUES ('green',20,'null',2);
/*!50001 DROP VIEW IF EXISTS `outbox_parked`*/;
/*!50001 SET @saved_cs_client          = @@character_set_client */;
/*!50001 SET @saved_cs_results         = @@character_set_results */;
/*!50001 SET @saved_col_connection     = @@collation_connection */;
/*!50001 SET character_set_client      = utf8mb4 */;
/*!50001 SET character_set_results     = utf8mb4 */;
/*!50001 SET collation_connection      = utf8mb4_general_ci */;
/*!50001 CREATE ALGORITHM=UNDEFINED */
/*!50013 SQL SECURITY INVOKER */
/*!50001 VIEW `outbox_parked` AS select `message`.`id` AS `id`,nullif(`message`.`consumer`,'@relay') AS `consumer`,`message`.`lane` AS `lane`,case when `message`.`lane` is null then 'discarded' when `lane`.`waits_for` in ('operator','other_release') then 'dead' when `lane`.`waits_for` = 'retry' and `lane`.`attempts` > 0 then 'retrying' else 'waiting' end AS `state`,`lane`.`waits_for` AS `waits_for`,nullif(`oldest`.`id`,`message`.`id`) AS `waits_behind`,coalesce(if(`message`.`lane` is null,`failure`.`attempt`,`lane`.`attempts`),0) AS `attempts`,`lane`.`failing_since` AS `failing_since`,`lane`.`next_attempt_at` AS `next_attempt_at`,`failure`.`cause` AS `last_cause`,case when `lane`.`attempts` > 0 then `lane`.`cause_id` end AS `cause_id`,`message`.`parked_at` AS `parked_at`,`message`.`discarded_at` AS `discarded_at`,`message`.`log_id` AS `log_id`,`message`.`idempotency_key` AS `idempotency_key`,`message`.`message_id` AS `message_id`,`message`.`event_type` AS `event_type`,`message`.`schema_version` AS `schema_version`,`message`.`aggregate_type` AS `aggregate_type`,`message`.`aggregate_id` AS `aggregate_id`,`message`.`sequence` AS `sequence`,`message`.`correlation_id` AS `correlation_id`,`message`.`causation_id` AS `causation_id`,`message`.`producer` AS `producer`,`message`.`occurred_at` AS `occurred_at`,`message`.`occurred_nanos` AS `occurred_nanos`,`message`.`traceparent` AS `traceparent`,`message`.`tracestate` AS `tracestate`,`message`.`headers` AS `headers`,`message`.`business_key` AS `business_key`,`message`.`payload` AS `payload` from (((`outbox_parked_message` `message` left join `outbox_parked_message` `oldest` on(`oldest`.`id` = (select `head`.`id` from `outbox_parked_message` `head` FORCE INDEX (`outbox_parked_message_lane`) where `head`.`consumer` = `message`.`consumer` and `head`.`lane` = `message`.`lane` order by `head`.`id` limit 1))) left join `outbox_parked_lane` `lane` on(`lane`.`consumer` = `message`.`consumer` and `lane`.`lane` = `message`.`lane` and `oldest`.`id` = `message`.`id`)) left join `outbox_parked_attempt` `failure` on(`failure`.`id` = (select max(`outbox_parked_attempt`.`id`) from `outbox_parked_attempt` where `outbox_parked_attempt`.`parked_id` = `message`.`id`))) */;
/*!50001 SET character_set_client      = @saved_cs_client */;
/*!50001 SET character_set_results     = @saved_cs_results */;
/*!50001 SET collation_connection      = @saved_col_connection */;
/*!40103 SET TIME_ZONE=@OLD_TIME_ZONE */;
/*!40101 SET SQL_MODE=@OLD_SQL_MODE */;
/*!40014 SET FOREIGN_KEY_CHECKS=@OLD_FOREIGN_KEY_CHECKS */;
/*!40014 SET UNIQUE_CHECKS=@OLD_UNIQUE_CHECKS */;
/*!40101 SET CHARACTER_SET_CLIENT=@OLD_CHARACTER_SET_CLIENT */;
/*!40101 SET CHARACTER_SET_RESULTS=@OLD_CHARACTER_SET_RESULTS */;
/*!40101 SET COLLATION_CONNECTION=@OLD_COLLATION_CONNECTION */;
/*!40111 SET SQL_NOTES=@OLD_SQL_NOTES */;
