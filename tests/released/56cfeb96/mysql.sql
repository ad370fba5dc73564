-- A MySQL database that "v4_program write" filled on main 56cfeb96. "v4_program read" must pass on a copy of it.
-- Restore into an empty utf8mb4 database: mysql DATABASE < this file. It is plain SQL from mysqldump 8.4.2, without
-- comments and the definer of the view. MariaDB refuses it, because it lacks the collation.
-- It holds: 2 fleets of two tenants with separate keys, with sets of ids, nested children (one archived) and enums with
-- data; a reader of the outbox with 3 unread events, and a consumer that has not read its history yet; a declared and a
-- committed schedule, and an unread tick; a stored rejection; a dead letter and 2 running sagas with a timeout, all with
-- encrypted fields; 2 scheduled events (due, and in 50 years). STORED in program.rs has the exact list.
-- The key store is in the same database: two keys, and one erased subject.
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
CREATE TABLE `effect` (
  `fleet_id` varchar(191) COLLATE utf8mb4_0900_bin NOT NULL,
  `what` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `row_id` bigint NOT NULL AUTO_INCREMENT,
  PRIMARY KEY (`row_id`),
  KEY `effect_fleet_id_index` (`fleet_id`),
  CONSTRAINT `effect_ibfk_1` FOREIGN KEY (`fleet_id`) REFERENCES `fleet` (`id`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `effect` VALUES ('blue','mail ada@example.com',1);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `fleet` (
  `id` varchar(191) COLLATE utf8mb4_0900_bin NOT NULL,
  `version` bigint NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `fleet` VALUES ('blue',9);
INSERT INTO `fleet` VALUES ('green',4);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `fleet_driver` (
  `fleet_id` varchar(191) COLLATE utf8mb4_0900_bin NOT NULL,
  `driver_id` bigint NOT NULL,
  PRIMARY KEY (`fleet_id`,`driver_id`),
  CONSTRAINT `fleet_driver_ibfk_1` FOREIGN KEY (`fleet_id`) REFERENCES `fleet` (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `fleet_driver` VALUES ('blue',3);
INSERT INTO `fleet_driver` VALUES ('blue',7);
INSERT INTO `fleet_driver` VALUES ('green',3);
INSERT INTO `fleet_driver` VALUES ('green',5);
INSERT INTO `fleet_driver` VALUES ('green',7);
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
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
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
) ENGINE=InnoDB AUTO_INCREMENT=12 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_consumer` (`id`, `consumer`, `event_type`, `oldest_version`, `newest_version`, `registered_at`, `seen_at`, `ended_at`) VALUES (1,'payment','@timeout',1,1,'2027-01-01 13:11:22.197604','2027-01-01 13:11:23.194013',NULL);
INSERT INTO `inbox_consumer` (`id`, `consumer`, `event_type`, `oldest_version`, `newest_version`, `registered_at`, `seen_at`, `ended_at`) VALUES (2,'mail','Billed',1,1,'2027-01-01 13:11:22.197604','2027-01-01 13:11:23.194013',NULL);
INSERT INTO `inbox_consumer` (`id`, `consumer`, `event_type`, `oldest_version`, `newest_version`, `registered_at`, `seen_at`, `ended_at`) VALUES (3,'payment','Billed',1,1,'2027-01-01 13:11:22.197604','2027-01-01 13:11:23.194013',NULL);
INSERT INTO `inbox_consumer` (`id`, `consumer`, `event_type`, `oldest_version`, `newest_version`, `registered_at`, `seen_at`, `ended_at`) VALUES (4,'due','Due',1,1,'2027-01-01 13:11:22.197604','2027-01-01 13:11:23.194013',NULL);
INSERT INTO `inbox_consumer` (`id`, `consumer`, `event_type`, `oldest_version`, `newest_version`, `registered_at`, `seen_at`, `ended_at`) VALUES (5,'dun','Dunned',1,1,'2027-01-01 13:11:22.197604','2027-01-01 13:11:23.194013',NULL);
INSERT INTO `inbox_consumer` (`id`, `consumer`, `event_type`, `oldest_version`, `newest_version`, `registered_at`, `seen_at`, `ended_at`) VALUES (6,'inspect','Inspected',1,1,'2027-01-01 13:11:22.197604','2027-01-01 13:11:23.194013',NULL);
INSERT INTO `inbox_consumer` (`id`, `consumer`, `event_type`, `oldest_version`, `newest_version`, `registered_at`, `seen_at`, `ended_at`) VALUES (7,'leap','LeapDay',1,1,'2027-01-01 13:11:22.197604','2027-01-01 13:11:23.194013',NULL);
INSERT INTO `inbox_consumer` (`id`, `consumer`, `event_type`, `oldest_version`, `newest_version`, `registered_at`, `seen_at`, `ended_at`) VALUES (8,'history','@history',0,0,'2027-01-01 13:11:23.189767','2027-01-01 13:11:23.189767','2027-01-01 13:11:23.189767');
INSERT INTO `inbox_consumer` (`id`, `consumer`, `event_type`, `oldest_version`, `newest_version`, `registered_at`, `seen_at`, `ended_at`) VALUES (9,'history','Inspected',1,1,'2027-01-01 13:11:23.194013','2027-01-01 13:11:23.194013',NULL);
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
INSERT INTO `inbox_group` VALUES (1,'depot','2027-01-01 13:11:22.196530',2);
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
INSERT INTO `inbox_message` VALUES ('inspect','@blue/1',0x01A2D16058AE73AFABE4A45CBD9FE392,'Inspected','2027-01-01 13:11:22.542427',8803310076427844323);
INSERT INTO `inbox_message` VALUES ('inspect','@blue/2',0x01A2D16058C57371B6E0C2E2C077591D,'Inspected','2027-01-01 13:11:22.598936',4706158603973678042);
INSERT INTO `inbox_message` VALUES ('mail','@blue/1',0x01A2D16058AE73AFABE4A45DAC1F813B,'Billed','2027-01-01 13:11:22.557984',468655053778740259);
INSERT INTO `inbox_message` VALUES ('payment','payment/%40blue%2F1:01a2d160-58ae-73af-abe4-a45dac1f813b',0x01A2D16058AE73AFABE4A45DAC1F813B,'Billed','2027-01-01 13:11:22.581782',3528203797789643858);
INSERT INTO `inbox_message` VALUES ('payment','payment/%40blue%2F2:01a2d160-58c5-7371-b6e0-c2e3c7b31806',0x01A2D16058C57371B6E0C2E3C7B31806,'Billed','2027-01-01 13:11:22.665512',3236537433830797540);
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
INSERT INTO `inbox_saga` (`key`, `saga`, `id`, `status`, `state`, `state_version`, `progress`, `timeouts`, `due_at`, `started_at`, `ended_at`, `overdue_at`, `version`) VALUES ('payment/%40blue%2F1','payment','@blue/1','running','{\"email\":\"pd1.c708fd15de27c25855f85b6caa1cf36a.eZHADCpUXBvHtuM0PqNt-0RBCTQ5JgUAQ-Fn5SvwAfCgdOGnNkxpbh2IDs7aopB0k5hZPKU6P_06BoBZIHvUI0bFCVz2b287BFfdAPCHtpHr7xiiAsxl31MzeE7Nh7vn9kf9E7qtVnk\"}',1,'{\"id\":\"1\",\"run\":\"01a2d160-58ae-73af-abe4-a45dac1f813b\",\"correlation_id\":\"01a2d160-58ae-73af-abe4-a45cbd9fe392\",\"headers\":[[\"tenant\",\"blue\"]],\"sequence\":0,\"timeouts\":[{\"name\":\"not_paid\",\"after\":315360000000,\"message\":null}],\"undos\":[],\"is_compensated\":false,\"has_parked\":false}','not_paid','2036-12-29 13:11:22.589000','2027-01-01 13:11:22.589000',NULL,NULL,1);
INSERT INTO `inbox_saga` (`key`, `saga`, `id`, `status`, `state`, `state_version`, `progress`, `timeouts`, `due_at`, `started_at`, `ended_at`, `overdue_at`, `version`) VALUES ('payment/%40blue%2F2','payment','@blue/2','running','{\"email\":\"pd1.0ea9e0894ea1df116aa464593f59dd03.vfWkDrcrksfi4sxaTVQLm-GAr3vhu7fac0iaeGsDfsch6wRV5uE2zIJuPb9NuN91hbSxxKbst_GV-s8UjAftEbPvAVY88IVE2CCq37fDgLbdqWYharz0EDNEHb-NwdHaZGyUaqjt-2g\"}',1,'{\"id\":\"2\",\"run\":\"01a2d160-58c5-7371-b6e0-c2e3c7b31806\",\"correlation_id\":\"01a2d160-58c5-7371-b6e0-c2e2c077591d\",\"headers\":[[\"tenant\",\"blue\"]],\"sequence\":0,\"timeouts\":[{\"name\":\"not_paid\",\"after\":315360000000,\"message\":null}],\"undos\":[],\"is_compensated\":false,\"has_parked\":false}','not_paid','2036-12-29 13:11:22.672000','2027-01-01 13:11:22.672000',NULL,NULL,1);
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
CREATE TABLE `inspection` (
  `vehicle_id` bigint NOT NULL,
  `line` bigint NOT NULL,
  `job` bigint NOT NULL,
  `row_id` bigint NOT NULL AUTO_INCREMENT,
  PRIMARY KEY (`row_id`),
  KEY `inspection_vehicle_id_index` (`vehicle_id`),
  CONSTRAINT `inspection_ibfk_1` FOREIGN KEY (`vehicle_id`) REFERENCES `vehicle` (`id`)
) ENGINE=InnoDB AUTO_INCREMENT=7 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inspection` VALUES (1,0,9,1);
INSERT INTO `inspection` VALUES (2,0,8,2);
INSERT INTO `inspection` VALUES (2,1,6,3);
INSERT INTO `inspection` VALUES (3,0,5,4);
INSERT INTO `inspection` VALUES (1,1,1,5);
INSERT INTO `inspection` VALUES (1,2,2,6);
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
INSERT INTO `outbox_incident` VALUES ('address',NULL,'',0,'(\"127.0.0.1\", None, 23555)/depot');
INSERT INTO `outbox_incident` VALUES ('lost_commits',NULL,'',0,'d06b8a11-05e4-11f2-94ea-02fc000000011/1798809081 ');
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
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_journal` VALUES (1,0x01A2D160597B72108CD2081686FE295A,1,4,4,'2027-01-01 13:11:22.431395');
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
) ENGINE=InnoDB AUTO_INCREMENT=8 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_message` VALUES (1,196,9,0x01A2D16058AE73AFABE4A45CBD9FE392,'Inspected',1,'Fleet','blue',2,'01a2d160-58ae-73af-abe4-a45cbd9fe392',NULL,'depot','2027-01-01 13:11:22.034614',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"job\":1}');
INSERT INTO `outbox_message` VALUES (2,196,9,0x01A2D16058AE73AFABE4A45DAC1F813B,'Billed',1,'Fleet','blue',3,'01a2d160-58ae-73af-abe4-a45cbd9fe392',NULL,'depot','2027-01-01 13:11:22.034614',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"job\":1,\"email\":\"pd1.c708fd15de27c25855f85b6caa1cf36a.eZHADCpUXBvHtuM0PqNt-0RBCTQ5JgUAQ-Fn5SvwAfCgdOGnNkxpbh2IDs7aopB0k5hZPKU6P_06BoBZIHvUI0bFCVz2b287BFfdAPCHtpHr7xiiAsxl31MzeE7Nh7vn9kf9E7qtVnk\"}');
INSERT INTO `outbox_message` VALUES (3,196,9,0x01A2D16058C57371B6E0C2E2C077591D,'Inspected',1,'Fleet','blue',4,'01a2d160-58c5-7371-b6e0-c2e2c077591d',NULL,'depot','2027-01-01 13:11:22.057464',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"job\":2}');
INSERT INTO `outbox_message` VALUES (4,196,9,0x01A2D16058C57371B6E0C2E3C7B31806,'Billed',1,'Fleet','blue',5,'01a2d160-58c5-7371-b6e0-c2e2c077591d',NULL,'depot','2027-01-01 13:11:22.057464',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"job\":2,\"email\":\"pd1.0ea9e0894ea1df116aa464593f59dd03.vfWkDrcrksfi4sxaTVQLm-GAr3vhu7fac0iaeGsDfsch6wRV5uE2zIJuPb9NuN91hbSxxKbst_GV-s8UjAftEbPvAVY88IVE2CCq37fDgLbdqWYharz0EDNEHb-NwdHaZGyUaqjt-2g\"}');
INSERT INTO `outbox_message` VALUES (5,209,53,0x01A2D1605DAC7529ADFFD232B21BDE45,'Inspected',1,'Fleet','green',2,'01a2d160-5dac-7529-adff-d232b21bde45',NULL,'depot','2027-01-01 13:11:23.312828',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"job\":1}');
INSERT INTO `outbox_message` VALUES (6,209,53,0x01A2D1605DAC7529ADFFD233E47A5CDE,'Billed',1,'Fleet','green',3,'01a2d160-5dac-7529-adff-d232b21bde45',NULL,'depot','2027-01-01 13:11:23.312828',NULL,NULL,'{\"tenant\":\"green\"}',NULL,'{\"job\":1,\"email\":\"pd1.8d83f59aeeb24d79fdfa93103fedaf2b.Ybc2bN7Rp3NCXpi_dsulAslDtJDTOmuOfajru3DlQ2VV56MPLwykoadOsUWeZbejkzjOoxWox2k0_aMXCe2Ov3s3dAUOQzREBS2_vBYkWmjZhIEDdP4QWput9zQW0exlrUeynu0JuRA\"}');
INSERT INTO `outbox_message` VALUES (7,209,63,0x01A2D1605C787639959208C093BE392D,'LeapDay',1,'outbox.schedule','leap-day',1798809083,'01a2d160-5c78-7639-9592-08c093be392d',NULL,'depot','2027-01-01 13:11:23.000000',NULL,NULL,NULL,NULL,'{}');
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
INSERT INTO `outbox_migration` VALUES (12,'outbox',1,'2027-01-01 13:11:21.736851');
INSERT INTO `outbox_migration` VALUES (13,'requests',1,'2027-01-01 13:11:21.746147');
INSERT INTO `outbox_migration` VALUES (14,'sequences',1,'2027-01-01 13:11:21.751585');
INSERT INTO `outbox_migration` VALUES (15,'subscriptions',1,'2027-01-01 13:11:21.760421');
INSERT INTO `outbox_migration` VALUES (16,'recurring',1,'2027-01-01 13:11:21.767685');
INSERT INTO `outbox_migration` VALUES (17,'delays',1,'2027-01-01 13:11:21.776365');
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
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_operator_note` VALUES (1,0x01A2D1605DBA77CFB8512D8A44D3E482,'raise_schedule',NULL,NULL,'leap-day',0x00000000000000000000000000000000,'','eve','a trial','2027-01-01 13:11:23.322981');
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
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_parked_attempt` VALUES (1,1,1,'2027-01-01 13:11:22.649012','the address is refused');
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
INSERT INTO `outbox_parked_lane` VALUES ('mail','Fleetblue',NULL,'operator',NULL,1,'2027-01-01 13:11:22.653410','Billed',1,NULL,1,28198432853316);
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
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_parked_message` VALUES (1,'mail','Fleetblue',NULL,NULL,'@blue/2','2027-01-01 13:11:22.646320',NULL,57464000,0x01A2D16058C57371B6E0C2E3C7B31806,'Billed',1,'Fleet','blue',5,'01a2d160-58c5-7371-b6e0-c2e2c077591d',NULL,'depot','2027-01-01 13:11:22.057464',NULL,NULL,'{\"tenant\":\"blue\"}',NULL,'{\"job\":2,\"email\":\"pd1.0ea9e0894ea1df116aa464593f59dd03.vfWkDrcrksfi4sxaTVQLm-GAr3vhu7fac0iaeGsDfsch6wRV5uE2zIJuPb9NuN91hbSxxKbst_GV-s8UjAftEbPvAVY88IVE2CCq37fDgLbdqWYharz0EDNEHb-NwdHaZGyUaqjt-2g\"}');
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
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_recurring` VALUES ('Due/@green/report',2,'* * * * *','Europe/Berlin',0,'Due',1,'{\"name\":\"report\"}','{\"tenant\":\"green\"}','depot','2027-01-01 13:12:00.000000',NULL,NULL,NULL,NULL);
INSERT INTO `outbox_recurring` VALUES ('leap-day',1,'30 2 29 2 *','UTC',1,'LeapDay',1,'{}',NULL,'depot','2028-02-29 02:30:00.000000','2027-01-01 13:11:23.000000','43d7bcf503195ccc10642a8e226c4875','2027-01-01 13:11:53.227486',NULL);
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
INSERT INTO `outbox_request` VALUES (0x6DA3F5428B3E5BA440B3F207FC26E543,0x280A71DA49085C3E72F1CB8EBEF3614B,'drivers.hire','{\"Err\":\"no vacancy\"}','2027-01-01 13:11:22.010807');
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
INSERT INTO `outbox_scheduled` VALUES (2,'2027-01-01 13:11:24.337011',5,0x01A2D1605DC672F09D93504A722286D3,'Due',1,NULL,NULL,NULL,'01a2d160-5dc6-72f0-9d93-5049586f971c',NULL,'depot','2027-01-01 13:11:23.337011',NULL,NULL,'{\"tenant\":\"green\"}','@green/soon','{\"name\":\"soon\"}',0x0314AAF394EDA1661E67771525203561);
INSERT INTO `outbox_scheduled` VALUES (1,'2076-12-19 13:11:23.337011',39,0x01A2D1605DC672F09D935049586F971C,'Due',1,NULL,NULL,NULL,'01a2d160-5dc6-72f0-9d93-5049586f971c',NULL,'depot','2027-01-01 13:11:23.337011',NULL,NULL,'{\"tenant\":\"green\"}','@green/far','{\"name\":\"far\"}',0x84C9A01AE536CF7687BEEDC51550242D);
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
INSERT INTO `outbox_shard` VALUES (0,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (1,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (2,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (3,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (4,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (5,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (6,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (7,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (8,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (9,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:22.926870',0);
INSERT INTO `outbox_shard` VALUES (10,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (11,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (12,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (13,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (14,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (15,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (16,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (17,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (18,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (19,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (20,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (21,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (22,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (23,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (24,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (25,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (26,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (27,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (28,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (29,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (30,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (31,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (32,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (33,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (34,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (35,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (36,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (37,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (38,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (39,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (40,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (41,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (42,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (43,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (44,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (45,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (46,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (47,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (48,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (49,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (50,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (51,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (52,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (53,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (54,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (55,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (56,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (57,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (58,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (59,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (60,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (61,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (62,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
INSERT INTO `outbox_shard` VALUES (63,4,2,NULL,4,4,0x01A2D16058C57371B6E0C2E3C7B31806,1,'2027-01-01 13:11:23.033039',0);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_slot` (
  `slot` smallint NOT NULL,
  PRIMARY KEY (`slot`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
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
INSERT INTO `outbox_subscription` VALUES ('depot','',0,'reading',4,1,1798809082196530,'2027-01-01 13:11:23.037676',4,0x01A2D16058C57371B6E0C2E3C7B31806);
INSERT INTO `outbox_subscription` VALUES ('depot','',1,'reading',4,1,1798809082196530,'2027-01-01 13:11:23.037676',4,0x01A2D16058C57371B6E0C2E3C7B31806);
INSERT INTO `outbox_subscription` VALUES ('depot','',2,'reading',4,1,1798809082196530,'2027-01-01 13:11:23.037676',4,0x01A2D16058C57371B6E0C2E3C7B31806);
INSERT INTO `outbox_subscription` VALUES ('depot','',3,'reading',4,1,1798809082196530,'2027-01-01 13:11:23.037676',4,0x01A2D16058C57371B6E0C2E3C7B31806);
INSERT INTO `outbox_subscription` VALUES ('depot','',4,'reading',4,1,1798809082196530,'2027-01-01 13:11:23.037676',4,0x01A2D16058C57371B6E0C2E3C7B31806);
INSERT INTO `outbox_subscription` VALUES ('depot','',5,'reading',4,1,1798809082196530,'2027-01-01 13:11:23.037676',4,0x01A2D16058C57371B6E0C2E3C7B31806);
INSERT INTO `outbox_subscription` VALUES ('depot','',6,'reading',4,1,1798809082196530,'2027-01-01 13:11:23.037676',4,0x01A2D16058C57371B6E0C2E3C7B31806);
INSERT INTO `outbox_subscription` VALUES ('depot','',7,'reading',4,1,1798809082196530,'2027-01-01 13:11:23.037676',4,0x01A2D16058C57371B6E0C2E3C7B31806);
INSERT INTO `outbox_subscription` VALUES ('depot','',8,'reading',4,1,1798809082196530,'2027-01-01 13:11:23.037676',4,0x01A2D16058C57371B6E0C2E3C7B31806);
INSERT INTO `outbox_subscription` VALUES ('depot','',9,'reading',4,1,1798809082196530,'2027-01-01 13:11:23.037676',4,0x01A2D16058C57371B6E0C2E3C7B31806);
INSERT INTO `outbox_subscription` VALUES ('depot','',10,'reading',4,1,1798809082196530,'2027-01-01 13:11:23.037676',4,0x01A2D16058C57371B6E0C2E3C7B31806);
INSERT INTO `outbox_subscription` VALUES ('depot','',11,'reading',4,1,1798809082196530,'2027-01-01 13:11:23.037676',4,0x01A2D16058C57371B6E0C2E3C7B31806);
INSERT INTO `outbox_subscription` VALUES ('depot','',12,'reading',4,1,1798809082196530,'2027-01-01 13:11:23.037676',4,0x01A2D16058C57371B6E0C2E3C7B31806);
INSERT INTO `outbox_subscription` VALUES ('depot','',13,'reading',4,1,1798809082196530,'2027-01-01 13:11:23.037676',4,0x01A2D16058C57371B6E0C2E3C7B31806);
INSERT INTO `outbox_subscription` VALUES ('depot','',14,'reading',4,1,1798809082196530,'2027-01-01 13:11:23.037676',4,0x01A2D16058C57371B6E0C2E3C7B31806);
INSERT INTO `outbox_subscription` VALUES ('depot','',15,'reading',4,1,1798809082196530,'2027-01-01 13:11:23.037676',4,0x01A2D16058C57371B6E0C2E3C7B31806);
INSERT INTO `outbox_subscription` VALUES ('depot','history',0,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO `outbox_subscription` VALUES ('depot','history',1,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO `outbox_subscription` VALUES ('depot','history',2,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO `outbox_subscription` VALUES ('depot','history',3,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO `outbox_subscription` VALUES ('depot','history',4,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO `outbox_subscription` VALUES ('depot','history',5,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO `outbox_subscription` VALUES ('depot','history',6,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO `outbox_subscription` VALUES ('depot','history',7,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO `outbox_subscription` VALUES ('depot','history',8,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO `outbox_subscription` VALUES ('depot','history',9,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO `outbox_subscription` VALUES ('depot','history',10,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO `outbox_subscription` VALUES ('depot','history',11,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO `outbox_subscription` VALUES ('depot','history',12,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO `outbox_subscription` VALUES ('depot','history',13,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO `outbox_subscription` VALUES ('depot','history',14,'reading',0,0,NULL,NULL,NULL,NULL);
INSERT INTO `outbox_subscription` VALUES ('depot','history',15,'reading',0,0,NULL,NULL,NULL,NULL);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `personal_key` (
  `key_id` varchar(32) COLLATE utf8mb4_0900_bin NOT NULL,
  `subject` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `master_id` varchar(64) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `wrapped_key` varbinary(255) DEFAULT NULL,
  `created_at` datetime(6) NOT NULL DEFAULT (utc_timestamp(6)),
  `erased_at` datetime(6) DEFAULT NULL,
  `erased_by` text COLLATE utf8mb4_0900_bin,
  `reason` text COLLATE utf8mb4_0900_bin,
  PRIMARY KEY (`subject`),
  UNIQUE KEY `key_id` (`key_id`),
  KEY `personal_key_master` (`master_id`,`key_id`),
  CONSTRAINT `personal_key_chk_1` CHECK (((`wrapped_key` is null) = (`erased_at` is not null))),
  CONSTRAINT `personal_key_chk_2` CHECK (((`wrapped_key` is null) = (`master_id` is null)))
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `personal_key` VALUES ('c708fd15de27c25855f85b6caa1cf36a','ada','0ee404906a25b196',0x76D4F41200F3DE9C019578B611772BAA90A669C2CD129D393D2078AE1DBDE448A545C51BF3C372A8998D804AC789B0E3A388C511A807FB819D0C3B0C998E346AB6878946E981468B,'2027-01-01 13:11:22.024323',NULL,NULL,NULL);
INSERT INTO `personal_key` VALUES ('0ea9e0894ea1df116aa464593f59dd03','bob',NULL,NULL,'2027-01-01 13:11:22.040787','2027-01-01 13:11:23.294748','eve','he asked for it');
INSERT INTO `personal_key` VALUES ('8d83f59aeeb24d79fdfa93103fedaf2b','cyd','0ee404906a25b196',0xBE6345292A60C7A40593A729FAD8A05CE7F9A9294B27954075777D3F7AE7658460A0E284A85D271BCBF889588C519028EDD935CC81E80CF46740F3785262E36DBAD966D06335B37D,'2027-01-01 13:11:23.300555',NULL,NULL,NULL);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `personal_store` (
  `id` bigint NOT NULL,
  `migration` bigint NOT NULL DEFAULT '1',
  `compatible_from` bigint NOT NULL DEFAULT '1',
  `master_id` varchar(64) COLLATE utf8mb4_0900_bin NOT NULL,
  PRIMARY KEY (`id`),
  CONSTRAINT `personal_store_chk_1` CHECK ((`id` = 1))
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `personal_store` VALUES (1,1,1,'0ee404906a25b196');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `vehicle` (
  `fleet_id` varchar(191) COLLATE utf8mb4_0900_bin NOT NULL,
  `id` bigint NOT NULL,
  `plate` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `state` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `dock` int DEFAULT NULL,
  `driver` bigint DEFAULT NULL,
  `lost` longtext COLLATE utf8mb4_0900_bin,
  `deleted_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `vehicle_fleet_id_index` (`fleet_id`),
  CONSTRAINT `vehicle_ibfk_1` FOREIGN KEY (`fleet_id`) REFERENCES `fleet` (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `vehicle` VALUES ('blue',1,'KÖ-1','reserved',4,7,NULL,NULL);
INSERT INTO `vehicle` VALUES ('blue',2,'KÖ-2','retired',NULL,NULL,NULL,NULL);
INSERT INTO `vehicle` VALUES ('blue',3,'KÖ-3','retired',NULL,NULL,NULL,'2027-01-01 13:11:23.350663');
INSERT INTO `vehicle` VALUES ('green',4,'KÖ-4','parked',3,NULL,NULL,NULL);
INSERT INTO `vehicle` VALUES ('green',5,'KÖ-5','lost',NULL,NULL,'at sea 🌊',NULL);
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
