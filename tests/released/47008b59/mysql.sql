-- A MySQL database that "v5_program write" filled on main 47008b59. "v5_program read" must pass on a copy of it.
-- Restore into an empty utf8mb4 database: mysql DATABASE < this file. It is plain SQL from mysqldump 8.4.2, without
-- comments and the definer of the view. MariaDB refuses it, because it lacks the collation.
-- It holds: 2 shops of two tenants, with an integer enum and two lists in one table; the stored retention, broker and header
-- of the tenants; 16 external calls or messages for them: done (3), not claimed, claimed, not sent, unknown (to be retried,
-- looked up, and settled), refused with its failure event and a message behind it, answered with a failed handler, settled,
-- given a new key, and waiting for a turn of a rate limit (2); 3 unread events, of which one is a tick and one is tracked;
-- 2 scheduled events (due, and in 50 years). STORED in program.rs has the exact list.

/*!40101 SET @OLD_CHARACTER_SET_CLIENT=@@CHARACTER_SET_CLIENT */;
/*!40101 SET @OLD_CHARACTER_SET_RESULTS=@@CHARACTER_SET_RESULTS */;
/*!40101 SET @OLD_COLLATION_CONNECTION=@@COLLATION_CONNECTION */;
/*!50503 SET NAMES utf8mb4 */;
/*!40103 SET @OLD_TIME_ZONE=@@TIME_ZONE */;
/*!40103 SET TIME_ZONE='+00:00' */;
/*!40014 SET @OLD_UNIQUE_CHECKS=@@UNIQUE_CHECKS, UNIQUE_CHECKS=0 */;
/*!40014 SET @OLD_FOREIGN_KEY_CHECKS=@@FOREIGN_KEY_CHECKS, FOREIGN_KEY_CHECKS=0 */;
/*!40101 SET @OLD_SQL_MODE=@@SQL_MODE, SQL_MODE='NO_AUTO_VALUE_ON_ZERO' */;
/*!40111 SET @OLD_SQL_NOTES=@@SQL_NOTES, SQL_NOTES=0 */;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_attempt` (
  `consumer` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `message_id` binary(16) NOT NULL,
  `has_crashed` tinyint(1) NOT NULL DEFAULT '0',
  `runs_alone` bigint NOT NULL DEFAULT '0',
  `started_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  PRIMARY KEY (`consumer`,`message_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_call` (
  `id` bigint NOT NULL AUTO_INCREMENT,
  `name` varchar(200) COLLATE utf8mb4_0900_bin NOT NULL,
  `consumer` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `idempotency_key` varchar(368) COLLATE utf8mb4_0900_bin NOT NULL,
  `message_id` binary(16) NOT NULL,
  `event_type` varchar(200) COLLATE utf8mb4_0900_bin NOT NULL,
  `call_key` binary(16) NOT NULL,
  `state` varchar(32) COLLATE utf8mb4_0900_bin NOT NULL DEFAULT 'not_sent',
  `attempts` bigint NOT NULL DEFAULT '0',
  `first_sent_at` datetime(6) DEFAULT NULL,
  `lease_until` datetime(6) DEFAULT NULL,
  `answer` longtext COLLATE utf8mb4_0900_bin,
  `last_cause` text COLLATE utf8mb4_0900_bin,
  `changed_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  PRIMARY KEY (`id`),
  UNIQUE KEY `name` (`name`,`event_type`,`idempotency_key`),
  UNIQUE KEY `message_id` (`message_id`,`name`),
  KEY `inbox_call_unsettled` (`state`,`id`),
  KEY `inbox_call_finished` (`changed_at`),
  CONSTRAINT `inbox_call_chk_1` CHECK (((`first_sent_at` is null) = (`state` = _utf8mb4'not_sent'))),
  CONSTRAINT `inbox_call_chk_2` CHECK (((`answer` is not null) = (`state` in (_utf8mb4'answered',_utf8mb4'settled'))))
) ENGINE=InnoDB AUTO_INCREMENT=15 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `inbox_call` VALUES (1,'bank.pay-out','pay-out','@green/settled',0x01A2D8C4336F7429955445FACF9D68CA,'PayOut',0x6F9186FD95EA84719330149B19C43271,'settled',1,'2027-01-02 23:37:46.912941',NULL,'\"by the operator\"','the result of the request is unknown: no response','2027-01-02 23:38:22.135640'),(2,'bank.pay-out','pay-out','@green/new-key',0x01A2D8C4338A7094BD36D8015214F66C,'PayOut',0x340DCD53F8E080F485924ED8C678712C,'not_sent',1,NULL,NULL,NULL,'the result of the request is unknown: no response','2027-01-02 23:38:22.148737'),(3,'bank.pay-out','pay-out','@green/operator',0x01A2D8C433567778935866FAA897EF7D,'PayOut',0xD178FE85AD37827AABB497B85636928E,'unknown',1,'2027-01-02 23:37:46.926962','2027-01-02 23:37:48.928694',NULL,'the result of the request is unknown: no response','2027-01-02 23:37:46.963694'),(4,'bank.charge','charge','@blue/answered',0x01A2D8C433B1708484268E2855C8FD41,'Charge',0x4F1BE99DA6E282A88EF7804389678E3B,'answered',1,'2027-01-02 23:37:46.966054',NULL,'\"old answer ü\"',NULL,'2027-01-02 23:37:46.985621'),(5,'bank.charge','charge','@blue/done',0x01A2D8C4339D72A0AC6F110595EE160D,'Charge',0x14E9DDA0B3378A11B7AB6BE06208E3B7,'answered',1,'2027-01-02 23:37:47.001459',NULL,'\"old answer ü\"',NULL,'2027-01-02 23:37:47.014615'),(6,'bank.charge','charge','@green/refused',0x01A2D8C433B976289A0A545A66491BB2,'Charge',0x5CA945CD54E083418DA66E7F6EB6CF62,'not_sent',1,NULL,NULL,NULL,'the request was rejected: no such account','2027-01-02 23:37:47.042193'),(7,'sms.send','sms.send','@blue/text-1',0x01A2D8C43D5972889A91389E1AE63D56,'Text',0x282F88BDAADE8AF282089C6D5B3C1FD8,'answered',1,'2027-01-02 23:37:49.201323',NULL,'null',NULL,'2027-01-02 23:37:49.212764'),(8,'sms.send','sms.send','@blue/text-2',0x01A2D8C43DF97193A5426BB8C62AAD91,'Text',0x989F0B774D79827286170EB872FB2861,'answered',1,'2027-01-02 23:38:18.976036',NULL,'null',NULL,'2027-01-02 23:38:18.985403'),(9,'sms.send','sms.send','@blue/turn-1',0x01A2D8C4B214714BA656D817360C719B,'Text',0x897109D1B1B8851CADB7DA8D2159B745,'not_sent',0,NULL,NULL,NULL,NULL,'2027-01-02 23:38:19.076556'),(10,'sms.send','sms.send','@blue/turn-2',0x01A2D8C4B2AA70A58D30F49E2DBEFFD3,'Text',0xD98AD45F9F2381F09A4FF82F6B9FCAC5,'not_sent',0,NULL,NULL,NULL,NULL,'2027-01-02 23:38:19.246263'),(11,'bank.debit','debit','@blue/asked',0x01A2D8C4B2C47171B27265F79C42D7FC,'Debit',0xBD15635A918F85358142BB99557FBC31,'unknown',1,'2027-01-02 23:38:19.263931','2027-01-02 23:38:21.267010',NULL,'the result of the request is unknown: no response','2027-01-02 23:38:19.275010'),(12,'bank.charge','charge','@blue/not-sent',0x01A2D8C4B2C871EE97306C735204459D,'Charge',0x920680303AF78F8596372E6AC2B4746F,'not_sent',1,NULL,NULL,NULL,'the request was not sent or not accepted: busy','2027-01-02 23:38:19.275745'),(13,'bank.charge','charge','@blue/unknown',0x01A2D8C4B36E72848B1C7D8172B921D4,'Charge',0xC029FCB0A2F588A795FEA2AEE356C79C,'unknown',1,'2027-01-02 23:38:19.427445',NULL,NULL,'the result of the request is unknown: no response','2027-01-02 23:38:19.433177'),(14,'bank.charge','charge','@blue/claimed',0x01A2D8C4B4137018925A63E92916312F,'Charge',0xF64EDB6EAB2988209CF08E9666BC8C0B,'running',1,'2027-01-02 23:38:19.581390','2027-01-02 23:38:59.581390',NULL,NULL,'2027-01-02 23:38:19.581390');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_consumer` (
  `id` bigint NOT NULL AUTO_INCREMENT,
  `consumer` varchar(500) COLLATE utf8mb4_0900_bin NOT NULL,
  `event_type` text COLLATE utf8mb4_0900_bin NOT NULL,
  `oldest_version` bigint NOT NULL,
  `newest_version` bigint NOT NULL,
  `registered_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  `seen_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  `ended_at` datetime(6) DEFAULT NULL,
  `event_hash` binary(32) GENERATED ALWAYS AS (unhex(sha2(`event_type`,256))) STORED,
  PRIMARY KEY (`id`),
  UNIQUE KEY `consumer` (`consumer`,`event_hash`,`oldest_version`,`newest_version`)
) ENGINE=InnoDB AUTO_INCREMENT=8 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `inbox_consumer` (`id`, `consumer`, `event_type`, `oldest_version`, `newest_version`, `registered_at`, `seen_at`, `ended_at`) VALUES (1,'charge','Charge',1,1,'2027-01-02 23:37:46.519518','2027-01-02 23:37:46.519518',NULL),(2,'debit','Debit',1,1,'2027-01-02 23:37:46.519518','2027-01-02 23:37:46.519518',NULL),(3,'leap','LeapDay',1,1,'2027-01-02 23:37:46.519518','2027-01-02 23:37:46.519518',NULL),(4,'note','Noted',1,1,'2027-01-02 23:37:46.519518','2027-01-02 23:37:46.519518',NULL),(5,'pay-out','PayOut',1,1,'2027-01-02 23:37:46.519518','2027-01-02 23:37:46.519518',NULL),(6,'sms.send','Text',1,1,'2027-01-02 23:37:46.519518','2027-01-02 23:37:46.519518',NULL);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_delay` (
  `minute` bigint NOT NULL,
  `consumer` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `instance` binary(16) NOT NULL,
  `sampled_at` datetime(6) NOT NULL,
  `at_broker` bigint NOT NULL,
  `longest` bigint NOT NULL,
  PRIMARY KEY (`minute`,`consumer`,`instance`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_group` (
  `only_row` tinyint(1) NOT NULL DEFAULT '1',
  `consumer_group` text COLLATE utf8mb4_0900_bin NOT NULL,
  `registered_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  `consumer_list` bigint NOT NULL DEFAULT '1',
  PRIMARY KEY (`only_row`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `inbox_group` VALUES (1,'shop','2027-01-02 23:37:46.518317',1);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_message` (
  `consumer` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `idempotency_key` varchar(500) COLLATE utf8mb4_0900_bin NOT NULL,
  `message_id` binary(16) NOT NULL,
  `event_type` text COLLATE utf8mb4_0900_bin NOT NULL,
  `processed_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  `token` bigint DEFAULT NULL,
  PRIMARY KEY (`consumer`,`idempotency_key`),
  KEY `inbox_message_processed_at` (`processed_at`),
  KEY `inbox_message_id` (`message_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `inbox_message` VALUES ('charge','@blue/done',0x01A2D8C4339D72A0AC6F110595EE160D,'Charge','2027-01-02 23:37:47.043527',-1661626107834595443),('note','01a2d8c4-353b-7644-8245-580a9e9742c5',0x01A2D8C4353B76448245580A9E9742C5,'Noted','2027-01-02 23:37:47.090873',2380503223923543855),('sms.send','@blue/text-1',0x01A2D8C43D5972889A91389E1AE63D56,'Text','2027-01-02 23:37:49.227181',2780160935491995138),('sms.send','@blue/text-2',0x01A2D8C43DF97193A5426BB8C62AAD91,'Text','2027-01-02 23:38:18.992806',-4114887109670424424);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_message_archive` (
  `id` bigint NOT NULL AUTO_INCREMENT,
  `consumer` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `idempotency_key` varchar(500) COLLATE utf8mb4_0900_bin NOT NULL,
  `message_id` binary(16) NOT NULL,
  `event_type` text COLLATE utf8mb4_0900_bin NOT NULL,
  `processed_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  `archived_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_partition` (
  `partition` int NOT NULL,
  `owner` binary(16) DEFAULT NULL,
  PRIMARY KEY (`partition`),
  KEY `owner` (`owner`),
  CONSTRAINT `inbox_partition_ibfk_1` FOREIGN KEY (`owner`) REFERENCES `outbox_lease` (`owner`) ON DELETE SET NULL
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `inbox_partition` VALUES (0,NULL),(1,NULL),(2,NULL),(3,NULL),(4,NULL),(5,NULL),(6,NULL),(7,NULL),(8,NULL),(9,NULL),(10,NULL),(11,NULL),(12,NULL),(13,NULL),(14,NULL),(15,NULL);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_rate` (
  `name` varchar(200) COLLATE utf8mb4_0900_bin NOT NULL,
  `token_at` bigint NOT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `inbox_rate` VALUES ('sms.send',1798933098709792);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_rate_turn` (
  `parked_id` bigint NOT NULL,
  `consumer` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `attempts` bigint NOT NULL,
  `name` varchar(200) COLLATE utf8mb4_0900_bin NOT NULL,
  `spacing` bigint NOT NULL,
  `turn_at` bigint NOT NULL,
  PRIMARY KEY (`parked_id`),
  KEY `name` (`name`,`spacing`,`turn_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `inbox_rate_turn` VALUES (9,'sms.send',0,'sms.send',30000000,1798933098959792),(10,'sms.send',0,'sms.send',30000000,1798933128959792),(11,'sms.send',0,'sms.send',30000000,1798933158959792);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_retention` (
  `only_row` tinyint(1) NOT NULL DEFAULT '1',
  `removed_until` datetime(6) NOT NULL,
  PRIMARY KEY (`only_row`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_saga` (
  `key` varchar(500) COLLATE utf8mb4_0900_bin NOT NULL,
  `saga` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `id` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `status` varchar(32) COLLATE utf8mb4_0900_bin NOT NULL DEFAULT 'not_started',
  `state` longtext COLLATE utf8mb4_0900_bin NOT NULL DEFAULT (_utf8mb4'null'),
  `state_version` bigint NOT NULL DEFAULT '0',
  `progress` longtext COLLATE utf8mb4_0900_bin NOT NULL DEFAULT (_utf8mb4'{}'),
  `timeouts` longtext COLLATE utf8mb4_0900_bin NOT NULL DEFAULT (_utf8mb4''),
  `due_at` datetime(6) DEFAULT NULL,
  `started_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  `ended_at` datetime(6) DEFAULT NULL,
  `overdue_at` datetime(6) DEFAULT NULL,
  `version` bigint NOT NULL DEFAULT '0',
  `idle_since` datetime(6) GENERATED ALWAYS AS ((case when (`status` <> _utf8mb4'running') then coalesce(`ended_at`,`started_at`) end)) STORED,
  PRIMARY KEY (`key`),
  KEY `inbox_saga_due` (`saga`,`due_at`),
  KEY `inbox_saga_running` (`status`,`saga`,`overdue_at`),
  KEY `inbox_saga_status` (`status`,`key`),
  KEY `inbox_saga_ended` (`idle_since`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_sequence` (
  `consumer` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `stream` varchar(500) COLLATE utf8mb4_0900_bin NOT NULL,
  `number` bigint DEFAULT NULL,
  `aggregate` text COLLATE utf8mb4_0900_bin,
  `occurred_at` datetime(6) DEFAULT NULL,
  `highest_early` bigint DEFAULT NULL,
  `changed_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  PRIMARY KEY (`consumer`,`stream`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_source` (
  `service` varchar(700) COLLATE utf8mb4_0900_bin NOT NULL,
  `last_id` bigint NOT NULL,
  PRIMARY KEY (`service`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `line` (
  `shop_id` varchar(191) COLLATE utf8mb4_0900_bin NOT NULL,
  `kind` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `place` bigint NOT NULL,
  `what` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `row_id` bigint NOT NULL AUTO_INCREMENT,
  PRIMARY KEY (`row_id`),
  KEY `line_shop_id_kind_index` (`shop_id`,`kind`)
) /*!50100 TABLESPACE `innodb_system` */ ENGINE=InnoDB AUTO_INCREMENT=15 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `line` VALUES ('blue','effect',0,'done: old answer ü',1),('green','effect',0,'note failure of refused',2),('blue','request',0,'settled 6f9186fd-95ea-8471-9330-149b19c43271',3),('blue','request',1,'operator d178fe85-ad37-827a-abb4-97b85636928e',4),('blue','request',2,'new-key 693b5a16-7288-8126-aca1-ca4066f6cfb3',5),('blue','request',3,'answered 4f1be99d-a6e2-82a8-8ef7-804389678e3b',6),('blue','request',4,'done 14e9dda0-b337-8a11-b7ab-6be06208e3b7',7),('blue','request',5,'refused 5ca945cd-54e0-8341-8da6-6e7f6eb6cf62',8),('blue','request',6,'text-1 282f88bd-aade-8af2-8208-9c6d5b3c1fd8',9),('blue','request',7,'text-2 989f0b77-4d79-8272-8617-0eb872fb2861',10),('blue','request',8,'asked bd15635a-918f-8535-8142-bb99557fbc31',11),('blue','request',9,'not-sent 92068030-3af7-8f85-9637-2e6ac2b4746f',12),('blue','request',10,'unknown c029fcb0-a2f5-88a7-95fe-a2aee356c79c',13),('blue','request',11,'claimed f64edb6e-ab29-8820-9cf0-8e9666bc8c0b',14);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_broker` (
  `only_row` tinyint(1) NOT NULL,
  `kind` varchar(32) COLLATE utf8mb4_0900_bin NOT NULL,
  PRIMARY KEY (`only_row`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `outbox_broker` VALUES (1,'database');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_counter` (
  `name` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `last_id` bigint unsigned NOT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_discarded_archive` (
  `id` bigint NOT NULL,
  `consumer` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `log_id` bigint DEFAULT NULL,
  `idempotency_key` varchar(500) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `causes` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `parked_at` datetime(6) NOT NULL,
  `discarded_at` datetime(6) NOT NULL,
  `occurred_nanos` int DEFAULT NULL,
  `message_id` binary(16) NOT NULL,
  `event_type` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `schema_version` bigint NOT NULL,
  `aggregate_type` longtext COLLATE utf8mb4_0900_bin,
  `aggregate_id` longtext COLLATE utf8mb4_0900_bin,
  `sequence` bigint DEFAULT NULL,
  `correlation_id` longtext COLLATE utf8mb4_0900_bin,
  `causation_id` longtext COLLATE utf8mb4_0900_bin,
  `producer` longtext COLLATE utf8mb4_0900_bin,
  `occurred_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  `traceparent` longtext COLLATE utf8mb4_0900_bin,
  `tracestate` longtext COLLATE utf8mb4_0900_bin,
  `headers` longtext COLLATE utf8mb4_0900_bin,
  `business_key` varchar(500) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `payload` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `archived_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_incident` (
  `kind` varchar(700) COLLATE utf8mb4_0900_bin NOT NULL,
  `detected_at` datetime(6) DEFAULT NULL,
  `detail` longtext COLLATE utf8mb4_0900_bin NOT NULL DEFAULT (_utf8mb4''),
  `position` bigint NOT NULL DEFAULT '0',
  `last_seen` longtext COLLATE utf8mb4_0900_bin NOT NULL DEFAULT (_utf8mb4''),
  PRIMARY KEY (`kind`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `outbox_incident` VALUES ('address',NULL,'',0,'(\"127.0.0.1\", None, 33972)/five'),('lost_commits',NULL,'',0,'80320c87-06ff-11f2-89f0-02fc000000011/1798933065 ');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_journal` (
  `id` bigint NOT NULL AUTO_INCREMENT,
  `instance` binary(16) NOT NULL,
  `from_position` bigint NOT NULL,
  `to_position` bigint NOT NULL,
  `messages` bigint NOT NULL,
  `published_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  PRIMARY KEY (`id`)
) ENGINE=InnoDB AUTO_INCREMENT=5 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `outbox_journal` VALUES (1,0x01A2D8C43354725CB7F165D309B9C353,1,7,7,'2027-01-02 23:37:46.782498'),(2,0x01A2D8C43354725CB7F165D309B9C353,8,10,3,'2027-01-02 23:37:52.290820'),(3,0x01A2D8C43354725CB7F165D309B9C353,11,15,5,'2027-01-02 23:38:19.491364'),(4,0x01A2D8C43354725CB7F165D309B9C353,16,17,2,'2027-01-02 23:38:19.872142');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_journal_archive` (
  `id` bigint NOT NULL,
  `instance` binary(16) NOT NULL,
  `from_position` bigint NOT NULL,
  `to_position` bigint NOT NULL,
  `messages` bigint NOT NULL,
  `published_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  `archived_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_lease` (
  `owner` binary(16) NOT NULL,
  `role` varchar(32) COLLATE utf8mb4_0900_bin NOT NULL,
  `started_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  `ends_at` datetime(6) NOT NULL,
  `published_at` datetime(6) DEFAULT NULL,
  `max_shards` smallint DEFAULT NULL,
  `consumer_list` bigint DEFAULT NULL,
  `handlers` longtext COLLATE utf8mb4_0900_bin,
  `process` longtext COLLATE utf8mb4_0900_bin NOT NULL DEFAULT (_utf8mb4''),
  `health` longtext COLLATE utf8mb4_0900_bin NOT NULL DEFAULT (_utf8mb4''),
  PRIMARY KEY (`owner`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_message` (
  `id` bigint NOT NULL AUTO_INCREMENT,
  `writer_slot` smallint NOT NULL,
  `shard` smallint DEFAULT NULL,
  `message_id` binary(16) NOT NULL DEFAULT (unhex(replace(uuid(),_utf8mb3'-',_utf8mb4''))),
  `event_type` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `schema_version` int NOT NULL DEFAULT '1',
  `aggregate_type` longtext COLLATE utf8mb4_0900_bin,
  `aggregate_id` longtext COLLATE utf8mb4_0900_bin,
  `sequence` bigint DEFAULT NULL,
  `correlation_id` longtext COLLATE utf8mb4_0900_bin,
  `causation_id` longtext COLLATE utf8mb4_0900_bin,
  `producer` longtext COLLATE utf8mb4_0900_bin,
  `occurred_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  `traceparent` longtext COLLATE utf8mb4_0900_bin,
  `tracestate` longtext COLLATE utf8mb4_0900_bin,
  `headers` longtext COLLATE utf8mb4_0900_bin,
  `business_key` varchar(500) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `payload` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `outbox_message_business_key` (`business_key`,`event_type`),
  KEY `outbox_message_correlation` (`correlation_id`(100)),
  KEY `outbox_message_occurred` (`occurred_at`),
  CONSTRAINT `outbox_message_chk_1` CHECK (((`shard` between 0 and 63) and (`schema_version` > 0))),
  CONSTRAINT `outbox_message_chk_2` CHECK (((`headers` is null) or json_valid(`headers`))),
  CONSTRAINT `outbox_message_chk_3` CHECK (((`aggregate_type` is null) = (`aggregate_id` is null)))
) ENGINE=InnoDB AUTO_INCREMENT=21 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `outbox_message` VALUES (1,233,55,0x01A2D8C433567778935866FAA897EF7D,'PayOut',1,'Order','operator',1,'01a2d8c4-3356-7778-9358-66faa897ef7d',NULL,'shop','2027-01-02 23:37:46.599608',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"operator\"}'),(2,234,34,0x01A2D8C4336F7429955445FACF9D68CA,'PayOut',1,'Order','settled',1,'01a2d8c4-336f-7429-9554-45facf9d68ca',NULL,'shop','2027-01-02 23:37:46.620705',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"settled\"}'),(3,234,11,0x01A2D8C4338A7094BD36D8015214F66C,'PayOut',1,'Order','new-key',1,'01a2d8c4-338a-7094-bd36-d8015214f66c',NULL,'shop','2027-01-02 23:37:46.643182',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"new-key\"}'),(4,234,29,0x01A2D8C4339D72A0AC6F110595EE160D,'Charge',1,'Order','done',1,'01a2d8c4-339d-72a0-ac6f-110595ee160d',NULL,'shop','2027-01-02 23:37:46.661614',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"done\"}'),(5,234,19,0x01A2D8C433B1708484268E2855C8FD41,'Charge',1,'Order','answered',1,'01a2d8c4-33b1-7084-8426-8e2855c8fd41',NULL,'shop','2027-01-02 23:37:46.678522',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"answered\"}'),(6,234,53,0x01A2D8C433B976289A0A545A66491BB2,'Charge',1,'Order','refused',1,'01a2d8c4-33b9-7628-9a0a-545a66491bb2',NULL,'shop','2027-01-02 23:37:46.683145',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"refused\"}'),(7,234,53,0x01A2D8C433BE7478AAD0EA577839433C,'Charge',1,'Order','refused',2,'01a2d8c4-33be-7478-aad0-ea577839433c',NULL,'shop','2027-01-02 23:37:46.688448',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"behind\"}'),(8,238,19,0x01A2D8C4353B76448245580A9E9742C5,'Noted',1,NULL,NULL,NULL,'01a2d8c4-33b9-7628-9a0a-545a66491bb2','01a2d8c4-33b9-7628-9a0a-545a66491bb2','shop','2027-01-02 23:37:47.072536',NULL,NULL,'{\"eventchain\":\"[[\\\"Charge -> charge (failed)\\\",1]]\",\"tenant\":\"green\"}','@green/failure%20of%20refused','{\"text\":\"failure of refused\"}'),(9,3,43,0x01A2D8C43D5972889A91389E1AE63D56,'Text',1,'Order','text-1',1,'01a2d8c4-3d59-7288-9a91-389e1ae63d56',NULL,'shop','2027-01-02 23:37:49.147357',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"text-1\"}'),(10,5,2,0x01A2D8C43DF97193A5426BB8C62AAD91,'Text',1,'Order','text-2',1,'01a2d8c4-3df9-7193-a542-6bb8c62aad91',NULL,'shop','2027-01-02 23:37:49.307532',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"text-2\"}'),(11,46,28,0x01A2D8C4B214714BA656D817360C719B,'Text',1,'Order','turn-1',1,'01a2d8c4-b214-714b-a656-d817360c719b',NULL,'shop','2027-01-02 23:38:19.029695',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"turn-1\"}'),(12,47,53,0x01A2D8C4B2AA70A58D30F49E2DBEFFD3,'Text',1,'Order','turn-2',1,'01a2d8c4-b2aa-70a5-8d30-f49e2dbeffd3',NULL,'shop','2027-01-02 23:38:19.180111',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"turn-2\"}'),(13,48,14,0x01A2D8C4B2C47171B27265F79C42D7FC,'Debit',1,'Order','asked',1,'01a2d8c4-b2c4-7171-b272-65f79c42d7fc',NULL,'shop','2027-01-02 23:38:19.205390',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"asked\"}'),(14,48,38,0x01A2D8C4B2C871EE97306C735204459D,'Charge',1,'Order','not-sent',1,'01a2d8c4-b2c8-71ee-9730-6c735204459d',NULL,'shop','2027-01-02 23:38:19.211643',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"not-sent\"}'),(15,49,7,0x01A2D8C4B36E72848B1C7D8172B921D4,'Charge',1,'Order','unknown',1,'01a2d8c4-b36e-7284-8b1c-7d8172b921d4',NULL,'shop','2027-01-02 23:38:19.375669',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"unknown\"}'),(16,51,8,0x01A2D8C4B4137018925A63E92916312F,'Charge',1,'Order','claimed',1,'01a2d8c4-b413-7018-925a-63e92916312f',NULL,'shop','2027-01-02 23:38:19.540444',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"claimed\"}'),(17,53,1,0x01A2D8C4B4B471B7BDA3EB6E5BD5197E,'Charge',1,'Order','waiting',1,'01a2d8c4-b4b4-71b7-bda3-eb6e5bd5197e',NULL,'shop','2027-01-02 23:38:19.701845',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"waiting\"}'),(18,77,63,0x01A2D8C4BDB07C8FAC8F66C3E78236D2,'LeapDay',1,'outbox.schedule','leap-day',1798933102,'01a2d8c4-bdb0-7c8f-ac8f-66c3e78236d2',NULL,'shop','2027-01-02 23:38:22.000000',NULL,NULL,'{\"outboxschedule\": \"Asia/Kolkata 30 2 29 2 *\"}',NULL,'{}'),(19,77,6,0x01A2D8C4BE52714D86BC0520C01D303E,'Noted',1,NULL,NULL,NULL,'01a2d8c4-be52-714d-86bc-0520c01d303e',NULL,'shop','2027-01-02 23:38:22.170859',NULL,NULL,'{\"tenant\":\"green\"}','@green/unread','{\"text\":\"unread\"}'),(20,77,19,0x01A2D8C4BE6A73548D503A14DDC91A19,'Noted',1,NULL,NULL,NULL,'01a2d8c4-be6a-7354-8d50-3a14ddc91a19',NULL,'shop','2027-01-02 23:38:22.190617',NULL,NULL,'{\"tenant\":\"blue\"}','@blue/tracked','{\"text\":\"tracked\"}');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_message_archive` (
  `id` bigint NOT NULL,
  `shard` smallint DEFAULT NULL,
  `message_id` binary(16) NOT NULL,
  `event_type` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `schema_version` bigint NOT NULL,
  `aggregate_type` longtext COLLATE utf8mb4_0900_bin,
  `aggregate_id` longtext COLLATE utf8mb4_0900_bin,
  `sequence` bigint DEFAULT NULL,
  `correlation_id` longtext COLLATE utf8mb4_0900_bin,
  `causation_id` longtext COLLATE utf8mb4_0900_bin,
  `producer` longtext COLLATE utf8mb4_0900_bin,
  `occurred_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  `traceparent` longtext COLLATE utf8mb4_0900_bin,
  `tracestate` longtext COLLATE utf8mb4_0900_bin,
  `headers` longtext COLLATE utf8mb4_0900_bin,
  `business_key` varchar(500) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `payload` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `archived_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_migration` (
  `version` bigint NOT NULL,
  `name` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `compatible_from` bigint DEFAULT NULL,
  `applied_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  PRIMARY KEY (`version`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `outbox_migration` VALUES (12,'outbox',1,'2027-01-02 23:37:45.829629'),(13,'requests',1,'2027-01-02 23:37:45.877241'),(14,'sequences',1,'2027-01-02 23:37:45.889285'),(15,'subscriptions',1,'2027-01-02 23:37:45.914650'),(16,'recurring',1,'2027-01-02 23:37:45.965484'),(17,'delays',1,'2027-01-02 23:37:46.000250'),(18,'settings',1,'2027-01-02 23:37:46.052964'),(19,'tenancy',1,'2027-01-02 23:37:46.062999'),(21,'rates',1,'2027-01-02 23:37:46.117045');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_operator_note` (
  `id` bigint NOT NULL AUTO_INCREMENT,
  `run` binary(16) NOT NULL,
  `action` varchar(32) COLLATE utf8mb4_0900_bin NOT NULL,
  `parked_id` bigint DEFAULT NULL,
  `saga_id` longtext COLLATE utf8mb4_0900_bin,
  `consumer` text COLLATE utf8mb4_0900_bin NOT NULL,
  `message_id` binary(16) NOT NULL,
  `event_type` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `operator` text COLLATE utf8mb4_0900_bin NOT NULL,
  `reason` text COLLATE utf8mb4_0900_bin NOT NULL,
  `noted_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  PRIMARY KEY (`id`),
  KEY `outbox_operator_note_message` (`message_id`),
  KEY `outbox_operator_note_run` (`run`,`id`)
) ENGINE=InnoDB AUTO_INCREMENT=4 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `outbox_operator_note` VALUES (1,0x01A2D8C4BE3771D591BF9D6BDC20A1A5,'happened',NULL,NULL,'pay-out',0x01A2D8C4336F7429955445FACF9D68CA,'PayOut','eve','the bank\'s statement','2027-01-02 23:38:22.136443'),(2,0x01A2D8C4BE457286A651F07D53C946D2,'did_not_happen',NULL,NULL,'pay-out',0x01A2D8C4338A7094BD36D8015214F66C,'PayOut','eve','the bank\'s statement','2027-01-02 23:38:22.150376'),(3,0x01A2D8C4BE517485A3939F82D13EF590,'raise_schedule',NULL,NULL,'leap-day',0x00000000000000000000000000000000,'','eve','a trial','2027-01-02 23:38:22.161463');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_operator_note_archive` (
  `id` bigint NOT NULL,
  `run` binary(16) NOT NULL,
  `action` varchar(32) COLLATE utf8mb4_0900_bin NOT NULL,
  `parked_id` bigint DEFAULT NULL,
  `saga_id` longtext COLLATE utf8mb4_0900_bin,
  `consumer` text COLLATE utf8mb4_0900_bin NOT NULL,
  `message_id` binary(16) NOT NULL,
  `event_type` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `operator` text COLLATE utf8mb4_0900_bin NOT NULL,
  `reason` text COLLATE utf8mb4_0900_bin NOT NULL,
  `noted_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  `archived_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

SET @saved_cs_client     = @@character_set_client;
/*!50503 SET character_set_client = utf8mb4 */;
/*!50001 CREATE VIEW `outbox_parked` AS SELECT 
 1 AS `id`,
 1 AS `consumer`,
 1 AS `lane`,
 1 AS `state`,
 1 AS `waits_for`,
 1 AS `waits_behind`,
 1 AS `attempts`,
 1 AS `failing_since`,
 1 AS `next_attempt_at`,
 1 AS `last_cause`,
 1 AS `cause_id`,
 1 AS `parked_at`,
 1 AS `discarded_at`,
 1 AS `log_id`,
 1 AS `idempotency_key`,
 1 AS `message_id`,
 1 AS `event_type`,
 1 AS `schema_version`,
 1 AS `aggregate_type`,
 1 AS `aggregate_id`,
 1 AS `sequence`,
 1 AS `correlation_id`,
 1 AS `causation_id`,
 1 AS `producer`,
 1 AS `occurred_at`,
 1 AS `occurred_nanos`,
 1 AS `traceparent`,
 1 AS `tracestate`,
 1 AS `headers`,
 1 AS `business_key`,
 1 AS `payload`*/;
SET character_set_client = @saved_cs_client;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_parked_attempt` (
  `id` bigint NOT NULL AUTO_INCREMENT,
  `parked_id` bigint NOT NULL,
  `attempt` bigint NOT NULL,
  `failed_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  `cause` text COLLATE utf8mb4_0900_bin NOT NULL,
  PRIMARY KEY (`id`),
  KEY `outbox_parked_attempt_of` (`parked_id`,`id`)
) ENGINE=InnoDB AUTO_INCREMENT=12 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `outbox_parked_attempt` VALUES (1,2,1,'2027-01-02 23:37:46.937814','the result of the request is unknown: no response'),(2,4,1,'2027-01-02 23:37:46.973571','the result of the request is unknown: no response'),(3,5,1,'2027-01-02 23:37:46.986774','the result of the request is unknown: no response'),(4,3,1,'2027-01-02 23:37:47.039614','a bug'),(5,1,1,'2027-01-02 23:37:47.064232','the request was rejected: no such account'),(6,2,2,'2027-01-02 23:37:48.952131','the result of external call 1 (bank.pay-out) is unknown; search for the key 6f9186fd-95ea-8471-9330-149b19c43271 at the provider, and settle the call'),(7,4,2,'2027-01-02 23:37:49.006906','the result of external call 3 (bank.pay-out) is unknown; search for the key d178fe85-ad37-827a-abb4-97b85636928e at the provider, and settle the call'),(8,5,2,'2027-01-02 23:37:49.013521','the result of external call 2 (bank.pay-out) is unknown; search for the key 693b5a16-7288-8126-aca1-ca4066f6cfb3 at the provider, and settle the call'),(9,12,1,'2027-01-02 23:38:19.287167','the result of the request is unknown: no response'),(10,13,1,'2027-01-02 23:38:19.291449','the request was not sent or not accepted: busy'),(11,14,1,'2027-01-02 23:38:19.436635','the result of the request is unknown: no response');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_parked_lane` (
  `consumer` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `lane` varchar(500) COLLATE utf8mb4_0900_bin NOT NULL,
  `shard` smallint DEFAULT NULL,
  `waits_for` varchar(32) COLLATE utf8mb4_0900_bin NOT NULL,
  `next_attempt_at` datetime(6) DEFAULT NULL,
  `attempts` bigint NOT NULL DEFAULT '0',
  `failing_since` datetime(6) DEFAULT NULL,
  `event_type` longtext COLLATE utf8mb4_0900_bin,
  `schema_version` bigint DEFAULT NULL,
  `failed_release` varchar(255) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `failed_id` bigint DEFAULT NULL,
  `cause_id` bigint DEFAULT NULL,
  PRIMARY KEY (`consumer`,`lane`),
  KEY `outbox_parked_lane_name` (`lane`,`consumer`),
  KEY `outbox_parked_lane_due` (`consumer`,`waits_for`,`next_attempt_at`),
  KEY `outbox_parked_lane_program` (`consumer`,`event_type`(200),`schema_version`,`failed_release`),
  KEY `outbox_parked_lane_dead` (`failed_id`,`waits_for`),
  KEY `outbox_parked_lane_cause` (`cause_id`,`failed_id`),
  KEY `outbox_parked_lane_cause_count` (`cause_id`,`consumer`,`waits_for`,`failed_id`),
  CONSTRAINT `outbox_parked_lane_chk_1` CHECK (((`next_attempt_at` is not null) = (`waits_for` = _utf8mb4'retry')))
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `outbox_parked_lane` VALUES ('charge','Orderanswered',NULL,'operator',NULL,1,'2027-01-02 23:37:47.033044','Charge',1,NULL,3,39619031202434),('charge','Orderclaimed',NULL,'retry','2027-01-02 23:38:59.583594',0,NULL,'Charge',1,NULL,15,NULL),('charge','Ordernot-sent',NULL,'retry','2027-01-02 23:39:04.290206',1,'2027-01-02 23:38:19.290206','Charge',1,NULL,13,168900450140709),('charge','Orderrefused',NULL,'operator',NULL,1,'2027-01-02 23:37:47.063135','Charge',1,NULL,1,161233542322910),('charge','Orderunknown',NULL,'retry','2027-01-02 23:39:04.435653',1,'2027-01-02 23:38:19.435653','Charge',1,NULL,14,80262868691404),('charge','Orderwaiting',NULL,'retry','2027-01-02 23:38:19.720838',0,NULL,'Charge',1,NULL,16,NULL),('debit','Orderasked',NULL,'retry','2027-01-02 23:39:04.285326',1,'2027-01-02 23:38:19.285326','Debit',1,NULL,12,80262868691404),('pay-out','Ordernew-key',NULL,'retry','2027-01-02 23:38:22.147493',0,NULL,'PayOut',1,NULL,5,144074385117672),('pay-out','Orderoperator',NULL,'operator',NULL,2,'2027-01-02 23:37:46.972870','PayOut',1,NULL,4,144074385117672),('pay-out','Ordersettled',NULL,'retry','2027-01-02 23:38:22.134555',0,NULL,'PayOut',1,NULL,2,144074385117672),('sms.send','Orderturn-1',NULL,'retry','2027-01-02 23:38:48.960997',0,NULL,'Text',1,NULL,10,NULL),('sms.send','Orderturn-2',NULL,'retry','2027-01-02 23:39:18.963741',0,NULL,'Text',1,NULL,11,NULL);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_parked_message` (
  `id` bigint NOT NULL AUTO_INCREMENT,
  `consumer` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `lane` varchar(500) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `log_id` bigint DEFAULT NULL,
  `call_id` bigint DEFAULT NULL,
  `idempotency_key` varchar(500) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `parked_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  `discarded_at` datetime(6) DEFAULT NULL,
  `occurred_nanos` int DEFAULT NULL,
  `message_id` binary(16) NOT NULL,
  `event_type` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `schema_version` bigint NOT NULL,
  `aggregate_type` longtext COLLATE utf8mb4_0900_bin,
  `aggregate_id` longtext COLLATE utf8mb4_0900_bin,
  `sequence` bigint DEFAULT NULL,
  `correlation_id` longtext COLLATE utf8mb4_0900_bin,
  `causation_id` longtext COLLATE utf8mb4_0900_bin,
  `producer` longtext COLLATE utf8mb4_0900_bin,
  `occurred_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  `traceparent` longtext COLLATE utf8mb4_0900_bin,
  `tracestate` longtext COLLATE utf8mb4_0900_bin,
  `headers` longtext COLLATE utf8mb4_0900_bin,
  `business_key` varchar(500) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `payload` longtext COLLATE utf8mb4_0900_bin NOT NULL,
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
  CONSTRAINT `outbox_parked_message_chk_1` CHECK (((`discarded_at` is not null) = (`lane` is null)))
) ENGINE=InnoDB AUTO_INCREMENT=17 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `outbox_parked_message` VALUES (1,'charge','Orderrefused',NULL,6,'@green/refused','2027-01-02 23:37:46.850597',NULL,683145000,0x01A2D8C433B976289A0A545A66491BB2,'Charge',1,'Order','refused',1,'01a2d8c4-33b9-7628-9a0a-545a66491bb2',NULL,'shop','2027-01-02 23:37:46.683145',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"refused\"}'),(2,'pay-out','Ordersettled',NULL,1,'@green/settled','2027-01-02 23:37:46.852148',NULL,620705000,0x01A2D8C4336F7429955445FACF9D68CA,'PayOut',1,'Order','settled',1,'01a2d8c4-336f-7429-9554-45facf9d68ca',NULL,'shop','2027-01-02 23:37:46.620705',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"settled\"}'),(3,'charge','Orderanswered',NULL,4,'@blue/answered','2027-01-02 23:37:46.852257',NULL,678522000,0x01A2D8C433B1708484268E2855C8FD41,'Charge',1,'Order','answered',1,'01a2d8c4-33b1-7084-8426-8e2855c8fd41',NULL,'shop','2027-01-02 23:37:46.678522',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"answered\"}'),(4,'pay-out','Orderoperator',NULL,3,'@green/operator','2027-01-02 23:37:46.856135',NULL,599608000,0x01A2D8C433567778935866FAA897EF7D,'PayOut',1,'Order','operator',1,'01a2d8c4-3356-7778-9358-66faa897ef7d',NULL,'shop','2027-01-02 23:37:46.599608',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"operator\"}'),(5,'pay-out','Ordernew-key',NULL,2,'@green/new-key','2027-01-02 23:37:46.856379',NULL,643182000,0x01A2D8C4338A7094BD36D8015214F66C,'PayOut',1,'Order','new-key',1,'01a2d8c4-338a-7094-bd36-d8015214f66c',NULL,'shop','2027-01-02 23:37:46.643182',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"new-key\"}'),(7,'charge','Orderrefused',NULL,NULL,'@green/behind','2027-01-02 23:37:46.882246',NULL,688448000,0x01A2D8C433BE7478AAD0EA577839433C,'Charge',1,'Order','refused',2,'01a2d8c4-33be-7478-aad0-ea577839433c',NULL,'shop','2027-01-02 23:37:46.688448',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"behind\"}'),(10,'sms.send','Orderturn-1',NULL,9,'@blue/turn-1','2027-01-02 23:38:19.042804',NULL,29695000,0x01A2D8C4B214714BA656D817360C719B,'Text',1,'Order','turn-1',1,'01a2d8c4-b214-714b-a656-d817360c719b',NULL,'shop','2027-01-02 23:38:19.029695',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"turn-1\"}'),(11,'sms.send','Orderturn-2',NULL,10,'@blue/turn-2','2027-01-02 23:38:19.187952',NULL,180111000,0x01A2D8C4B2AA70A58D30F49E2DBEFFD3,'Text',1,'Order','turn-2',1,'01a2d8c4-b2aa-70a5-8d30-f49e2dbeffd3',NULL,'shop','2027-01-02 23:38:19.180111',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"turn-2\"}'),(12,'debit','Orderasked',NULL,11,'@blue/asked','2027-01-02 23:38:19.222515',NULL,205390000,0x01A2D8C4B2C47171B27265F79C42D7FC,'Debit',1,'Order','asked',1,'01a2d8c4-b2c4-7171-b272-65f79c42d7fc',NULL,'shop','2027-01-02 23:38:19.205390',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"asked\"}'),(13,'charge','Ordernot-sent',NULL,12,'@blue/not-sent','2027-01-02 23:38:19.226323',NULL,211643000,0x01A2D8C4B2C871EE97306C735204459D,'Charge',1,'Order','not-sent',1,'01a2d8c4-b2c8-71ee-9730-6c735204459d',NULL,'shop','2027-01-02 23:38:19.211643',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"not-sent\"}'),(14,'charge','Orderunknown',NULL,13,'@blue/unknown','2027-01-02 23:38:19.390972',NULL,375669000,0x01A2D8C4B36E72848B1C7D8172B921D4,'Charge',1,'Order','unknown',1,'01a2d8c4-b36e-7284-8b1c-7d8172b921d4',NULL,'shop','2027-01-02 23:38:19.375669',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"unknown\"}'),(15,'charge','Orderclaimed',NULL,14,'@blue/claimed','2027-01-02 23:38:19.547922',NULL,540444000,0x01A2D8C4B4137018925A63E92916312F,'Charge',1,'Order','claimed',1,'01a2d8c4-b413-7018-925a-63e92916312f',NULL,'shop','2027-01-02 23:38:19.540444',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"order\":\"claimed\"}'),(16,'charge','Orderwaiting',NULL,NULL,'@green/waiting','2027-01-02 23:38:19.719128',NULL,701845000,0x01A2D8C4B4B471B7BDA3EB6E5BD5197E,'Charge',1,'Order','waiting',1,'01a2d8c4-b4b4-71b7-bda3-eb6e5bd5197e',NULL,'shop','2027-01-02 23:38:19.701845',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"order\":\"waiting\"}');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_recurring` (
  `name` varchar(700) COLLATE utf8mb4_0900_bin NOT NULL,
  `id` bigint NOT NULL AUTO_INCREMENT,
  `expression` text COLLATE utf8mb4_0900_bin NOT NULL,
  `time_zone` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `raises_missed` tinyint(1) NOT NULL,
  `event_type` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `schema_version` int NOT NULL,
  `payload` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `headers` longtext COLLATE utf8mb4_0900_bin,
  `producer` text COLLATE utf8mb4_0900_bin NOT NULL,
  `next_at` datetime(6) NOT NULL,
  `last_at` datetime(6) DEFAULT NULL,
  `fingerprint` varchar(255) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `declared_until` datetime(6) DEFAULT NULL,
  `problem` text COLLATE utf8mb4_0900_bin,
  PRIMARY KEY (`name`),
  KEY `id` (`id`),
  KEY `outbox_recurring_due` (`next_at`),
  KEY `outbox_recurring_invalid` (`problem`(1)),
  CONSTRAINT `outbox_recurring_chk_1` CHECK (((`schema_version` > 0) and ((`headers` is null) or json_valid(`headers`)))),
  CONSTRAINT `outbox_recurring_chk_2` CHECK (((`declared_until` is null) = (`fingerprint` is null)))
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `outbox_recurring` VALUES ('leap-day',1,'30 2 29 2 *','Asia/Kolkata',0,'LeapDay',1,'{}',NULL,'shop','2028-02-28 21:00:00.000000','2027-01-02 23:38:22.000000','11695d60548819df873df0f890a13d12','2027-01-02 23:38:46.719874',NULL);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_request` (
  `id` binary(16) NOT NULL,
  `fingerprint` binary(16) NOT NULL,
  `operation` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `answer` longtext COLLATE utf8mb4_0900_bin NOT NULL DEFAULT (_utf8mb4''),
  `claimed_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  PRIMARY KEY (`id`),
  KEY `outbox_request_claimed_at` (`claimed_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_retention` (
  `subject` varchar(32) COLLATE utf8mb4_0900_bin NOT NULL,
  `consumer` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `age` bigint NOT NULL,
  `at_least` bigint NOT NULL,
  `archives` tinyint(1) NOT NULL,
  `declared_at` datetime(6) NOT NULL,
  PRIMARY KEY (`subject`,`consumer`,`age`,`at_least`,`archives`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `outbox_retention` VALUES ('dead_letters','',9223372036854775807,0,0,'2027-01-02 23:37:46.562901'),('inbox','',1576800000000,0,0,'2027-01-02 23:37:46.562383'),('inbox','note',3153600000000,0,0,'2027-01-02 23:37:46.563183'),('journal','',1576800000000,0,0,'2027-01-02 23:37:46.562003'),('outbox','',1576800000000,0,0,'2027-01-02 23:37:46.561507'),('requests','',1576800000000,0,0,'2027-01-02 23:37:46.562673');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_routing` (
  `source` varchar(32) COLLATE utf8mb4_0900_bin NOT NULL,
  `routing` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  PRIMARY KEY (`source`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_scheduled` (
  `id` bigint NOT NULL AUTO_INCREMENT,
  `due_at` datetime(6) NOT NULL,
  `shard` smallint DEFAULT NULL,
  `message_id` binary(16) NOT NULL DEFAULT (unhex(replace(uuid(),_utf8mb3'-',_utf8mb4''))),
  `event_type` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `schema_version` int NOT NULL DEFAULT '1',
  `aggregate_type` longtext COLLATE utf8mb4_0900_bin,
  `aggregate_id` longtext COLLATE utf8mb4_0900_bin,
  `sequence` bigint DEFAULT NULL,
  `correlation_id` longtext COLLATE utf8mb4_0900_bin,
  `causation_id` longtext COLLATE utf8mb4_0900_bin,
  `producer` longtext COLLATE utf8mb4_0900_bin,
  `occurred_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  `traceparent` longtext COLLATE utf8mb4_0900_bin,
  `tracestate` longtext COLLATE utf8mb4_0900_bin,
  `headers` longtext COLLATE utf8mb4_0900_bin,
  `business_key` varchar(500) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `payload` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `row_key` binary(16) NOT NULL DEFAULT (coalesce(unhex(left(sha2(concat(char_length(`event_type`),_utf8mb4':',`event_type`,`business_key`),256),32)),`message_id`)),
  PRIMARY KEY (`row_key`),
  KEY `id` (`id`),
  KEY `outbox_scheduled_business_key` (`business_key`,`event_type`),
  KEY `outbox_scheduled_correlation` (`correlation_id`(100)),
  KEY `outbox_scheduled_due` (`due_at`,`id`),
  CONSTRAINT `outbox_scheduled_chk_1` CHECK (((`shard` between 0 and 63) and (`schema_version` > 0))),
  CONSTRAINT `outbox_scheduled_chk_2` CHECK (((`headers` is null) or json_valid(`headers`))),
  CONSTRAINT `outbox_scheduled_chk_3` CHECK (((`aggregate_type` is null) = (`aggregate_id` is null)))
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `outbox_scheduled` VALUES (2,'2076-12-20 23:38:22.176659',1,0x01A2D8C4BE60721F8314447C7EDDB485,'Noted',1,NULL,NULL,NULL,'01a2d8c4-be60-721f-8314-447c7eddb485',NULL,'shop','2027-01-02 23:38:22.181380',NULL,NULL,'{\"tenant\":\"green\"}','@green/far','{\"text\":\"far\"}',0x67B9BB8C61CEF784398C187E2C158317),(1,'2027-01-02 23:38:23.175951',16,0x01A2D8C4BE5B7688BCC469A849A260C7,'Noted',1,NULL,NULL,NULL,'01a2d8c4-be5b-7688-bcc4-69a849a260c7',NULL,'shop','2027-01-02 23:38:22.175951',NULL,NULL,'{\"tenant\":\"green\"}','@green/soon','{\"text\":\"soon\"}',0xA3810F4C05E45D2B46F9A808EB0EF17E);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_shard` (
  `shard` smallint NOT NULL,
  `position` bigint NOT NULL DEFAULT '0',
  `epoch` bigint NOT NULL DEFAULT '0',
  `owner` binary(16) DEFAULT NULL,
  `anchor_position` bigint DEFAULT '0',
  `anchor_id` bigint NOT NULL DEFAULT '0',
  `anchor_message_id` binary(16) DEFAULT NULL,
  `lowest_id` bigint NOT NULL DEFAULT '1',
  `anchored_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  `parkings` bigint NOT NULL DEFAULT '0',
  PRIMARY KEY (`shard`),
  KEY `owner` (`owner`),
  CONSTRAINT `outbox_shard_ibfk_1` FOREIGN KEY (`owner`) REFERENCES `outbox_lease` (`owner`) ON DELETE SET NULL
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `outbox_shard` VALUES (0,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(1,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(2,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(3,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(4,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(5,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(6,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(7,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(8,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(9,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(10,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(11,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(12,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(13,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(14,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(15,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(16,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(17,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(18,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(19,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(20,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(21,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(22,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(23,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(24,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(25,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(26,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(27,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(28,10,1,NULL,10,10,0x01A2D8C43DF97193A5426BB8C62AAD91,1,'2027-01-02 23:37:52.296636',0),(29,10,1,NULL,10,10,0x01A2D8C43DF97193A5426BB8C62AAD91,1,'2027-01-02 23:37:52.296636',0),(30,10,1,NULL,10,10,0x01A2D8C43DF97193A5426BB8C62AAD91,1,'2027-01-02 23:37:52.296636',0),(31,10,1,NULL,10,10,0x01A2D8C43DF97193A5426BB8C62AAD91,1,'2027-01-02 23:37:52.296636',0),(32,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(33,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(34,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(35,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(36,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(37,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(38,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(39,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(40,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(41,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(42,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(43,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(44,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(45,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(46,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(47,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(48,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(49,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(50,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(51,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(52,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(53,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(54,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(55,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(56,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(57,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(58,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(59,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(60,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(61,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(62,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0),(63,11,1,NULL,11,15,0x01A2D8C4B36E72848B1C7D8172B921D4,1,'2027-01-02 23:38:19.518737',0);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_slot` (
  `slot` smallint NOT NULL,
  PRIMARY KEY (`slot`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `outbox_slot` VALUES (0),(1),(2),(3),(4),(5),(6),(7),(8),(9),(10),(11),(12),(13),(14),(15),(16),(17),(18),(19),(20),(21),(22),(23),(24),(25),(26),(27),(28),(29),(30),(31),(32),(33),(34),(35),(36),(37),(38),(39),(40),(41),(42),(43),(44),(45),(46),(47),(48),(49),(50),(51),(52),(53),(54),(55),(56),(57),(58),(59),(60),(61),(62),(63),(64),(65),(66),(67),(68),(69),(70),(71),(72),(73),(74),(75),(76),(77),(78),(79),(80),(81),(82),(83),(84),(85),(86),(87),(88),(89),(90),(91),(92),(93),(94),(95),(96),(97),(98),(99),(100),(101),(102),(103),(104),(105),(106),(107),(108),(109),(110),(111),(112),(113),(114),(115),(116),(117),(118),(119),(120),(121),(122),(123),(124),(125),(126),(127),(128),(129),(130),(131),(132),(133),(134),(135),(136),(137),(138),(139),(140),(141),(142),(143),(144),(145),(146),(147),(148),(149),(150),(151),(152),(153),(154),(155),(156),(157),(158),(159),(160),(161),(162),(163),(164),(165),(166),(167),(168),(169),(170),(171),(172),(173),(174),(175),(176),(177),(178),(179),(180),(181),(182),(183),(184),(185),(186),(187),(188),(189),(190),(191),(192),(193),(194),(195),(196),(197),(198),(199),(200),(201),(202),(203),(204),(205),(206),(207),(208),(209),(210),(211),(212),(213),(214),(215),(216),(217),(218),(219),(220),(221),(222),(223),(224),(225),(226),(227),(228),(229),(230),(231),(232),(233),(234),(235),(236),(237),(238),(239),(240),(241),(242),(243),(244),(245),(246),(247),(248),(249),(250),(251),(252),(253),(254),(255);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_start` (
  `only_row` tinyint(1) NOT NULL DEFAULT '1',
  `position` bigint NOT NULL,
  `first_id` bigint DEFAULT NULL,
  PRIMARY KEY (`only_row`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `outbox_start` VALUES (1,0,1);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_subscription` (
  `consumer_group` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `consumer` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `partition` smallint NOT NULL,
  `state` varchar(32) COLLATE utf8mb4_0900_bin NOT NULL DEFAULT 'reading',
  `position` bigint NOT NULL,
  `epoch` bigint NOT NULL DEFAULT '0',
  `inbox` bigint DEFAULT NULL,
  `active_until` datetime(6) DEFAULT NULL,
  `anchor_id` bigint DEFAULT NULL,
  `anchor_message_id` binary(16) DEFAULT NULL,
  PRIMARY KEY (`consumer_group`,`consumer`,`partition`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `outbox_subscription` VALUES ('shop','',0,'reading',17,1,1798933066518317,'2027-01-02 23:38:19.879027',17,0x01A2D8C4B4B471B7BDA3EB6E5BD5197E),('shop','',1,'reading',17,1,1798933066518317,'2027-01-02 23:38:19.879027',17,0x01A2D8C4B4B471B7BDA3EB6E5BD5197E),('shop','',2,'reading',17,1,1798933066518317,'2027-01-02 23:38:19.879027',17,0x01A2D8C4B4B471B7BDA3EB6E5BD5197E),('shop','',3,'reading',17,1,1798933066518317,'2027-01-02 23:38:19.879027',17,0x01A2D8C4B4B471B7BDA3EB6E5BD5197E),('shop','',4,'reading',17,1,1798933066518317,'2027-01-02 23:38:19.879027',17,0x01A2D8C4B4B471B7BDA3EB6E5BD5197E),('shop','',5,'reading',17,1,1798933066518317,'2027-01-02 23:38:19.879027',17,0x01A2D8C4B4B471B7BDA3EB6E5BD5197E),('shop','',6,'reading',17,1,1798933066518317,'2027-01-02 23:38:19.879027',17,0x01A2D8C4B4B471B7BDA3EB6E5BD5197E),('shop','',7,'reading',17,1,1798933066518317,'2027-01-02 23:38:19.879027',17,0x01A2D8C4B4B471B7BDA3EB6E5BD5197E),('shop','',8,'reading',17,1,1798933066518317,'2027-01-02 23:38:19.879027',17,0x01A2D8C4B4B471B7BDA3EB6E5BD5197E),('shop','',9,'reading',17,1,1798933066518317,'2027-01-02 23:38:19.879027',17,0x01A2D8C4B4B471B7BDA3EB6E5BD5197E),('shop','',10,'reading',17,1,1798933066518317,'2027-01-02 23:38:19.879027',17,0x01A2D8C4B4B471B7BDA3EB6E5BD5197E),('shop','',11,'reading',17,1,1798933066518317,'2027-01-02 23:38:19.879027',17,0x01A2D8C4B4B471B7BDA3EB6E5BD5197E),('shop','',12,'reading',17,1,1798933066518317,'2027-01-02 23:38:19.879027',17,0x01A2D8C4B4B471B7BDA3EB6E5BD5197E),('shop','',13,'reading',17,1,1798933066518317,'2027-01-02 23:38:19.879027',17,0x01A2D8C4B4B471B7BDA3EB6E5BD5197E),('shop','',14,'reading',17,1,1798933066518317,'2027-01-02 23:38:19.879027',17,0x01A2D8C4B4B471B7BDA3EB6E5BD5197E),('shop','',15,'reading',17,1,1798933066518317,'2027-01-02 23:38:19.879027',17,0x01A2D8C4B4B471B7BDA3EB6E5BD5197E);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_tenancy` (
  `only_row` tinyint(1) NOT NULL,
  `header` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `default_tenant` varchar(255) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  PRIMARY KEY (`only_row`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `outbox_tenancy` VALUES (1,'tenant',NULL);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `shop` (
  `id` varchar(191) COLLATE utf8mb4_0900_bin NOT NULL,
  `plan` smallint NOT NULL,
  `tracked` json DEFAULT NULL,
  `version` bigint NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `shop` VALUES ('blue',1,'{\"events\": [{\"id\": \"01a2d8c4-be6a-7354-8d50-3a14ddc91a19\", \"key\": null}], \"consumer\": \"note\"}',3),('green',20,'null',2);
/*!50001 DROP VIEW IF EXISTS `outbox_parked`*/;
/*!50001 SET @saved_cs_client          = @@character_set_client */;
/*!50001 SET @saved_cs_results         = @@character_set_results */;
/*!50001 SET @saved_col_connection     = @@collation_connection */;
/*!50001 SET character_set_client      = utf8mb4 */;
/*!50001 SET character_set_results     = utf8mb4 */;
/*!50001 SET collation_connection      = utf8mb4_0900_ai_ci */;
/*!50001 CREATE ALGORITHM=UNDEFINED */
/*!50013 SQL SECURITY INVOKER */
/*!50001 VIEW `outbox_parked` AS select `message`.`id` AS `id`,nullif(`message`.`consumer`,'@relay') AS `consumer`,`message`.`lane` AS `lane`,(case when (`message`.`lane` is null) then 'discarded' when (`lane`.`waits_for` in ('operator','other_release')) then 'dead' when ((`lane`.`waits_for` = 'retry') and (`lane`.`attempts` > 0)) then 'retrying' else 'waiting' end) AS `state`,`lane`.`waits_for` AS `waits_for`,nullif(`oldest`.`id`,`message`.`id`) AS `waits_behind`,coalesce(if((`message`.`lane` is null),`failure`.`attempt`,`lane`.`attempts`),0) AS `attempts`,`lane`.`failing_since` AS `failing_since`,`lane`.`next_attempt_at` AS `next_attempt_at`,`failure`.`cause` AS `last_cause`,(case when (`lane`.`attempts` > 0) then `lane`.`cause_id` end) AS `cause_id`,`message`.`parked_at` AS `parked_at`,`message`.`discarded_at` AS `discarded_at`,`message`.`log_id` AS `log_id`,`message`.`idempotency_key` AS `idempotency_key`,`message`.`message_id` AS `message_id`,`message`.`event_type` AS `event_type`,`message`.`schema_version` AS `schema_version`,`message`.`aggregate_type` AS `aggregate_type`,`message`.`aggregate_id` AS `aggregate_id`,`message`.`sequence` AS `sequence`,`message`.`correlation_id` AS `correlation_id`,`message`.`causation_id` AS `causation_id`,`message`.`producer` AS `producer`,`message`.`occurred_at` AS `occurred_at`,`message`.`occurred_nanos` AS `occurred_nanos`,`message`.`traceparent` AS `traceparent`,`message`.`tracestate` AS `tracestate`,`message`.`headers` AS `headers`,`message`.`business_key` AS `business_key`,`message`.`payload` AS `payload` from (((`outbox_parked_message` `message` left join `outbox_parked_message` `oldest` on((`oldest`.`id` = (select `head`.`id` from `outbox_parked_message` `head` FORCE INDEX (`outbox_parked_message_lane`) where ((`head`.`consumer` = `message`.`consumer`) and (`head`.`lane` = `message`.`lane`)) order by `head`.`id` limit 1)))) left join `outbox_parked_lane` `lane` on(((`lane`.`consumer` = `message`.`consumer`) and (`lane`.`lane` = `message`.`lane`) and (`oldest`.`id` = `message`.`id`)))) left join `outbox_parked_attempt` `failure` on((`failure`.`id` = (select max(`outbox_parked_attempt`.`id`) from `outbox_parked_attempt` where (`outbox_parked_attempt`.`parked_id` = `message`.`id`))))) */;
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

