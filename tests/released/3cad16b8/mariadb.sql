-- A MariaDB database that "v6_program write" filled on main 3cad16b8. "v6_program read" must pass on a copy of it.
-- Restore into an empty utf8mb4 database: mariadb DATABASE < this file. It is plain SQL from mariadb-dump 10.11, without
-- the client's commands and the definer of the view. MySQL refuses it, because it lacks the collation.
-- It holds what a process left when it died: 210 events of 3 aggregates, in whose middle two consumers have positions of their
-- own, and a handled and a discarded message that have passed them; 2 final failures (refused, and unknown); a dead letter with
-- its failure event, and one whose call may be repeated; a claimed and an answered call, whose messages are parked;
-- a running job with a short claim; 3 messages of a rate limit that Retry-After holds back; the leases and the retention.
-- STORED in program.rs has the exact list.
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
) ENGINE=InnoDB AUTO_INCREMENT=13 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_call` VALUES (1,'mail.send','mail','bounced',0x01A2E0DB760873749A528AAB319A5195,'Mail',0x879C991031388DC29B0CFAFB6D47B189,'not_sent',1,NULL,NULL,NULL,'the request was rejected: no such account','2027-01-04 13:20:09.809163');
INSERT INTO `inbox_call` VALUES (2,'ping','ping','01a2e0db-75f1-70e1-8ca4-23d1ff97f7ae',0x01A2E0DB75F170E18CA423D1FF97F7AE,'Ping',0x73D9FA87E6AA85CD938C484B51DC359A,'unknown',1,'2027-01-04 13:20:09.781824',NULL,NULL,'the result of the request is unknown: no response','2027-01-04 13:20:09.872768');
INSERT INTO `inbox_call` VALUES (4,'bank.charge','charge','declined',0x01A2E0DB75D971BB976AA63FA8DCD51B,'Charge',0x71D7336B10E18DD5A9F83737C917ADBE,'not_sent',1,NULL,NULL,NULL,'the request was rejected: no such account','2027-01-04 13:20:09.915992');
INSERT INTO `inbox_call` VALUES (5,'bank.charge','charge','paid',0x01A2E0DB75D375A4B6B283D2C48FBD50,'Charge',0x05AFD1674B6285A0B78E5C51D598F9E0,'answered',1,'2027-01-04 13:20:09.840705',NULL,'\"old answer ü\"',NULL,'2027-01-04 13:20:09.940867');
INSERT INTO `inbox_call` VALUES (6,'export','export','01a2e0db-7598-7668-acdd-72c6186d4a18',0x01A2E0DB75987668ACDD72C6186D4A18,'Export',0xBAE4246EEBF0877DB0EC07411A62BC41,'running',1,'2027-01-04 13:20:09.903231','2027-01-04 13:20:56.897502',NULL,NULL,'2027-01-04 13:20:09.903231');
INSERT INTO `inbox_call` VALUES (7,'mail.send','mail','behind',0x01A2E0DB761577A6BA3648640715BEB9,'Mail',0xCB8A15C9A8078D1D9AE5AF39B635B9E8,'answered',1,'2027-01-04 13:20:10.245962',NULL,'\"old answer ü\"',NULL,'2027-01-04 13:20:10.305690');
INSERT INTO `inbox_call` VALUES (8,'sms.send','sms.send','01a2e0db-9759-722b-8827-1d72897c7b60',0x01A2E0DB9759722B88271D72897C7B60,'Text',0x29CF3B83E7528E8FA34B06E9FC293C6A,'not_sent',1,NULL,NULL,NULL,'the request was not sent or not accepted: busy','2027-01-04 13:20:17.485629');
INSERT INTO `inbox_call` VALUES (9,'sms.send','sms.send','01a2e0db-9e1f-73c6-8e14-236ac521da21',0x01A2E0DB9E1F73C68E14236AC521DA21,'Text',0x72B5DECAA303886696C24DAD291C60DE,'not_sent',0,NULL,NULL,NULL,NULL,'2027-01-04 13:20:19.231286');
INSERT INTO `inbox_call` VALUES (10,'sms.send','sms.send','01a2e0db-9e24-707e-8365-61ac2e9542c1',0x01A2E0DB9E24707E836561AC2E9542C1,'Text',0x0BD2A70BAE688D209E926C421063099C,'not_sent',0,NULL,NULL,NULL,NULL,'2027-01-04 13:20:19.334926');
INSERT INTO `inbox_call` VALUES (11,'bank.charge','charge','killed',0x01A2E0DBDB5574098C5AAC823DE8A87D,'Charge',0xE06710926AEF8CF28AF93FD747D43249,'running',1,'2027-01-04 13:20:35.576786','2027-01-04 13:21:15.576786',NULL,NULL,'2027-01-04 13:20:35.576786');
INSERT INTO `inbox_call` VALUES (12,'bank.charge','charge','answered',0x01A2E0DBDB5871C78FED9FA66E02092F,'Charge',0xC7242ECA1FF1865BBCA93CBCEF686877,'answered',1,'2027-01-04 13:20:35.607265',NULL,'\"old answer ü\"',NULL,'2027-01-04 13:20:35.636547');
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
) ENGINE=InnoDB AUTO_INCREMENT=16 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_consumer` VALUES (1,'charge','Charge',1,1,'2027-01-04 13:20:08.489599','2027-01-04 13:20:08.489599',NULL,0xFF9F88CE353A222860A9F826971A2B2EE3DA6B06C696D67537285890506D4BDA);
INSERT INTO `inbox_consumer` VALUES (2,'export','Export',1,1,'2027-01-04 13:20:08.489599','2027-01-04 13:20:08.489599',NULL,0x3664895579F0A7E68C4AA09C91316E20239BC74499010E6423ECE40CAD7C28F7);
INSERT INTO `inbox_consumer` VALUES (3,'mail','Mail',1,1,'2027-01-04 13:20:08.489599','2027-01-04 13:20:08.489599',NULL,0x07ED6CCF6BF6393D18684D1D4F774639D44C7D2D2895FD30491CCC50614ED4EA);
INSERT INTO `inbox_consumer` VALUES (4,'note','Noted',1,1,'2027-01-04 13:20:08.489599','2027-01-04 13:20:08.489599',NULL,0xDC4E4B4852490C155221A9EA1E1C2BE172520F44DA64252F33FB554D55E1165C);
INSERT INTO `inbox_consumer` VALUES (5,'ping','Ping',1,1,'2027-01-04 13:20:08.489599','2027-01-04 13:20:08.489599',NULL,0x6A4C3A4483B0448883299321EC2677F99A20AFBF6A60BC5447BF2243D23B7152);
INSERT INTO `inbox_consumer` VALUES (6,'import','Row',1,1,'2027-01-04 13:20:08.489599','2027-01-04 13:20:08.489599',NULL,0x95110D74C4C009126C967CAC38AB0454D73E337C4FDAFC280C04F67E66E5FE95);
INSERT INTO `inbox_consumer` VALUES (7,'index','Row',1,1,'2027-01-04 13:20:08.489599','2027-01-04 13:20:08.489599',NULL,0x95110D74C4C009126C967CAC38AB0454D73E337C4FDAFC280C04F67E66E5FE95);
INSERT INTO `inbox_consumer` VALUES (8,'sms.send','Text',1,1,'2027-01-04 13:20:08.489599','2027-01-04 13:20:08.489599',NULL,0x71988C4D8E0803BA4519F0B2864C1331C14A1890BF8694E251379177BFEDB5C3);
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
INSERT INTO `inbox_delay` VALUES (29984480,'import',0x01A2E0DB76DB76BEB315651F0C6DA149,'2027-01-04 13:20:33.947603',13036,13036);
INSERT INTO `inbox_delay` VALUES (29984480,'index',0x01A2E0DB76DB76BEB315651F0C6DA149,'2027-01-04 13:20:33.947603',12858,12858);
INSERT INTO `inbox_delay` VALUES (29984480,'note',0x01A2E0DB76DB76BEB315651F0C6DA149,'2027-01-04 13:20:27.687111',0,2187);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_failure` (
  `parked_id` bigint(20) NOT NULL,
  `event_type` text DEFAULT NULL,
  `is_final` tinyint(1) NOT NULL,
  `may_repeat` tinyint(1) NOT NULL,
  PRIMARY KEY (`parked_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_failure` VALUES (1,'Noted',1,1);
INSERT INTO `inbox_failure` VALUES (4,'Noted',0,0);
INSERT INTO `inbox_failure` VALUES (5,NULL,0,1);
INSERT INTO `inbox_failure` VALUES (6,'Noted',1,0);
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
INSERT INTO `inbox_group` VALUES (1,'shop','2027-01-04 13:20:08.484560',1);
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
INSERT INTO `inbox_message` VALUES ('charge','paid',0x01A2E0DB75D375A4B6B283D2C48FBD50,'Charge','2027-01-04 13:20:10.040427',-179097486833490966);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a4c9-76af-a7df-26d95e0142b5',0x01A2E0DBA4C976AFA7DF26D95E0142B5,'Row','2027-01-04 13:20:22.983346',7840676848587327476);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a4d0-701c-a879-abd7ef67898d',0x01A2E0DBA4D0701CA879ABD7EF67898D,'Row','2027-01-04 13:20:23.050239',5282209843220947335);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a4d3-7316-9fa7-7275edd7af8a',0x01A2E0DBA4D373169FA77275EDD7AF8A,'Row','2027-01-04 13:20:23.048107',6844434541073897338);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a4d7-749f-bb7d-32f7d4434037',0x01A2E0DBA4D7749FBB7D32F7D4434037,'Row','2027-01-04 13:20:24.260939',-4174906029025760982);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a4d8-76c3-a684-73dd207c8d72',0x01A2E0DBA4D876C3A68473DD207C8D72,'Row','2027-01-04 13:20:25.288225',-2584387129877798370);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a4dd-76a6-9deb-09a69aeeab8c',0x01A2E0DBA4DD76A69DEB09A69AEEAB8C,'Row','2027-01-04 13:20:25.466601',-1683054235954680912);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a4ed-760e-a0f9-0f19fb75ac29',0x01A2E0DBA4ED760EA0F90F19FB75AC29,'Row','2027-01-04 13:20:25.923836',8933765772588412450);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a4f1-721c-8969-8a64ccb9b24e',0x01A2E0DBA4F1721C89698A64CCB9B24E,'Row','2027-01-04 13:20:26.374872',-3830616034751866817);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a4f3-71c0-893a-49a4d96649cf',0x01A2E0DBA4F371C0893A49A4D96649CF,'Row','2027-01-04 13:20:26.370606',-3411431860637329340);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a4f6-7604-9566-2fb6ee753ab3',0x01A2E0DBA4F6760495662FB6EE753AB3,'Row','2027-01-04 13:20:27.124929',8695872803376330251);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a500-76ad-95a5-4c5391fa44aa',0x01A2E0DBA50076AD95A54C5391FA44AA,'Row','2027-01-04 13:20:27.303211',8451433109597800041);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a50b-74a5-9380-1b27d7d527b3',0x01A2E0DBA50B74A593801B27D7D527B3,'Row','2027-01-04 13:20:27.359719',6283732214893383766);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a50f-7046-9663-84b339c1cf60',0x01A2E0DBA50F7046966384B339C1CF60,'Row','2027-01-04 13:20:28.121182',6711482198617526921);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a512-70b8-9a01-85515adc46ce',0x01A2E0DBA51270B89A0185515ADC46CE,'Row','2027-01-04 13:20:28.282084',2475712566803663638);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a519-713b-858f-b1e3299e43d9',0x01A2E0DBA519713B858FB1E3299E43D9,'Row','2027-01-04 13:20:28.576003',4920000633875691470);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a521-70b4-ae36-62c4216beaaf',0x01A2E0DBA52170B4AE3662C4216BEAAF,'Row','2027-01-04 13:20:29.216864',5764566744628967448);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a539-7642-9045-4dd0b76b3bef',0x01A2E0DBA539764290454DD0B76B3BEF,'Row','2027-01-04 13:20:29.220564',-5228161528782238158);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a544-740b-b449-bdae0a819d6c',0x01A2E0DBA544740BB449BDAE0A819D6C,'Row','2027-01-04 13:20:29.646271',-4110930078217122619);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a54d-708c-b2eb-af5743f5b448',0x01A2E0DBA54D708CB2EBAF5743F5B448,'Row','2027-01-04 13:20:30.020852',-851144809623107494);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a561-7602-ae8b-40de1c75ac88',0x01A2E0DBA5617602AE8B40DE1C75AC88,'Row','2027-01-04 13:20:30.308927',3664018759705304464);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a56d-73ca-8ac4-b6aafa713bd5',0x01A2E0DBA56D73CA8AC4B6AAFA713BD5,'Row','2027-01-04 13:20:30.449720',3088030232610959227);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a573-72d0-8521-3ead8c06de2a',0x01A2E0DBA57372D085213EAD8C06DE2A,'Row','2027-01-04 13:20:30.832686',3794813159865958380);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a57f-748d-9d9b-4816184db70f',0x01A2E0DBA57F748D9D9B4816184DB70F,'Row','2027-01-04 13:20:31.224329',295467061033193858);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a588-7226-893c-c64374c19cdc',0x01A2E0DBA5887226893CC64374C19CDC,'Row','2027-01-04 13:20:31.282810',4356005555883897216);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a589-72e5-933c-62655d3a8c92',0x01A2E0DBA58972E5933C62655D3A8C92,'Row','2027-01-04 13:20:31.676876',-1844859592207571018);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a58b-7532-a5cc-15fba0558fd7',0x01A2E0DBA58B7532A5CC15FBA0558FD7,'Row','2027-01-04 13:20:32.000755',-5352468401172777434);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a58c-7447-96e1-d68a3e7a50ec',0x01A2E0DBA58C744796E1D68A3E7A50EC,'Row','2027-01-04 13:20:32.051622',-4438187267458369267);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a596-72f6-9643-ddc129fff0af',0x01A2E0DBA59672F69643DDC129FFF0AF,'Row','2027-01-04 13:20:32.739314',-3704667081541600449);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a59f-75db-8476-635fdb8bb77b',0x01A2E0DBA59F75DB8476635FDB8BB77B,'Row','2027-01-04 13:20:32.850633',4818709897094309699);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a5a0-71c6-9260-d722bb50e17a',0x01A2E0DBA5A071C69260D722BB50E17A,'Row','2027-01-04 13:20:32.886648',-1581983265582864534);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a5a1-72c6-8e0d-a22c6c685f57',0x01A2E0DBA5A172C68E0DA22C6C685F57,'Row','2027-01-04 13:20:33.603417',-1527548962076314682);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a5aa-7705-9664-9c777325b9bd',0x01A2E0DBA5AA770596649C777325B9BD,'Row','2027-01-04 13:20:33.637894',7800344146146309769);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a5ad-768f-a5c5-b61eb1d3e00a',0x01A2E0DBA5AD768FA5C5B61EB1D3E00A,'Row','2027-01-04 13:20:33.708267',-1739848687221484438);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a5bf-74aa-abe3-2e4fe3fdd596',0x01A2E0DBA5BF74AAABE32E4FE3FDD596,'Row','2027-01-04 13:20:34.380868',-1712696101207629539);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a5da-7645-8607-23b87f314884',0x01A2E0DBA5DA7645860723B87F314884,'Row','2027-01-04 13:20:34.446983',-3888107815170819906);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a5f5-7444-a982-86812315f47e',0x01A2E0DBA5F57444A98286812315F47E,'Row','2027-01-04 13:20:34.593139',-6833483566485804982);
INSERT INTO `inbox_message` VALUES ('import','01a2e0db-a5fe-7063-94da-e758013b65cb',0x01A2E0DBA5FE706394DAE758013B65CB,'Row','2027-01-04 13:20:35.168952',4007673677438193025);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a4c9-76af-a7df-26d95e0142b5',0x01A2E0DBA4C976AFA7DF26D95E0142B5,'Row','2027-01-04 13:20:23.741101',1061410358262056805);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a4d0-701c-a879-abd7ef67898d',0x01A2E0DBA4D0701CA879ABD7EF67898D,'Row','2027-01-04 13:20:23.853878',3741189388872861418);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a4d3-7316-9fa7-7275edd7af8a',0x01A2E0DBA4D373169FA77275EDD7AF8A,'Row','2027-01-04 13:20:23.853051',-2104929037879194222);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a4d7-749f-bb7d-32f7d4434037',0x01A2E0DBA4D7749FBB7D32F7D4434037,'Row','2027-01-04 13:20:25.532915',-2125800357026648629);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a4d8-76c3-a684-73dd207c8d72',0x01A2E0DBA4D876C3A68473DD207C8D72,'Row','2027-01-04 13:20:25.749522',-654651012079361870);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a4dd-76a6-9deb-09a69aeeab8c',0x01A2E0DBA4DD76A69DEB09A69AEEAB8C,'Row','2027-01-04 13:20:25.443506',-1132830456235592235);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a4ed-760e-a0f9-0f19fb75ac29',0x01A2E0DBA4ED760EA0F90F19FB75AC29,'Row','2027-01-04 13:20:26.109003',-6107975283855166277);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a4f1-721c-8969-8a64ccb9b24e',0x01A2E0DBA4F1721C89698A64CCB9B24E,'Row','2027-01-04 13:20:26.616858',-6330298219732485701);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a4f3-71c0-893a-49a4d96649cf',0x01A2E0DBA4F371C0893A49A4D96649CF,'Row','2027-01-04 13:20:26.056146',7130861679395593997);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a4f6-7604-9566-2fb6ee753ab3',0x01A2E0DBA4F6760495662FB6EE753AB3,'Row','2027-01-04 13:20:26.899958',7732023301184434675);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a500-76ad-95a5-4c5391fa44aa',0x01A2E0DBA50076AD95A54C5391FA44AA,'Row','2027-01-04 13:20:27.200849',1384045093198516087);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a50b-74a5-9380-1b27d7d527b3',0x01A2E0DBA50B74A593801B27D7D527B3,'Row','2027-01-04 13:20:26.784642',-4669190563065831334);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a50f-7046-9663-84b339c1cf60',0x01A2E0DBA50F7046966384B339C1CF60,'Row','2027-01-04 13:20:27.731376',8629079714769585098);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a512-70b8-9a01-85515adc46ce',0x01A2E0DBA51270B89A0185515ADC46CE,'Row','2027-01-04 13:20:27.948523',3646112773290121996);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a519-713b-858f-b1e3299e43d9',0x01A2E0DBA519713B858FB1E3299E43D9,'Row','2027-01-04 13:20:27.430672',6070957719834633771);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a521-70b4-ae36-62c4216beaaf',0x01A2E0DBA52170B4AE3662C4216BEAAF,'Row','2027-01-04 13:20:28.282336',-8542123853413635168);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a539-7642-9045-4dd0b76b3bef',0x01A2E0DBA539764290454DD0B76B3BEF,'Row','2027-01-04 13:20:28.596369',3741162583356912016);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a544-740b-b449-bdae0a819d6c',0x01A2E0DBA544740BB449BDAE0A819D6C,'Row','2027-01-04 13:20:28.091128',-3306913141420095475);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a54d-708c-b2eb-af5743f5b448',0x01A2E0DBA54D708CB2EBAF5743F5B448,'Row','2027-01-04 13:20:29.213529',1874190217479325092);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a561-7602-ae8b-40de1c75ac88',0x01A2E0DBA5617602AE8B40DE1C75AC88,'Row','2027-01-04 13:20:29.325707',8236136951536501653);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a56d-73ca-8ac4-b6aafa713bd5',0x01A2E0DBA56D73CA8AC4B6AAFA713BD5,'Row','2027-01-04 13:20:28.868468',-202431121579320109);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a573-72d0-8521-3ead8c06de2a',0x01A2E0DBA57372D085213EAD8C06DE2A,'Row','2027-01-04 13:20:29.810639',19513154281742523);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a57f-748d-9d9b-4816184db70f',0x01A2E0DBA57F748D9D9B4816184DB70F,'Row','2027-01-04 13:20:29.929507',2338083397033516961);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a588-7226-893c-c64374c19cdc',0x01A2E0DBA5887226893CC64374C19CDC,'Row','2027-01-04 13:20:29.326629',-1131403179823379880);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a589-72e5-933c-62655d3a8c92',0x01A2E0DBA58972E5933C62655D3A8C92,'Row','2027-01-04 13:20:30.381675',-3517737394904420646);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a58b-7532-a5cc-15fba0558fd7',0x01A2E0DBA58B7532A5CC15FBA0558FD7,'Row','2027-01-04 13:20:30.419221',-6782438137203709227);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a58c-7447-96e1-d68a3e7a50ec',0x01A2E0DBA58C744796E1D68A3E7A50EC,'Row','2027-01-04 13:20:30.002435',-4194566260267978075);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a596-72f6-9643-ddc129fff0af',0x01A2E0DBA59672F69643DDC129FFF0AF,'Row','2027-01-04 13:20:30.841035',7024046795526807983);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a59f-75db-8476-635fdb8bb77b',0x01A2E0DBA59F75DB8476635FDB8BB77B,'Row','2027-01-04 13:20:31.053467',2743958029431626217);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a5a0-71c6-9260-d722bb50e17a',0x01A2E0DBA5A071C69260D722BB50E17A,'Row','2027-01-04 13:20:30.766374',833191388957319344);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a5a1-72c6-8e0d-a22c6c685f57',0x01A2E0DBA5A172C68E0DA22C6C685F57,'Row','2027-01-04 13:20:31.489657',-1930180500491198782);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a5aa-7705-9664-9c777325b9bd',0x01A2E0DBA5AA770596649C777325B9BD,'Row','2027-01-04 13:20:31.610204',4448428068840056213);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a5ad-768f-a5c5-b61eb1d3e00a',0x01A2E0DBA5AD768FA5C5B61EB1D3E00A,'Row','2027-01-04 13:20:31.244733',-2542096172452831712);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a5bf-74aa-abe3-2e4fe3fdd596',0x01A2E0DBA5BF74AAABE32E4FE3FDD596,'Row','2027-01-04 13:20:31.961838',3604767786348777007);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a5da-7645-8607-23b87f314884',0x01A2E0DBA5DA7645860723B87F314884,'Row','2027-01-04 13:20:32.353262',-299252448977415636);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a5f5-7444-a982-86812315f47e',0x01A2E0DBA5F57444A98286812315F47E,'Row','2027-01-04 13:20:31.927205',-6640931451049009272);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a5fe-7063-94da-e758013b65cb',0x01A2E0DBA5FE706394DAE758013B65CB,'Row','2027-01-04 13:20:32.407464',-1798094209786861025);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a605-73e7-be22-c2a089ddacf9',0x01A2E0DBA60573E7BE22C2A089DDACF9,'Row','2027-01-04 13:20:32.867307',8208605872146773000);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a610-73aa-a222-d686e1d79b1a',0x01A2E0DBA61073AAA222D686E1D79B1A,'Row','2027-01-04 13:20:32.399280',-8668794509162177649);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a61e-75f4-9182-8f850d8481f8',0x01A2E0DBA61E75F491828F850D8481F8,'Row','2027-01-04 13:20:33.295158',-6660628162799558106);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a62b-75c2-a9f2-d2291d51172b',0x01A2E0DBA62B75C2A9F2D2291D51172B,'Row','2027-01-04 13:20:33.318737',2990180188317598523);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a635-77b8-a8e7-0fcbb8ee3719',0x01A2E0DBA63577B8A8E70FCBB8EE3719,'Row','2027-01-04 13:20:32.896195',6023828912494284383);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a649-7558-bfd8-3f1dd7ff1d74',0x01A2E0DBA6497558BFD83F1DD7FF1D74,'Row','2027-01-04 13:20:33.732839',3410480379875982653);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a65c-7505-82a1-3688356dfc02',0x01A2E0DBA65C750582A13688356DFC02,'Row','2027-01-04 13:20:33.888860',-4256393018976785899);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a65d-7300-b44c-d176aad2b41f',0x01A2E0DBA65D7300B44CD176AAD2B41F,'Row','2027-01-04 13:20:33.457164',5085540718567793999);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a671-7702-85ed-602a8e3e0a3c',0x01A2E0DBA671770285ED602A8E3E0A3C,'Row','2027-01-04 13:20:34.304129',-2125178877662838253);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a67f-73ea-a6b6-d534f420f725',0x01A2E0DBA67F73EAA6B6D534F420F725,'Row','2027-01-04 13:20:34.372768',7395023067142656083);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a6a1-70a4-b1df-b9af6e65d115',0x01A2E0DBA6A170A4B1DFB9AF6E65D115,'Row','2027-01-04 13:20:34.177597',2459428014660574720);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a6cc-7041-a7ca-2de5e967ebd7',0x01A2E0DBA6CC7041A7CA2DE5E967EBD7,'Row','2027-01-04 13:20:34.798928',-6075334177451074873);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a6d2-746f-86ee-927fec37940a',0x01A2E0DBA6D2746F86EE927FEC37940A,'Row','2027-01-04 13:20:35.147806',-5978800455033865531);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a6df-7352-910f-afe66642646a',0x01A2E0DBA6DF7352910FAFE66642646A,'Row','2027-01-04 13:20:34.722778',-8083592650306877520);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a6ee-764b-8b2e-b6b3f6e058bf',0x01A2E0DBA6EE764B8B2EB6B3F6E058BF,'Row','2027-01-04 13:20:35.305842',-6955520660677595089);
INSERT INTO `inbox_message` VALUES ('index','01a2e0db-a70d-773c-b707-122de057942a',0x01A2E0DBA70D773CB707122DE057942A,'Row','2027-01-04 13:20:35.169736',-3103755498036081256);
INSERT INTO `inbox_message` VALUES ('mail','behind',0x01A2E0DB761577A6BA3648640715BEB9,'Mail','2027-01-04 13:20:10.337971',1882769221459032944);
INSERT INTO `inbox_message` VALUES ('mail','bounced',0x01A2E0DB760873749A528AAB319A5195,'Mail','2027-01-04 13:20:09.915646',0);
INSERT INTO `inbox_message` VALUES ('mail','silent',0x01A2E0DB76227190AE075219DE51C287,'Mail','2027-01-04 13:20:10.340960',0);
INSERT INTO `inbox_message` VALUES ('note','01a2e0db-7abf-735f-8e15-ad7ff663892e',0x01A2E0DB7ABF735F8E15AD7FF663892E,'Noted','2027-01-04 13:20:10.088839',-3257477297162014322);
INSERT INTO `inbox_message` VALUES ('note','01a2e0db-7af0-75c9-8eb5-4e38d294e9a9',0x01A2E0DB7AF075C98EB54E38D294E9A9,'Noted','2027-01-04 13:20:10.114278',2480385700110391390);
INSERT INTO `inbox_message` VALUES ('note','01a2e0db-7c6c-75a0-8784-ab78238ae26c',0x01A2E0DB7C6C75A08784AB78238AE26C,'Noted','2027-01-04 13:20:10.413438',-3283919864677844242);
INSERT INTO `inbox_message` VALUES ('note','01a2e0db-ae1c-7100-af01-1b59609819d8',0x01A2E0DBAE1C7100AF011B59609819D8,'Noted','2027-01-04 13:20:25.212679',5805716201472679948);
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
INSERT INTO `inbox_partition` VALUES (0,0x01A2E0DB76DB76BEB315651F0C6DA149);
INSERT INTO `inbox_partition` VALUES (1,0x01A2E0DB76DB76BEB315651F0C6DA149);
INSERT INTO `inbox_partition` VALUES (2,0x01A2E0DB76DB76BEB315651F0C6DA149);
INSERT INTO `inbox_partition` VALUES (3,0x01A2E0DB76DB76BEB315651F0C6DA149);
INSERT INTO `inbox_partition` VALUES (4,0x01A2E0DB76DB76BEB315651F0C6DA149);
INSERT INTO `inbox_partition` VALUES (5,0x01A2E0DB76DB76BEB315651F0C6DA149);
INSERT INTO `inbox_partition` VALUES (6,0x01A2E0DB76DB76BEB315651F0C6DA149);
INSERT INTO `inbox_partition` VALUES (7,0x01A2E0DB76DB76BEB315651F0C6DA149);
INSERT INTO `inbox_partition` VALUES (8,0x01A2E0DB76DB76BEB315651F0C6DA149);
INSERT INTO `inbox_partition` VALUES (9,0x01A2E0DB76DB76BEB315651F0C6DA149);
INSERT INTO `inbox_partition` VALUES (10,0x01A2E0DB76DB76BEB315651F0C6DA149);
INSERT INTO `inbox_partition` VALUES (11,0x01A2E0DB76DB76BEB315651F0C6DA149);
INSERT INTO `inbox_partition` VALUES (12,0x01A2E0DB76DB76BEB315651F0C6DA149);
INSERT INTO `inbox_partition` VALUES (13,0x01A2E0DB76DB76BEB315651F0C6DA149);
INSERT INTO `inbox_partition` VALUES (14,0x01A2E0DB76DB76BEB315651F0C6DA149);
INSERT INTO `inbox_partition` VALUES (15,0x01A2E0DB76DB76BEB315651F0C6DA149);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_rate` (
  `name` varchar(200) NOT NULL,
  `token_at` bigint(20) NOT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_rate` VALUES ('sms.send',1799068907473421);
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
INSERT INTO `inbox_rate_turn` VALUES (9,'sms.send',0,'sms.send',1000000,1799068908723421);
INSERT INTO `inbox_rate_turn` VALUES (10,'sms.send',0,'sms.send',1000000,1799068909723421);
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
CREATE TABLE `inbox_running` (
  `instance` binary(16) NOT NULL,
  `consumer` varchar(255) NOT NULL,
  `message_id` binary(16) NOT NULL,
  `event_type` text NOT NULL,
  `call_name` text DEFAULT NULL,
  `is_on_time` tinyint(1) NOT NULL,
  `occurred_at` datetime(6) DEFAULT NULL,
  `started_at` datetime(6) NOT NULL,
  PRIMARY KEY (`instance`,`consumer`,`message_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_running` VALUES (0x01A2E0DB76DB76BEB315651F0C6DA149,'export',0x01A2E0DB75987668ACDD72C6186D4A18,'Export','export',1,NULL,'2027-01-04 13:20:09.979949');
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
INSERT INTO `outbox_incident` VALUES ('address',NULL,'',0,'(\"127.0.0.1\", None, 32501)/shop');
INSERT INTO `outbox_incident` VALUES ('lost_commits',NULL,'',0,'1/1799068806 ');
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
) ENGINE=InnoDB AUTO_INCREMENT=5 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_journal` VALUES (1,0x01A2E0DB758575259F243CAE318F7CB0,1,7,7,'2027-01-04 13:20:09.110133');
INSERT INTO `outbox_journal` VALUES (2,0x01A2E0DB758575259F243CAE318F7CB0,8,10,3,'2027-01-04 13:20:14.699474');
INSERT INTO `outbox_journal` VALUES (3,0x01A2E0DB758575259F243CAE318F7CB0,11,13,3,'2027-01-04 13:20:19.739035');
INSERT INTO `outbox_journal` VALUES (4,0x01A2E0DB758575259F243CAE318F7CB0,14,225,212,'2027-01-04 13:20:24.830508');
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
INSERT INTO `outbox_lease` VALUES (0x01A2E0DB758575259F243CAE318F7CB0,'relay','2027-01-04 13:20:08.709932','2027-01-04 13:20:49.022631',NULL,NULL,NULL,NULL,'worker:16515','');
INSERT INTO `outbox_lease` VALUES (0x01A2E0DB76DB76BEB315651F0C6DA149,'consumer','2027-01-04 13:20:08.968906','2027-01-04 13:20:49.256706','2026-12-05 13:20:34.256706',NULL,1,'[1,2,3,4,5,6,7,8,0]','worker:16515','');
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
) ENGINE=InnoDB AUTO_INCREMENT=228 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_message` VALUES (1,86,61,0x01A2E0DB75987668ACDD72C6186D4A18,'Export',1,'Order','long',1,'01a2e0db-7598-7668-acdd-72c6186d4a18',NULL,'shop','2027-01-04 13:20:08.614430',NULL,NULL,NULL,NULL,'{\"order\":\"long\"}');
INSERT INTO `outbox_message` VALUES (2,86,32,0x01A2E0DB75D375A4B6B283D2C48FBD50,'Charge',1,'Order','paid',1,'01a2e0db-75d3-75a4-b6b2-83d2c48fbd50',NULL,'shop','2027-01-04 13:20:08.661928',NULL,NULL,NULL,NULL,'{\"order\":\"paid\"}');
INSERT INTO `outbox_message` VALUES (3,86,50,0x01A2E0DB75D971BB976AA63FA8DCD51B,'Charge',1,'Order','declined',1,'01a2e0db-75d9-71bb-976a-a63fa8dcd51b',NULL,'shop','2027-01-04 13:20:08.666789',NULL,NULL,NULL,NULL,'{\"order\":\"declined\"}');
INSERT INTO `outbox_message` VALUES (4,86,40,0x01A2E0DB75F170E18CA423D1FF97F7AE,'Ping',1,'Order','no-pong',1,'01a2e0db-75f1-70e1-8ca4-23d1ff97f7ae',NULL,'shop','2027-01-04 13:20:08.690405',NULL,NULL,NULL,NULL,'{\"order\":\"no-pong\"}');
INSERT INTO `outbox_message` VALUES (5,87,46,0x01A2E0DB760873749A528AAB319A5195,'Mail',1,'Order','bounced',1,'01a2e0db-7608-7374-9a52-8aab319a5195',NULL,'shop','2027-01-04 13:20:08.722387',NULL,NULL,NULL,NULL,'{\"order\":\"bounced\"}');
INSERT INTO `outbox_message` VALUES (6,87,46,0x01A2E0DB761577A6BA3648640715BEB9,'Mail',1,'Order','bounced',2,'01a2e0db-7615-77a6-ba36-48640715beb9',NULL,'shop','2027-01-04 13:20:08.728382',NULL,NULL,NULL,NULL,'{\"order\":\"behind\"}');
INSERT INTO `outbox_message` VALUES (7,87,25,0x01A2E0DB76227190AE075219DE51C287,'Mail',1,'Order','silent',1,'01a2e0db-7622-7190-ae07-5219de51c287',NULL,'shop','2027-01-04 13:20:08.763336',NULL,NULL,NULL,NULL,'{\"order\":\"silent\"}');
INSERT INTO `outbox_message` VALUES (8,99,10,0x01A2E0DB7ABF735F8E15AD7FF663892E,'Noted',1,NULL,NULL,NULL,'01a2e0db-7608-7374-9a52-8aab319a5195','01a2e0db-7608-7374-9a52-8aab319a5195','shop','2027-01-04 13:20:09.925659',NULL,NULL,'{\"eventchain\":\"[[\\\"Mail -> mail (failed)\\\",1]]\"}',NULL,'{\"text\":\"final failure of bounced\"}');
INSERT INTO `outbox_message` VALUES (9,99,48,0x01A2E0DB7AF075C98EB54E38D294E9A9,'Noted',1,NULL,NULL,NULL,'01a2e0db-75d9-71bb-976a-a63fa8dcd51b','01a2e0db-75d9-71bb-976a-a63fa8dcd51b','shop','2027-01-04 13:20:09.992874',NULL,NULL,'{\"eventchain\":\"[[\\\"Charge -> charge (failed)\\\",1]]\"}',NULL,'{\"text\":\"failure of declined\"}');
INSERT INTO `outbox_message` VALUES (10,103,5,0x01A2E0DB7C6C75A08784AB78238AE26C,'Noted',1,NULL,NULL,NULL,'01a2e0db-7622-7190-ae07-5219de51c287','01a2e0db-7622-7190-ae07-5219de51c287','shop','2027-01-04 13:20:10.349081',NULL,NULL,'{\"eventchain\":\"[[\\\"Mail -> mail (failed)\\\",1]]\"}',NULL,'{\"text\":\"final failure of silent\"}');
INSERT INTO `outbox_message` VALUES (11,172,43,0x01A2E0DB9759722B88271D72897C7B60,'Text',1,'Order','too-many',1,'01a2e0db-9759-722b-8827-1d72897c7b60',NULL,'shop','2027-01-04 13:20:17.242153',NULL,NULL,NULL,NULL,'{\"order\":\"too-many\"}');
INSERT INTO `outbox_message` VALUES (12,189,28,0x01A2E0DB9E1F73C68E14236AC521DA21,'Text',1,'Order','turn-1',1,'01a2e0db-9e1f-73c6-8e14-236ac521da21',NULL,'shop','2027-01-04 13:20:18.977968',NULL,NULL,NULL,NULL,'{\"order\":\"turn-1\"}');
INSERT INTO `outbox_message` VALUES (13,189,53,0x01A2E0DB9E24707E836561AC2E9542C1,'Text',1,'Order','turn-2',1,'01a2e0db-9e24-707e-8365-61ac2e9542c1',NULL,'shop','2027-01-04 13:20:18.984489',NULL,NULL,NULL,NULL,'{\"order\":\"turn-2\"}');
INSERT INTO `outbox_message` VALUES (14,206,7,0x01A2E0DBA4C976AFA7DF26D95E0142B5,'Row',1,'Order','a',1,'01a2e0db-a4c9-76af-a7df-26d95e0142b5',NULL,'shop','2027-01-04 13:20:20.687210',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":1}');
INSERT INTO `outbox_message` VALUES (15,206,46,0x01A2E0DBA4D0701CA879ABD7EF67898D,'Row',1,'Order','b',1,'01a2e0db-a4d0-701c-a879-abd7ef67898d',NULL,'shop','2027-01-04 13:20:20.690154',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":1}');
INSERT INTO `outbox_message` VALUES (16,206,25,0x01A2E0DBA4D373169FA77275EDD7AF8A,'Row',1,'Order','c',1,'01a2e0db-a4d3-7316-9fa7-7275edd7af8a',NULL,'shop','2027-01-04 13:20:20.694663',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":1}');
INSERT INTO `outbox_message` VALUES (17,206,7,0x01A2E0DBA4D7749FBB7D32F7D4434037,'Row',1,'Order','a',2,'01a2e0db-a4d7-749f-bb7d-32f7d4434037',NULL,'shop','2027-01-04 13:20:20.695693',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":2}');
INSERT INTO `outbox_message` VALUES (18,206,46,0x01A2E0DBA4D876C3A68473DD207C8D72,'Row',1,'Order','b',2,'01a2e0db-a4d8-76c3-a684-73dd207c8d72',NULL,'shop','2027-01-04 13:20:20.698397',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":2}');
INSERT INTO `outbox_message` VALUES (19,207,25,0x01A2E0DBA4DD76A69DEB09A69AEEAB8C,'Row',1,'Order','c',2,'01a2e0db-a4dd-76a6-9deb-09a69aeeab8c',NULL,'shop','2027-01-04 13:20:20.710816',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":2}');
INSERT INTO `outbox_message` VALUES (20,207,7,0x01A2E0DBA4ED760EA0F90F19FB75AC29,'Row',1,'Order','a',3,'01a2e0db-a4ed-760e-a0f9-0f19fb75ac29',NULL,'shop','2027-01-04 13:20:20.721157',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":3}');
INSERT INTO `outbox_message` VALUES (21,207,46,0x01A2E0DBA4F1721C89698A64CCB9B24E,'Row',1,'Order','b',3,'01a2e0db-a4f1-721c-8969-8a64ccb9b24e',NULL,'shop','2027-01-04 13:20:20.723220',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":3}');
INSERT INTO `outbox_message` VALUES (22,207,25,0x01A2E0DBA4F371C0893A49A4D96649CF,'Row',1,'Order','c',3,'01a2e0db-a4f3-71c0-893a-49a4d96649cf',NULL,'shop','2027-01-04 13:20:20.724296',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":3}');
INSERT INTO `outbox_message` VALUES (23,207,7,0x01A2E0DBA4F6760495662FB6EE753AB3,'Row',1,'Order','a',4,'01a2e0db-a4f6-7604-9566-2fb6ee753ab3',NULL,'shop','2027-01-04 13:20:20.732915',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":4}');
INSERT INTO `outbox_message` VALUES (24,207,46,0x01A2E0DBA50076AD95A54C5391FA44AA,'Row',1,'Order','b',4,'01a2e0db-a500-76ad-95a5-4c5391fa44aa',NULL,'shop','2027-01-04 13:20:20.743917',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":4}');
INSERT INTO `outbox_message` VALUES (25,207,25,0x01A2E0DBA50B74A593801B27D7D527B3,'Row',1,'Order','c',4,'01a2e0db-a50b-74a5-9380-1b27d7d527b3',NULL,'shop','2027-01-04 13:20:20.750643',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":4}');
INSERT INTO `outbox_message` VALUES (26,207,7,0x01A2E0DBA50F7046966384B339C1CF60,'Row',1,'Order','a',5,'01a2e0db-a50f-7046-9663-84b339c1cf60',NULL,'shop','2027-01-04 13:20:20.751858',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":5}');
INSERT INTO `outbox_message` VALUES (27,207,46,0x01A2E0DBA51270B89A0185515ADC46CE,'Row',1,'Order','b',5,'01a2e0db-a512-70b8-9a01-85515adc46ce',NULL,'shop','2027-01-04 13:20:20.759943',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":5}');
INSERT INTO `outbox_message` VALUES (28,207,25,0x01A2E0DBA519713B858FB1E3299E43D9,'Row',1,'Order','c',5,'01a2e0db-a519-713b-858f-b1e3299e43d9',NULL,'shop','2027-01-04 13:20:20.762887',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":5}');
INSERT INTO `outbox_message` VALUES (29,207,7,0x01A2E0DBA52170B4AE3662C4216BEAAF,'Row',1,'Order','a',6,'01a2e0db-a521-70b4-ae36-62c4216beaaf',NULL,'shop','2027-01-04 13:20:20.778183',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":6}');
INSERT INTO `outbox_message` VALUES (30,207,46,0x01A2E0DBA539764290454DD0B76B3BEF,'Row',1,'Order','b',6,'01a2e0db-a539-7642-9045-4dd0b76b3bef',NULL,'shop','2027-01-04 13:20:20.797143',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":6}');
INSERT INTO `outbox_message` VALUES (31,208,25,0x01A2E0DBA544740BB449BDAE0A819D6C,'Row',1,'Order','c',6,'01a2e0db-a544-740b-b449-bdae0a819d6c',NULL,'shop','2027-01-04 13:20:20.809108',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":6}');
INSERT INTO `outbox_message` VALUES (32,208,7,0x01A2E0DBA54D708CB2EBAF5743F5B448,'Row',1,'Order','a',7,'01a2e0db-a54d-708c-b2eb-af5743f5b448',NULL,'shop','2027-01-04 13:20:20.820436',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":7}');
INSERT INTO `outbox_message` VALUES (33,208,46,0x01A2E0DBA5617602AE8B40DE1C75AC88,'Row',1,'Order','b',7,'01a2e0db-a561-7602-ae8b-40de1c75ac88',NULL,'shop','2027-01-04 13:20:20.839453',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":7}');
INSERT INTO `outbox_message` VALUES (34,208,25,0x01A2E0DBA56D73CA8AC4B6AAFA713BD5,'Row',1,'Order','c',7,'01a2e0db-a56d-73ca-8ac4-b6aafa713bd5',NULL,'shop','2027-01-04 13:20:20.851314',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":7}');
INSERT INTO `outbox_message` VALUES (35,208,7,0x01A2E0DBA57372D085213EAD8C06DE2A,'Row',1,'Order','a',8,'01a2e0db-a573-72d0-8521-3ead8c06de2a',NULL,'shop','2027-01-04 13:20:20.859381',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":8}');
INSERT INTO `outbox_message` VALUES (36,208,46,0x01A2E0DBA57F748D9D9B4816184DB70F,'Row',1,'Order','b',8,'01a2e0db-a57f-748d-9d9b-4816184db70f',NULL,'shop','2027-01-04 13:20:20.870701',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":8}');
INSERT INTO `outbox_message` VALUES (37,208,25,0x01A2E0DBA5887226893CC64374C19CDC,'Row',1,'Order','c',8,'01a2e0db-a588-7226-893c-c64374c19cdc',NULL,'shop','2027-01-04 13:20:20.873075',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":8}');
INSERT INTO `outbox_message` VALUES (38,208,7,0x01A2E0DBA58972E5933C62655D3A8C92,'Row',1,'Order','a',9,'01a2e0db-a589-72e5-933c-62655d3a8c92',NULL,'shop','2027-01-04 13:20:20.873850',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":9}');
INSERT INTO `outbox_message` VALUES (39,208,46,0x01A2E0DBA58B7532A5CC15FBA0558FD7,'Row',1,'Order','b',9,'01a2e0db-a58b-7532-a5cc-15fba0558fd7',NULL,'shop','2027-01-04 13:20:20.876081',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":9}');
INSERT INTO `outbox_message` VALUES (40,208,25,0x01A2E0DBA58C744796E1D68A3E7A50EC,'Row',1,'Order','c',9,'01a2e0db-a58c-7447-96e1-d68a3e7a50ec',NULL,'shop','2027-01-04 13:20:20.881973',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":9}');
INSERT INTO `outbox_message` VALUES (41,208,7,0x01A2E0DBA59672F69643DDC129FFF0AF,'Row',1,'Order','a',10,'01a2e0db-a596-72f6-9643-ddc129fff0af',NULL,'shop','2027-01-04 13:20:20.893233',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":10}');
INSERT INTO `outbox_message` VALUES (42,208,46,0x01A2E0DBA59F75DB8476635FDB8BB77B,'Row',1,'Order','b',10,'01a2e0db-a59f-75db-8476-635fdb8bb77b',NULL,'shop','2027-01-04 13:20:20.895982',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":10}');
INSERT INTO `outbox_message` VALUES (43,208,25,0x01A2E0DBA5A071C69260D722BB50E17A,'Row',1,'Order','c',10,'01a2e0db-a5a0-71c6-9260-d722bb50e17a',NULL,'shop','2027-01-04 13:20:20.896746',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":10}');
INSERT INTO `outbox_message` VALUES (44,209,7,0x01A2E0DBA5A172C68E0DA22C6C685F57,'Row',1,'Order','a',11,'01a2e0db-a5a1-72c6-8e0d-a22c6c685f57',NULL,'shop','2027-01-04 13:20:20.900294',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":11}');
INSERT INTO `outbox_message` VALUES (45,209,46,0x01A2E0DBA5AA770596649C777325B9BD,'Row',1,'Order','b',11,'01a2e0db-a5aa-7705-9664-9c777325b9bd',NULL,'shop','2027-01-04 13:20:20.907692',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":11}');
INSERT INTO `outbox_message` VALUES (46,209,25,0x01A2E0DBA5AD768FA5C5B61EB1D3E00A,'Row',1,'Order','c',11,'01a2e0db-a5ad-768f-a5c5-b61eb1d3e00a',NULL,'shop','2027-01-04 13:20:20.918808',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":11}');
INSERT INTO `outbox_message` VALUES (47,209,7,0x01A2E0DBA5BF74AAABE32E4FE3FDD596,'Row',1,'Order','a',12,'01a2e0db-a5bf-74aa-abe3-2e4fe3fdd596',NULL,'shop','2027-01-04 13:20:20.945102',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":12}');
INSERT INTO `outbox_message` VALUES (48,209,46,0x01A2E0DBA5DA7645860723B87F314884,'Row',1,'Order','b',12,'01a2e0db-a5da-7645-8607-23b87f314884',NULL,'shop','2027-01-04 13:20:20.971482',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":12}');
INSERT INTO `outbox_message` VALUES (49,209,25,0x01A2E0DBA5F57444A98286812315F47E,'Row',1,'Order','c',12,'01a2e0db-a5f5-7444-a982-86812315f47e',NULL,'shop','2027-01-04 13:20:20.987824',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":12}');
INSERT INTO `outbox_message` VALUES (50,209,7,0x01A2E0DBA5FE706394DAE758013B65CB,'Row',1,'Order','a',13,'01a2e0db-a5fe-7063-94da-e758013b65cb',NULL,'shop','2027-01-04 13:20:20.996661',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":13}');
INSERT INTO `outbox_message` VALUES (51,210,46,0x01A2E0DBA60573E7BE22C2A089DDACF9,'Row',1,'Order','b',13,'01a2e0db-a605-73e7-be22-c2a089ddacf9',NULL,'shop','2027-01-04 13:20:21.003125',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":13}');
INSERT INTO `outbox_message` VALUES (52,210,25,0x01A2E0DBA61073AAA222D686E1D79B1A,'Row',1,'Order','c',13,'01a2e0db-a610-73aa-a222-d686e1d79b1a',NULL,'shop','2027-01-04 13:20:21.017064',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":13}');
INSERT INTO `outbox_message` VALUES (53,210,7,0x01A2E0DBA61E75F491828F850D8481F8,'Row',1,'Order','a',14,'01a2e0db-a61e-75f4-9182-8f850d8481f8',NULL,'shop','2027-01-04 13:20:21.033128',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":14}');
INSERT INTO `outbox_message` VALUES (54,210,46,0x01A2E0DBA62B75C2A9F2D2291D51172B,'Row',1,'Order','b',14,'01a2e0db-a62b-75c2-a9f2-d2291d51172b',NULL,'shop','2027-01-04 13:20:21.037958',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":14}');
INSERT INTO `outbox_message` VALUES (55,210,25,0x01A2E0DBA63577B8A8E70FCBB8EE3719,'Row',1,'Order','c',14,'01a2e0db-a635-77b8-a8e7-0fcbb8ee3719',NULL,'shop','2027-01-04 13:20:21.050143',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":14}');
INSERT INTO `outbox_message` VALUES (56,210,7,0x01A2E0DBA6497558BFD83F1DD7FF1D74,'Row',1,'Order','a',15,'01a2e0db-a649-7558-bfd8-3f1dd7ff1d74',NULL,'shop','2027-01-04 13:20:21.077979',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":15}');
INSERT INTO `outbox_message` VALUES (57,210,46,0x01A2E0DBA65C750582A13688356DFC02,'Row',1,'Order','b',15,'01a2e0db-a65c-7505-82a1-3688356dfc02',NULL,'shop','2027-01-04 13:20:21.085093',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":15}');
INSERT INTO `outbox_message` VALUES (58,210,25,0x01A2E0DBA65D7300B44CD176AAD2B41F,'Row',1,'Order','c',15,'01a2e0db-a65d-7300-b44c-d176aad2b41f',NULL,'shop','2027-01-04 13:20:21.095481',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":15}');
INSERT INTO `outbox_message` VALUES (59,211,7,0x01A2E0DBA671770285ED602A8E3E0A3C,'Row',1,'Order','a',16,'01a2e0db-a671-7702-85ed-602a8e3e0a3c',NULL,'shop','2027-01-04 13:20:21.118912',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":16}');
INSERT INTO `outbox_message` VALUES (60,211,46,0x01A2E0DBA67F73EAA6B6D534F420F725,'Row',1,'Order','b',16,'01a2e0db-a67f-73ea-a6b6-d534f420f725',NULL,'shop','2027-01-04 13:20:21.150712',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":16}');
INSERT INTO `outbox_message` VALUES (61,211,25,0x01A2E0DBA6A170A4B1DFB9AF6E65D115,'Row',1,'Order','c',16,'01a2e0db-a6a1-70a4-b1df-b9af6e65d115',NULL,'shop','2027-01-04 13:20:21.172254',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":16}');
INSERT INTO `outbox_message` VALUES (62,212,7,0x01A2E0DBA6CC7041A7CA2DE5E967EBD7,'Row',1,'Order','a',17,'01a2e0db-a6cc-7041-a7ca-2de5e967ebd7',NULL,'shop','2027-01-04 13:20:21.201092',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":17}');
INSERT INTO `outbox_message` VALUES (63,212,46,0x01A2E0DBA6D2746F86EE927FEC37940A,'Row',1,'Order','b',17,'01a2e0db-a6d2-746f-86ee-927fec37940a',NULL,'shop','2027-01-04 13:20:21.211150',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":17}');
INSERT INTO `outbox_message` VALUES (64,212,25,0x01A2E0DBA6DF7352910FAFE66642646A,'Row',1,'Order','c',17,'01a2e0db-a6df-7352-910f-afe66642646a',NULL,'shop','2027-01-04 13:20:21.227058',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":17}');
INSERT INTO `outbox_message` VALUES (65,212,7,0x01A2E0DBA6EE764B8B2EB6B3F6E058BF,'Row',1,'Order','a',18,'01a2e0db-a6ee-764b-8b2e-b6b3f6e058bf',NULL,'shop','2027-01-04 13:20:21.255180',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":18}');
INSERT INTO `outbox_message` VALUES (66,212,46,0x01A2E0DBA7087030B8F2F941B87BFD31,'Row',1,'Order','b',18,'01a2e0db-a708-7030-b8f2-f941b87bfd31',NULL,'shop','2027-01-04 13:20:21.258211',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":18}');
INSERT INTO `outbox_message` VALUES (67,212,25,0x01A2E0DBA70D773CB707122DE057942A,'Row',1,'Order','c',18,'01a2e0db-a70d-773c-b707-122de057942a',NULL,'shop','2027-01-04 13:20:21.266037',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":18}');
INSERT INTO `outbox_message` VALUES (68,212,7,0x01A2E0DBA71275498EEBCE8862577873,'Row',1,'Order','a',19,'01a2e0db-a712-7549-8eeb-ce8862577873',NULL,'shop','2027-01-04 13:20:21.271598',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":19}');
INSERT INTO `outbox_message` VALUES (69,212,46,0x01A2E0DBA71C7551AE3DDA39B3D1A81B,'Row',1,'Order','b',19,'01a2e0db-a71c-7551-ae3d-da39b3d1a81b',NULL,'shop','2027-01-04 13:20:21.277921',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":19}');
INSERT INTO `outbox_message` VALUES (70,212,25,0x01A2E0DBA71F7228AFBDC78CD2D2FF99,'Row',1,'Order','c',19,'01a2e0db-a71f-7228-afbd-c78cd2d2ff99',NULL,'shop','2027-01-04 13:20:21.280165',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":19}');
INSERT INTO `outbox_message` VALUES (71,212,7,0x01A2E0DBA7217401AAF5534DB1C204EB,'Row',1,'Order','a',20,'01a2e0db-a721-7401-aaf5-534db1c204eb',NULL,'shop','2027-01-04 13:20:21.285612',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":20}');
INSERT INTO `outbox_message` VALUES (72,212,46,0x01A2E0DBA7267414A977115627689CFB,'Row',1,'Order','b',20,'01a2e0db-a726-7414-a977-115627689cfb',NULL,'shop','2027-01-04 13:20:21.286602',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":20}');
INSERT INTO `outbox_message` VALUES (73,212,25,0x01A2E0DBA727726EB1BD3AA8937C0897,'Row',1,'Order','c',20,'01a2e0db-a727-726e-b1bd-3aa8937c0897',NULL,'shop','2027-01-04 13:20:21.287427',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":20}');
INSERT INTO `outbox_message` VALUES (74,212,7,0x01A2E0DBA72A73429DC1B944FB6D96D3,'Row',1,'Order','a',21,'01a2e0db-a72a-7342-9dc1-b944fb6d96d3',NULL,'shop','2027-01-04 13:20:21.291004',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":21}');
INSERT INTO `outbox_message` VALUES (75,212,46,0x01A2E0DBA72C71BB836C30F663CB7E56,'Row',1,'Order','b',21,'01a2e0db-a72c-71bb-836c-30f663cb7e56',NULL,'shop','2027-01-04 13:20:21.293731',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":21}');
INSERT INTO `outbox_message` VALUES (76,213,25,0x01A2E0DBA735707AB3F3C7BB62C1198E,'Row',1,'Order','c',21,'01a2e0db-a735-707a-b3f3-c7bb62c1198e',NULL,'shop','2027-01-04 13:20:21.301713',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":21}');
INSERT INTO `outbox_message` VALUES (77,213,7,0x01A2E0DBA7367383B35D25EEB9206175,'Row',1,'Order','a',22,'01a2e0db-a736-7383-b35d-25eeb9206175',NULL,'shop','2027-01-04 13:20:21.303216',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":22}');
INSERT INTO `outbox_message` VALUES (78,213,46,0x01A2E0DBA7377337B5FCDDDAD5E1D71F,'Row',1,'Order','b',22,'01a2e0db-a737-7337-b5fc-dddad5e1d71f',NULL,'shop','2027-01-04 13:20:21.303947',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":22}');
INSERT INTO `outbox_message` VALUES (79,213,25,0x01A2E0DBA7387461AE7E06A578283BC2,'Row',1,'Order','c',22,'01a2e0db-a738-7461-ae7e-06a578283bc2',NULL,'shop','2027-01-04 13:20:21.311591',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":22}');
INSERT INTO `outbox_message` VALUES (80,213,7,0x01A2E0DBA74073AE9F95E2A24BC8183A,'Row',1,'Order','a',23,'01a2e0db-a740-73ae-9f95-e2a24bc8183a',NULL,'shop','2027-01-04 13:20:21.312635',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":23}');
INSERT INTO `outbox_message` VALUES (81,213,46,0x01A2E0DBA7417500A591DBD9C14B8ADC,'Row',1,'Order','b',23,'01a2e0db-a741-7500-a591-dbd9c14b8adc',NULL,'shop','2027-01-04 13:20:21.314064',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":23}');
INSERT INTO `outbox_message` VALUES (82,213,25,0x01A2E0DBA74673D3923589C378DD76A0,'Row',1,'Order','c',23,'01a2e0db-a746-73d3-9235-89c378dd76a0',NULL,'shop','2027-01-04 13:20:21.321171',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":23}');
INSERT INTO `outbox_message` VALUES (83,213,7,0x01A2E0DBA74C718587A3FDAB32829655,'Row',1,'Order','a',24,'01a2e0db-a74c-7185-87a3-fdab32829655',NULL,'shop','2027-01-04 13:20:21.324795',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":24}');
INSERT INTO `outbox_message` VALUES (84,213,46,0x01A2E0DBA74D7361BA342738239843E5,'Row',1,'Order','b',24,'01a2e0db-a74d-7361-ba34-2738239843e5',NULL,'shop','2027-01-04 13:20:21.330243',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":24}');
INSERT INTO `outbox_message` VALUES (85,213,25,0x01A2E0DBA7547377AF7A394A50603BFA,'Row',1,'Order','c',24,'01a2e0db-a754-7377-af7a-394a50603bfa',NULL,'shop','2027-01-04 13:20:21.335745',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":24}');
INSERT INTO `outbox_message` VALUES (86,213,7,0x01A2E0DBA75D7572B4FA71A8EE9DF3C2,'Row',1,'Order','a',25,'01a2e0db-a75d-7572-b4fa-71a8ee9df3c2',NULL,'shop','2027-01-04 13:20:21.345463',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":25}');
INSERT INTO `outbox_message` VALUES (87,213,46,0x01A2E0DBA7617276AD133B2692E22A1B,'Row',1,'Order','b',25,'01a2e0db-a761-7276-ad13-3b2692e22a1b',NULL,'shop','2027-01-04 13:20:21.347502',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":25}');
INSERT INTO `outbox_message` VALUES (88,213,25,0x01A2E0DBA764739CACDF6DA0B1D72A6A,'Row',1,'Order','c',25,'01a2e0db-a764-739c-acdf-6da0b1d72a6a',NULL,'shop','2027-01-04 13:20:21.348826',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":25}');
INSERT INTO `outbox_message` VALUES (89,213,7,0x01A2E0DBA7657635A90B90528674E4DB,'Row',1,'Order','a',26,'01a2e0db-a765-7635-a90b-90528674e4db',NULL,'shop','2027-01-04 13:20:21.349646',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":26}');
INSERT INTO `outbox_message` VALUES (90,213,46,0x01A2E0DBA7667338A00EFE42D90E9E17,'Row',1,'Order','b',26,'01a2e0db-a766-7338-a00e-fe42d90e9e17',NULL,'shop','2027-01-04 13:20:21.351661',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":26}');
INSERT INTO `outbox_message` VALUES (91,213,25,0x01A2E0DBA76977178E5A3D152E3F5854,'Row',1,'Order','c',26,'01a2e0db-a769-7717-8e5a-3d152e3f5854',NULL,'shop','2027-01-04 13:20:21.355797',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":26}');
INSERT INTO `outbox_message` VALUES (92,213,7,0x01A2E0DBA76C70009E4F518BFB5C6BC9,'Row',1,'Order','a',27,'01a2e0db-a76c-7000-9e4f-518bfb5c6bc9',NULL,'shop','2027-01-04 13:20:21.362608',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":27}');
INSERT INTO `outbox_message` VALUES (93,213,46,0x01A2E0DBA77373E9AE99CD11AAD38DE8,'Row',1,'Order','b',27,'01a2e0db-a773-73e9-ae99-cd11aad38de8',NULL,'shop','2027-01-04 13:20:21.365902',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":27}');
INSERT INTO `outbox_message` VALUES (94,213,25,0x01A2E0DBA7767543BCD9C2C6044CC569,'Row',1,'Order','c',27,'01a2e0db-a776-7543-bcd9-c2c6044cc569',NULL,'shop','2027-01-04 13:20:21.366826',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":27}');
INSERT INTO `outbox_message` VALUES (95,213,7,0x01A2E0DBA77775BA80A3FD08FFFE7C2A,'Row',1,'Order','a',28,'01a2e0db-a777-75ba-80a3-fd08fffe7c2a',NULL,'shop','2027-01-04 13:20:21.367701',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":28}');
INSERT INTO `outbox_message` VALUES (96,213,46,0x01A2E0DBA7787406B2C66F8884F3D641,'Row',1,'Order','b',28,'01a2e0db-a778-7406-b2c6-6f8884f3d641',NULL,'shop','2027-01-04 13:20:21.368748',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":28}');
INSERT INTO `outbox_message` VALUES (97,213,25,0x01A2E0DBA7797270A7861A297B82066E,'Row',1,'Order','c',28,'01a2e0db-a779-7270-a786-1a297b82066e',NULL,'shop','2027-01-04 13:20:21.372528',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":28}');
INSERT INTO `outbox_message` VALUES (98,213,7,0x01A2E0DBA77D72498A04A9DDFA93F35D,'Row',1,'Order','a',29,'01a2e0db-a77d-7249-8a04-a9ddfa93f35d',NULL,'shop','2027-01-04 13:20:21.373514',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":29}');
INSERT INTO `outbox_message` VALUES (99,213,46,0x01A2E0DBA78172F7A21590EBD28F7D0D,'Row',1,'Order','b',29,'01a2e0db-a781-72f7-a215-90ebd28f7d0d',NULL,'shop','2027-01-04 13:20:21.381941',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":29}');
INSERT INTO `outbox_message` VALUES (100,213,25,0x01A2E0DBA78670C7A61522E3B13AC3F4,'Row',1,'Order','c',29,'01a2e0db-a786-70c7-a615-22e3b13ac3f4',NULL,'shop','2027-01-04 13:20:21.385320',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":29}');
INSERT INTO `outbox_message` VALUES (101,213,7,0x01A2E0DBA7897412936C1D291966B8BD,'Row',1,'Order','a',30,'01a2e0db-a789-7412-936c-1d291966b8bd',NULL,'shop','2027-01-04 13:20:21.386072',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":30}');
INSERT INTO `outbox_message` VALUES (102,213,46,0x01A2E0DBA78A717081E927AC9AEF69D5,'Row',1,'Order','b',30,'01a2e0db-a78a-7170-81e9-27ac9aef69d5',NULL,'shop','2027-01-04 13:20:21.390830',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":30}');
INSERT INTO `outbox_message` VALUES (103,214,25,0x01A2E0DBA7987552A93C92AE59D41C36,'Row',1,'Order','c',30,'01a2e0db-a798-7552-a93c-92ae59d41c36',NULL,'shop','2027-01-04 13:20:21.404483',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":30}');
INSERT INTO `outbox_message` VALUES (104,214,7,0x01A2E0DBA79E72A8BCF6D8A201E34B7E,'Row',1,'Order','a',31,'01a2e0db-a79e-72a8-bcf6-d8a201e34b7e',NULL,'shop','2027-01-04 13:20:21.406806',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":31}');
INSERT INTO `outbox_message` VALUES (105,214,46,0x01A2E0DBA79F754FBB0655F46EE50D73,'Row',1,'Order','b',31,'01a2e0db-a79f-754f-bb06-55f46ee50d73',NULL,'shop','2027-01-04 13:20:21.409670',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":31}');
INSERT INTO `outbox_message` VALUES (106,214,25,0x01A2E0DBA7A5770B8A53912BA18EFD75,'Row',1,'Order','c',31,'01a2e0db-a7a5-770b-8a53-912ba18efd75',NULL,'shop','2027-01-04 13:20:21.416503',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":31}');
INSERT INTO `outbox_message` VALUES (107,214,7,0x01A2E0DBA7AE76A480D2AF7F346D62ED,'Row',1,'Order','a',32,'01a2e0db-a7ae-76a4-80d2-af7f346d62ed',NULL,'shop','2027-01-04 13:20:21.423521',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":32}');
INSERT INTO `outbox_message` VALUES (108,214,46,0x01A2E0DBA7B2760F8F410A8D59B484B3,'Row',1,'Order','b',32,'01a2e0db-a7b2-760f-8f41-0a8d59b484b3',NULL,'shop','2027-01-04 13:20:21.427528',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":32}');
INSERT INTO `outbox_message` VALUES (109,214,25,0x01A2E0DBA7B37736A029132E3F20B900,'Row',1,'Order','c',32,'01a2e0db-a7b3-7736-a029-132e3f20b900',NULL,'shop','2027-01-04 13:20:21.431194',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":32}');
INSERT INTO `outbox_message` VALUES (110,214,7,0x01A2E0DBA7B77566BF108819E7786940,'Row',1,'Order','a',33,'01a2e0db-a7b7-7566-bf10-8819e7786940',NULL,'shop','2027-01-04 13:20:21.432214',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":33}');
INSERT INTO `outbox_message` VALUES (111,214,46,0x01A2E0DBA7BA7341A433FAC2C60A94D2,'Row',1,'Order','b',33,'01a2e0db-a7ba-7341-a433-fac2c60a94d2',NULL,'shop','2027-01-04 13:20:21.441823',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":33}');
INSERT INTO `outbox_message` VALUES (112,214,25,0x01A2E0DBA7C970A3A585B09B1185D911,'Row',1,'Order','c',33,'01a2e0db-a7c9-70a3-a585-b09b1185d911',NULL,'shop','2027-01-04 13:20:21.454312',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":33}');
INSERT INTO `outbox_message` VALUES (113,214,7,0x01A2E0DBA7CE768FBE84851526D3CD22,'Row',1,'Order','a',34,'01a2e0db-a7ce-768f-be84-851526d3cd22',NULL,'shop','2027-01-04 13:20:21.457918',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":34}');
INSERT INTO `outbox_message` VALUES (114,214,46,0x01A2E0DBA7D37697B71E5A362E93AD5B,'Row',1,'Order','b',34,'01a2e0db-a7d3-7697-b71e-5a362e93ad5b',NULL,'shop','2027-01-04 13:20:21.461823',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":34}');
INSERT INTO `outbox_message` VALUES (115,214,25,0x01A2E0DBA7D77605B36D06A44208D6CD,'Row',1,'Order','c',34,'01a2e0db-a7d7-7605-b36d-06a44208d6cd',NULL,'shop','2027-01-04 13:20:21.472986',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":34}');
INSERT INTO `outbox_message` VALUES (116,214,7,0x01A2E0DBA7E2718D8A47327961DB8B9A,'Row',1,'Order','a',35,'01a2e0db-a7e2-718d-8a47-327961db8b9a',NULL,'shop','2027-01-04 13:20:21.479121',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":35}');
INSERT INTO `outbox_message` VALUES (117,214,46,0x01A2E0DBA7EA756FA1AC03F23A7C932A,'Row',1,'Order','b',35,'01a2e0db-a7ea-756f-a1ac-03f23a7c932a',NULL,'shop','2027-01-04 13:20:21.492570',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":35}');
INSERT INTO `outbox_message` VALUES (118,215,25,0x01A2E0DBA7FD76CEB8709BA4C4A84B29,'Row',1,'Order','c',35,'01a2e0db-a7fd-76ce-b870-9ba4c4a84b29',NULL,'shop','2027-01-04 13:20:21.523295',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":35}');
INSERT INTO `outbox_message` VALUES (119,215,7,0x01A2E0DBA81674B2BA38E65C73AC96EB,'Row',1,'Order','a',36,'01a2e0db-a816-74b2-ba38-e65c73ac96eb',NULL,'shop','2027-01-04 13:20:21.534374',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":36}');
INSERT INTO `outbox_message` VALUES (120,215,46,0x01A2E0DBA81F73FA93EAB2397222B943,'Row',1,'Order','b',36,'01a2e0db-a81f-73fa-93ea-b2397222b943',NULL,'shop','2027-01-04 13:20:21.539605',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":36}');
INSERT INTO `outbox_message` VALUES (121,215,25,0x01A2E0DBA82C760683139F5CD60C08DA,'Row',1,'Order','c',36,'01a2e0db-a82c-7606-8313-9f5cd60c08da',NULL,'shop','2027-01-04 13:20:21.555895',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":36}');
INSERT INTO `outbox_message` VALUES (122,215,7,0x01A2E0DBA83F7555BFB0CFB0D8866271,'Row',1,'Order','a',37,'01a2e0db-a83f-7555-bfb0-cfb0d8866271',NULL,'shop','2027-01-04 13:20:21.575016',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":37}');
INSERT INTO `outbox_message` VALUES (123,215,46,0x01A2E0DBA8497163899DF87AB976F087,'Row',1,'Order','b',37,'01a2e0db-a849-7163-899d-f87ab976f087',NULL,'shop','2027-01-04 13:20:21.587649',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":37}');
INSERT INTO `outbox_message` VALUES (124,216,25,0x01A2E0DBA854712BA143D49A939E83AF,'Row',1,'Order','c',37,'01a2e0db-a854-712b-a143-d49a939e83af',NULL,'shop','2027-01-04 13:20:21.612909',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":37}');
INSERT INTO `outbox_message` VALUES (125,216,7,0x01A2E0DBA876707E9D820E76E2C5D29E,'Row',1,'Order','a',38,'01a2e0db-a876-707e-9d82-0e76e2c5d29e',NULL,'shop','2027-01-04 13:20:21.623718',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":38}');
INSERT INTO `outbox_message` VALUES (126,216,46,0x01A2E0DBA87872FCBA81F8BA68E12EAE,'Row',1,'Order','b',38,'01a2e0db-a878-72fc-ba81-f8ba68e12eae',NULL,'shop','2027-01-04 13:20:21.625010',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":38}');
INSERT INTO `outbox_message` VALUES (127,216,25,0x01A2E0DBA87A72B3AB3692B0B2D4659D,'Row',1,'Order','c',38,'01a2e0db-a87a-72b3-ab36-92b0b2d4659d',NULL,'shop','2027-01-04 13:20:21.635418',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":38}');
INSERT INTO `outbox_message` VALUES (128,216,7,0x01A2E0DBA88677408A5EEC50BAC709D7,'Row',1,'Order','a',39,'01a2e0db-a886-7740-8a5e-ec50bac709d7',NULL,'shop','2027-01-04 13:20:21.638563',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":39}');
INSERT INTO `outbox_message` VALUES (129,216,46,0x01A2E0DBA8877490926C56E80256248A,'Row',1,'Order','b',39,'01a2e0db-a887-7490-926c-56e80256248a',NULL,'shop','2027-01-04 13:20:21.641291',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":39}');
INSERT INTO `outbox_message` VALUES (130,216,25,0x01A2E0DBA89072F9BC46936FE1FBCF4F,'Row',1,'Order','c',39,'01a2e0db-a890-72f9-bc46-936fe1fbcf4f',NULL,'shop','2027-01-04 13:20:21.653157',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":39}');
INSERT INTO `outbox_message` VALUES (131,216,7,0x01A2E0DBA89C7685928773FFD7AA2530,'Row',1,'Order','a',40,'01a2e0db-a89c-7685-9287-73ffd7aa2530',NULL,'shop','2027-01-04 13:20:21.661224',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":40}');
INSERT INTO `outbox_message` VALUES (132,216,46,0x01A2E0DBA89D7710968A3BC1A94BDF74,'Row',1,'Order','b',40,'01a2e0db-a89d-7710-968a-3bc1a94bdf74',NULL,'shop','2027-01-04 13:20:21.662364',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":40}');
INSERT INTO `outbox_message` VALUES (133,216,25,0x01A2E0DBA89F70F0B977AD3778E53984,'Row',1,'Order','c',40,'01a2e0db-a89f-70f0-b977-ad3778e53984',NULL,'shop','2027-01-04 13:20:21.668359',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":40}');
INSERT INTO `outbox_message` VALUES (134,216,7,0x01A2E0DBA8A8741D88BD73EA9795787A,'Row',1,'Order','a',41,'01a2e0db-a8a8-741d-88bd-73ea9795787a',NULL,'shop','2027-01-04 13:20:21.677286',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":41}');
INSERT INTO `outbox_message` VALUES (135,216,46,0x01A2E0DBA8B975E3BD82D0FA77C32985,'Row',1,'Order','b',41,'01a2e0db-a8b9-75e3-bd82-d0fa77c32985',NULL,'shop','2027-01-04 13:20:21.692553',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":41}');
INSERT INTO `outbox_message` VALUES (136,217,25,0x01A2E0DBA8C47023A17B6C197F015EF4,'Row',1,'Order','c',41,'01a2e0db-a8c4-7023-a17b-6c197f015ef4',NULL,'shop','2027-01-04 13:20:21.705713',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":41}');
INSERT INTO `outbox_message` VALUES (137,217,7,0x01A2E0DBA8CE729C8A597D8AFADBE52A,'Row',1,'Order','a',42,'01a2e0db-a8ce-729c-8a59-7d8afadbe52a',NULL,'shop','2027-01-04 13:20:21.718857',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":42}');
INSERT INTO `outbox_message` VALUES (138,217,46,0x01A2E0DBA8D9768B839EB5E489CE0D75,'Row',1,'Order','b',42,'01a2e0db-a8d9-768b-839e-b5e489ce0d75',NULL,'shop','2027-01-04 13:20:21.744235',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":42}');
INSERT INTO `outbox_message` VALUES (139,217,25,0x01A2E0DBA8F57773BE4216DD6A0D11B6,'Row',1,'Order','c',42,'01a2e0db-a8f5-7773-be42-16dd6a0d11b6',NULL,'shop','2027-01-04 13:20:21.757217',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":42}');
INSERT INTO `outbox_message` VALUES (140,217,7,0x01A2E0DBA90671B4BF9DE5E2D31EA692,'Row',1,'Order','a',43,'01a2e0db-a906-71b4-bf9d-e5e2d31ea692',NULL,'shop','2027-01-04 13:20:21.780360',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":43}');
INSERT INTO `outbox_message` VALUES (141,217,46,0x01A2E0DBA9187511833BEE59F01D448C,'Row',1,'Order','b',43,'01a2e0db-a918-7511-833b-ee59f01d448c',NULL,'shop','2027-01-04 13:20:21.792107',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":43}');
INSERT INTO `outbox_message` VALUES (142,218,25,0x01A2E0DBA92770D488C806981EC7F99E,'Row',1,'Order','c',43,'01a2e0db-a927-70d4-88c8-06981ec7f99e',NULL,'shop','2027-01-04 13:20:21.815594',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":43}');
INSERT INTO `outbox_message` VALUES (143,218,7,0x01A2E0DBA93E761E99982FE3C83E84B6,'Row',1,'Order','a',44,'01a2e0db-a93e-761e-9998-2fe3c83e84b6',NULL,'shop','2027-01-04 13:20:21.830742',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":44}');
INSERT INTO `outbox_message` VALUES (144,218,46,0x01A2E0DBA9527257A37A011EED42F3ED,'Row',1,'Order','b',44,'01a2e0db-a952-7257-a37a-011eed42f3ed',NULL,'shop','2027-01-04 13:20:21.872975',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":44}');
INSERT INTO `outbox_message` VALUES (145,218,25,0x01A2E0DBA9737246BEC56B04E5BD04B9,'Row',1,'Order','c',44,'01a2e0db-a973-7246-bec5-6b04e5bd04b9',NULL,'shop','2027-01-04 13:20:21.882787',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":44}');
INSERT INTO `outbox_message` VALUES (146,218,7,0x01A2E0DBA97E734BA082CF44F5489E01,'Row',1,'Order','a',45,'01a2e0db-a97e-734b-a082-cf44f5489e01',NULL,'shop','2027-01-04 13:20:21.889443',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":45}');
INSERT INTO `outbox_message` VALUES (147,218,46,0x01A2E0DBA98270DBAEF754455710E373,'Row',1,'Order','b',45,'01a2e0db-a982-70db-aef7-54455710e373',NULL,'shop','2027-01-04 13:20:21.890893',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":45}');
INSERT INTO `outbox_message` VALUES (148,218,25,0x01A2E0DBA98474348B27D5EF24616E51,'Row',1,'Order','c',45,'01a2e0db-a984-7434-8b27-d5ef24616e51',NULL,'shop','2027-01-04 13:20:21.899830',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":45}');
INSERT INTO `outbox_message` VALUES (149,219,7,0x01A2E0DBA98C718991A90F1A70B9F934,'Row',1,'Order','a',46,'01a2e0db-a98c-7189-91a9-0f1a70b9f934',NULL,'shop','2027-01-04 13:20:21.902276',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":46}');
INSERT INTO `outbox_message` VALUES (150,219,46,0x01A2E0DBA99177D1B93A882F7CE9107F,'Row',1,'Order','b',46,'01a2e0db-a991-77d1-b93a-882f7ce9107f',NULL,'shop','2027-01-04 13:20:21.907652',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":46}');
INSERT INTO `outbox_message` VALUES (151,219,25,0x01A2E0DBA994753FB8DD8C81F62D8F7A,'Row',1,'Order','c',46,'01a2e0db-a994-753f-b8dd-8c81f62d8f7a',NULL,'shop','2027-01-04 13:20:21.910000',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":46}');
INSERT INTO `outbox_message` VALUES (152,219,7,0x01A2E0DBA9967235A547985853ABAB37,'Row',1,'Order','a',47,'01a2e0db-a996-7235-a547-985853abab37',NULL,'shop','2027-01-04 13:20:21.914749',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":47}');
INSERT INTO `outbox_message` VALUES (153,219,46,0x01A2E0DBA99B7312B40195643536ABE3,'Row',1,'Order','b',47,'01a2e0db-a99b-7312-b401-95643536abe3',NULL,'shop','2027-01-04 13:20:21.919242',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":47}');
INSERT INTO `outbox_message` VALUES (154,219,25,0x01A2E0DBA9B1704D8714CE6D48F1BD11,'Row',1,'Order','c',47,'01a2e0db-a9b1-704d-8714-ce6d48f1bd11',NULL,'shop','2027-01-04 13:20:21.972860',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":47}');
INSERT INTO `outbox_message` VALUES (155,220,7,0x01A2E0DBA9E775DA9554FD31B3DAB2B5,'Row',1,'Order','a',48,'01a2e0db-a9e7-75da-9554-fd31b3dab2b5',NULL,'shop','2027-01-04 13:20:22.015343',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":48}');
INSERT INTO `outbox_message` VALUES (156,220,46,0x01A2E0DBAA0F77299CC955A638C06147,'Row',1,'Order','b',48,'01a2e0db-aa0f-7729-9cc9-55a638c06147',NULL,'shop','2027-01-04 13:20:22.046171',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":48}');
INSERT INTO `outbox_message` VALUES (157,220,25,0x01A2E0DBAA21775486E328DBF54421FE,'Row',1,'Order','c',48,'01a2e0db-aa21-7754-86e3-28dbf54421fe',NULL,'shop','2027-01-04 13:20:22.056926',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":48}');
INSERT INTO `outbox_message` VALUES (158,220,7,0x01A2E0DBAA3171DEB046370BA25ACA70,'Row',1,'Order','a',49,'01a2e0db-aa31-71de-b046-370ba25aca70',NULL,'shop','2027-01-04 13:20:22.081423',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":49}');
INSERT INTO `outbox_message` VALUES (159,221,46,0x01A2E0DBAA54773DAE51DFC5B7A39698,'Row',1,'Order','b',49,'01a2e0db-aa54-773d-ae51-dfc5b7a39698',NULL,'shop','2027-01-04 13:20:22.112678',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":49}');
INSERT INTO `outbox_message` VALUES (160,221,25,0x01A2E0DBAA647456B073DDD02BFA95A8,'Row',1,'Order','c',49,'01a2e0db-aa64-7456-b073-ddd02bfa95a8',NULL,'shop','2027-01-04 13:20:22.125480',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":49}');
INSERT INTO `outbox_message` VALUES (161,221,7,0x01A2E0DBAA707087A7E02DFDEA4A35DD,'Row',1,'Order','a',50,'01a2e0db-aa70-7087-a7e0-2dfdea4a35dd',NULL,'shop','2027-01-04 13:20:22.133673',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":50}');
INSERT INTO `outbox_message` VALUES (162,221,46,0x01A2E0DBAA777323B40DAB6953F5F33B,'Row',1,'Order','b',50,'01a2e0db-aa77-7323-b40d-ab6953f5f33b',NULL,'shop','2027-01-04 13:20:22.136435',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":50}');
INSERT INTO `outbox_message` VALUES (163,221,25,0x01A2E0DBAA7E743A8A9C0BDD04B50DFE,'Row',1,'Order','c',50,'01a2e0db-aa7e-743a-8a9c-0bdd04b50dfe',NULL,'shop','2027-01-04 13:20:22.156436',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":50}');
INSERT INTO `outbox_message` VALUES (164,221,7,0x01A2E0DBAA9C773FA6DFFF9927CA31B1,'Row',1,'Order','a',51,'01a2e0db-aa9c-773f-a6df-ff9927ca31b1',NULL,'shop','2027-01-04 13:20:22.183839',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":51}');
INSERT INTO `outbox_message` VALUES (165,221,46,0x01A2E0DBAAA87359BC09B0373F506635,'Row',1,'Order','b',51,'01a2e0db-aaa8-7359-bc09-b0373f506635',NULL,'shop','2027-01-04 13:20:22.193589',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":51}');
INSERT INTO `outbox_message` VALUES (166,222,25,0x01A2E0DBAAB973F89E139B9F5131EDC8,'Row',1,'Order','c',51,'01a2e0db-aab9-73f8-9e13-9b9f5131edc8',NULL,'shop','2027-01-04 13:20:22.219590',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":51}');
INSERT INTO `outbox_message` VALUES (167,222,7,0x01A2E0DBAAD274509CBA2479FF3CB3D6,'Row',1,'Order','a',52,'01a2e0db-aad2-7450-9cba-2479ff3cb3d6',NULL,'shop','2027-01-04 13:20:22.233150',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":52}');
INSERT INTO `outbox_message` VALUES (168,222,46,0x01A2E0DBAADA7321870DA337B88D1283,'Row',1,'Order','b',52,'01a2e0db-aada-7321-870d-a337b88d1283',NULL,'shop','2027-01-04 13:20:22.234591',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":52}');
INSERT INTO `outbox_message` VALUES (169,222,25,0x01A2E0DBAADB730E8E79A6B3E0F42197,'Row',1,'Order','c',52,'01a2e0db-aadb-730e-8e79-a6b3e0f42197',NULL,'shop','2027-01-04 13:20:22.235986',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":52}');
INSERT INTO `outbox_message` VALUES (170,222,7,0x01A2E0DBAADC747C9E7342EB50ADAE60,'Row',1,'Order','a',53,'01a2e0db-aadc-747c-9e73-42eb50adae60',NULL,'shop','2027-01-04 13:20:22.239502',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":53}');
INSERT INTO `outbox_message` VALUES (171,222,46,0x01A2E0DBAADF759A8EE9C48D0B737962,'Row',1,'Order','b',53,'01a2e0db-aadf-759a-8ee9-c48d0b737962',NULL,'shop','2027-01-04 13:20:22.242524',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":53}');
INSERT INTO `outbox_message` VALUES (172,222,25,0x01A2E0DBAAE47005B8D428902CB03F1B,'Row',1,'Order','c',53,'01a2e0db-aae4-7005-b8d4-28902cb03f1b',NULL,'shop','2027-01-04 13:20:22.247139',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":53}');
INSERT INTO `outbox_message` VALUES (173,222,7,0x01A2E0DBAAE770BB97C50D57733B1566,'Row',1,'Order','a',54,'01a2e0db-aae7-70bb-97c5-0d57733b1566',NULL,'shop','2027-01-04 13:20:22.249353',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":54}');
INSERT INTO `outbox_message` VALUES (174,222,46,0x01A2E0DBAAEB763C8630294589144223,'Row',1,'Order','b',54,'01a2e0db-aaeb-763c-8630-294589144223',NULL,'shop','2027-01-04 13:20:22.253638',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":54}');
INSERT INTO `outbox_message` VALUES (175,222,25,0x01A2E0DBAAEE741886F4C5CB20AE2E19,'Row',1,'Order','c',54,'01a2e0db-aaee-7418-86f4-c5cb20ae2e19',NULL,'shop','2027-01-04 13:20:22.256501',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":54}');
INSERT INTO `outbox_message` VALUES (176,222,7,0x01A2E0DBAAF274BFB80FC5C5BE5F1F4B,'Row',1,'Order','a',55,'01a2e0db-aaf2-74bf-b80f-c5c5be5f1f4b',NULL,'shop','2027-01-04 13:20:22.261581',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":55}');
INSERT INTO `outbox_message` VALUES (177,222,46,0x01A2E0DBAAF97479837A8D9D271D898A,'Row',1,'Order','b',55,'01a2e0db-aaf9-7479-837a-8d9d271d898a',NULL,'shop','2027-01-04 13:20:22.265739',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":55}');
INSERT INTO `outbox_message` VALUES (178,222,25,0x01A2E0DBAAFA729D881BDE29F15EB7A7,'Row',1,'Order','c',55,'01a2e0db-aafa-729d-881b-de29f15eb7a7',NULL,'shop','2027-01-04 13:20:22.266545',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":55}');
INSERT INTO `outbox_message` VALUES (179,222,7,0x01A2E0DBAAFA729D881BDE2A111B1AD8,'Row',1,'Order','a',56,'01a2e0db-aafa-729d-881b-de2a111b1ad8',NULL,'shop','2027-01-04 13:20:22.267249',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":56}');
INSERT INTO `outbox_message` VALUES (180,222,46,0x01A2E0DBAAFD75CFBEFEDE69D7E3A4A4,'Row',1,'Order','b',56,'01a2e0db-aafd-75cf-befe-de69d7e3a4a4',NULL,'shop','2027-01-04 13:20:22.270115',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":56}');
INSERT INTO `outbox_message` VALUES (181,222,25,0x01A2E0DBAB0170229A74031D9E9483A1,'Row',1,'Order','c',56,'01a2e0db-ab01-7022-9a74-031d9e9483a1',NULL,'shop','2027-01-04 13:20:22.278232',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":56}');
INSERT INTO `outbox_message` VALUES (182,222,7,0x01A2E0DBAB0775F5B9646289DF760834,'Row',1,'Order','a',57,'01a2e0db-ab07-75f5-b964-6289df760834',NULL,'shop','2027-01-04 13:20:22.279815',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":57}');
INSERT INTO `outbox_message` VALUES (183,222,46,0x01A2E0DBAB0C77828EFB05F57D792DDA,'Row',1,'Order','b',57,'01a2e0db-ab0c-7782-8efb-05f57d792dda',NULL,'shop','2027-01-04 13:20:22.286120',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":57}');
INSERT INTO `outbox_message` VALUES (184,222,25,0x01A2E0DBAB0E75C9B00E719661B5422B,'Row',1,'Order','c',57,'01a2e0db-ab0e-75c9-b00e-719661b5422b',NULL,'shop','2027-01-04 13:20:22.289407',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":57}');
INSERT INTO `outbox_message` VALUES (185,222,7,0x01A2E0DBAB1271B9AAAC6E8C9CDFF8D1,'Row',1,'Order','a',58,'01a2e0db-ab12-71b9-aaac-6e8c9cdff8d1',NULL,'shop','2027-01-04 13:20:22.291744',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":58}');
INSERT INTO `outbox_message` VALUES (186,222,46,0x01A2E0DBAB1575CCA98AB482B9C66894,'Row',1,'Order','b',58,'01a2e0db-ab15-75cc-a98a-b482b9c66894',NULL,'shop','2027-01-04 13:20:22.298812',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":58}');
INSERT INTO `outbox_message` VALUES (187,223,25,0x01A2E0DBAB1B732AA6EB63F597D0FD68,'Row',1,'Order','c',58,'01a2e0db-ab1b-732a-a6eb-63f597d0fd68',NULL,'shop','2027-01-04 13:20:22.302008',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":58}');
INSERT INTO `outbox_message` VALUES (188,223,7,0x01A2E0DBAB2375DAAC4026DCF5CEE75F,'Row',1,'Order','a',59,'01a2e0db-ab23-75da-ac40-26dcf5cee75f',NULL,'shop','2027-01-04 13:20:22.310697',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":59}');
INSERT INTO `outbox_message` VALUES (189,223,46,0x01A2E0DBAB2770928C13EC25EAF569DE,'Row',1,'Order','b',59,'01a2e0db-ab27-7092-8c13-ec25eaf569de',NULL,'shop','2027-01-04 13:20:22.314265',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":59}');
INSERT INTO `outbox_message` VALUES (190,223,25,0x01A2E0DBAB2B725CA38FF664BE469979,'Row',1,'Order','c',59,'01a2e0db-ab2b-725c-a38f-f664be469979',NULL,'shop','2027-01-04 13:20:22.315884',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":59}');
INSERT INTO `outbox_message` VALUES (191,223,7,0x01A2E0DBAB31704CB211BC978F988BF5,'Row',1,'Order','a',60,'01a2e0db-ab31-704c-b211-bc978f988bf5',NULL,'shop','2027-01-04 13:20:22.334063',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":60}');
INSERT INTO `outbox_message` VALUES (192,223,46,0x01A2E0DBAB4473B995B4131A6308BC19,'Row',1,'Order','b',60,'01a2e0db-ab44-73b9-95b4-131a6308bc19',NULL,'shop','2027-01-04 13:20:22.353566',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":60}');
INSERT INTO `outbox_message` VALUES (193,223,25,0x01A2E0DBAB53732694334AF6CAC2C212,'Row',1,'Order','c',60,'01a2e0db-ab53-7326-9433-4af6cac2c212',NULL,'shop','2027-01-04 13:20:22.358534',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":60}');
INSERT INTO `outbox_message` VALUES (194,223,7,0x01A2E0DBAB5F7398B3355DE130A41A0A,'Row',1,'Order','a',61,'01a2e0db-ab5f-7398-b335-5de130a41a0a',NULL,'shop','2027-01-04 13:20:22.387270',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":61}');
INSERT INTO `outbox_message` VALUES (195,224,46,0x01A2E0DBAB7F718DB151F4D8807AC6B2,'Row',1,'Order','b',61,'01a2e0db-ab7f-718d-b151-f4d8807ac6b2',NULL,'shop','2027-01-04 13:20:22.402531',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":61}');
INSERT INTO `outbox_message` VALUES (196,224,25,0x01A2E0DBAB8673EC94450243083C9E26,'Row',1,'Order','c',61,'01a2e0db-ab86-73ec-9445-0243083c9e26',NULL,'shop','2027-01-04 13:20:22.409825',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":61}');
INSERT INTO `outbox_message` VALUES (197,224,7,0x01A2E0DBAB8D777AA9143F4C1D067277,'Row',1,'Order','a',62,'01a2e0db-ab8d-777a-a914-3f4c1d067277',NULL,'shop','2027-01-04 13:20:22.421599',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":62}');
INSERT INTO `outbox_message` VALUES (198,224,46,0x01A2E0DBAB9D751198FB58B43BFB783B,'Row',1,'Order','b',62,'01a2e0db-ab9d-7511-98fb-58b43bfb783b',NULL,'shop','2027-01-04 13:20:22.438279',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":62}');
INSERT INTO `outbox_message` VALUES (199,224,25,0x01A2E0DBABA774789C65E328EE2818B1,'Row',1,'Order','c',62,'01a2e0db-aba7-7478-9c65-e328ee2818b1',NULL,'shop','2027-01-04 13:20:22.442881',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":62}');
INSERT INTO `outbox_message` VALUES (200,224,7,0x01A2E0DBABB475908C8997C85D345BB7,'Row',1,'Order','a',63,'01a2e0db-abb4-7590-8c89-97c85d345bb7',NULL,'shop','2027-01-04 13:20:22.455994',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":63}');
INSERT INTO `outbox_message` VALUES (201,224,46,0x01A2E0DBABBA75928979446168931F3A,'Row',1,'Order','b',63,'01a2e0db-abba-7592-8979-446168931f3a',NULL,'shop','2027-01-04 13:20:22.467195',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":63}');
INSERT INTO `outbox_message` VALUES (202,224,25,0x01A2E0DBABC875A5A3F34E1E5C043F41,'Row',1,'Order','c',63,'01a2e0db-abc8-75a5-a3f3-4e1e5c043f41',NULL,'shop','2027-01-04 13:20:22.476301',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":63}');
INSERT INTO `outbox_message` VALUES (203,224,7,0x01A2E0DBABCD7300AE606034539A8D74,'Row',1,'Order','a',64,'01a2e0db-abcd-7300-ae60-6034539a8d74',NULL,'shop','2027-01-04 13:20:22.478217',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":64}');
INSERT INTO `outbox_message` VALUES (204,224,46,0x01A2E0DBABCE72A6BBE237DE16F1C496,'Row',1,'Order','b',64,'01a2e0db-abce-72a6-bbe2-37de16f1c496',NULL,'shop','2027-01-04 13:20:22.480791',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":64}');
INSERT INTO `outbox_message` VALUES (205,224,25,0x01A2E0DBABD173C29F69A4CCB0A63E16,'Row',1,'Order','c',64,'01a2e0db-abd1-73c2-9f69-a4ccb0a63e16',NULL,'shop','2027-01-04 13:20:22.487786',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":64}');
INSERT INTO `outbox_message` VALUES (206,224,7,0x01A2E0DBABD871B2B511F265920D5A37,'Row',1,'Order','a',65,'01a2e0db-abd8-71b2-b511-f265920d5a37',NULL,'shop','2027-01-04 13:20:22.490289',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":65}');
INSERT INTO `outbox_message` VALUES (207,224,46,0x01A2E0DBABDA74DEB2EF6D95A13DAE8D,'Row',1,'Order','b',65,'01a2e0db-abda-74de-b2ef-6d95a13dae8d',NULL,'shop','2027-01-04 13:20:22.494634',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":65}');
INSERT INTO `outbox_message` VALUES (208,224,25,0x01A2E0DBABDF75C2A765DDECD6F8DC93,'Row',1,'Order','c',65,'01a2e0db-abdf-75c2-a765-ddecd6f8dc93',NULL,'shop','2027-01-04 13:20:22.498345',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":65}');
INSERT INTO `outbox_message` VALUES (209,225,7,0x01A2E0DBABEE706C8AA051AEA436AA2F,'Row',1,'Order','a',66,'01a2e0db-abee-706c-8aa0-51aea436aa2f',NULL,'shop','2027-01-04 13:20:22.548434',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":66}');
INSERT INTO `outbox_message` VALUES (210,225,46,0x01A2E0DBAC1F7209994FED7146FD6254,'Row',1,'Order','b',66,'01a2e0db-ac1f-7209-994f-ed7146fd6254',NULL,'shop','2027-01-04 13:20:22.565813',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":66}');
INSERT INTO `outbox_message` VALUES (211,225,25,0x01A2E0DBAC34731EB4309C8C6A8FD59D,'Row',1,'Order','c',66,'01a2e0db-ac34-731e-b430-9c8c6a8fd59d',NULL,'shop','2027-01-04 13:20:22.599890',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":66}');
INSERT INTO `outbox_message` VALUES (212,226,7,0x01A2E0DBAC4F7389B6F3F0B01417A468,'Row',1,'Order','a',67,'01a2e0db-ac4f-7389-b6f3-f0b01417a468',NULL,'shop','2027-01-04 13:20:22.626679',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":67}');
INSERT INTO `outbox_message` VALUES (213,226,46,0x01A2E0DBAC6F72058DB997794E8518E5,'Row',1,'Order','b',67,'01a2e0db-ac6f-7205-8db9-97794e8518e5',NULL,'shop','2027-01-04 13:20:22.657104',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":67}');
INSERT INTO `outbox_message` VALUES (214,226,25,0x01A2E0DBAC8D70F682B6A6FCBB00F365,'Row',1,'Order','c',67,'01a2e0db-ac8d-70f6-82b6-a6fcbb00f365',NULL,'shop','2027-01-04 13:20:22.676604',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":67}');
INSERT INTO `outbox_message` VALUES (215,226,7,0x01A2E0DBAC99749CA172C4330501396E,'Row',1,'Order','a',68,'01a2e0db-ac99-749c-a172-c4330501396e',NULL,'shop','2027-01-04 13:20:22.684354',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":68}');
INSERT INTO `outbox_message` VALUES (216,226,46,0x01A2E0DBACA173A69D094798D122F0E0,'Row',1,'Order','b',68,'01a2e0db-aca1-73a6-9d09-4798d122f0e0',NULL,'shop','2027-01-04 13:20:22.693706',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":68}');
INSERT INTO `outbox_message` VALUES (217,227,25,0x01A2E0DBACB1704E915FC417E33ED2D9,'Row',1,'Order','c',68,'01a2e0db-acb1-704e-915f-c417e33ed2d9',NULL,'shop','2027-01-04 13:20:22.713313',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":68}');
INSERT INTO `outbox_message` VALUES (218,227,7,0x01A2E0DBACC17297A00979F0B6A745F6,'Row',1,'Order','a',69,'01a2e0db-acc1-7297-a009-79f0b6a745f6',NULL,'shop','2027-01-04 13:20:22.722694',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":69}');
INSERT INTO `outbox_message` VALUES (219,227,46,0x01A2E0DBACC57257855233FF8719DFF9,'Row',1,'Order','b',69,'01a2e0db-acc5-7257-8552-33ff8719dff9',NULL,'shop','2027-01-04 13:20:22.726346',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":69}');
INSERT INTO `outbox_message` VALUES (220,227,25,0x01A2E0DBACE0703783996A5A55088946,'Row',1,'Order','c',69,'01a2e0db-ace0-7037-8399-6a5a55088946',NULL,'shop','2027-01-04 13:20:22.763871',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":69}');
INSERT INTO `outbox_message` VALUES (221,228,7,0x01A2E0DBAD0376C18D47EE8616A89A34,'Row',1,'Order','a',70,'01a2e0db-ad03-76c1-8d47-ee8616a89a34',NULL,'shop','2027-01-04 13:20:22.808921',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":70}');
INSERT INTO `outbox_message` VALUES (222,228,46,0x01A2E0DBAD1E73409ECBCA66FB10F7B4,'Row',1,'Order','b',70,'01a2e0db-ad1e-7340-9ecb-ca66fb10f7b4',NULL,'shop','2027-01-04 13:20:22.823725',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":70}');
INSERT INTO `outbox_message` VALUES (223,228,25,0x01A2E0DBAD29750480262B9A4F42B6C3,'Row',1,'Order','c',70,'01a2e0db-ad29-7504-8026-2b9a4f42b6c3',NULL,'shop','2027-01-04 13:20:22.849037',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":70}');
INSERT INTO `outbox_message` VALUES (224,230,7,0x01A2E0DBAD8C7403A78C3C65C9808F99,'Noted',1,'Order','a',71,'01a2e0db-ad8c-7403-a78c-3c65c9808f99',NULL,'shop','2027-01-04 13:20:23.039125',NULL,NULL,NULL,NULL,'{\"text\":\"spam\"}');
INSERT INTO `outbox_message` VALUES (225,231,46,0x01A2E0DBAE1C7100AF011B59609819D8,'Noted',1,'Order','b',71,'01a2e0db-ae1c-7100-af01-1b59609819d8',NULL,'shop','2027-01-04 13:20:23.103297',NULL,NULL,NULL,NULL,'{\"text\":\"ahead\"}');
INSERT INTO `outbox_message` VALUES (226,90,50,0x01A2E0DBDB5574098C5AAC823DE8A87D,'Charge',1,'Order','killed',1,'01a2e0db-db55-7409-8c5a-ac823de8a87d',NULL,'shop','2027-01-04 13:20:34.645698',NULL,NULL,NULL,NULL,'{\"order\":\"killed\"}');
INSERT INTO `outbox_message` VALUES (227,90,19,0x01A2E0DBDB5871C78FED9FA66E02092F,'Charge',1,'Order','answered',1,'01a2e0db-db58-71c7-8fed-9fa66e02092f',NULL,'shop','2027-01-04 13:20:34.656109',NULL,NULL,NULL,NULL,'{\"order\":\"answered\"}');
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
INSERT INTO `outbox_migration` VALUES (12,'outbox',1,'2027-01-04 13:20:07.402099');
INSERT INTO `outbox_migration` VALUES (13,'requests',1,'2027-01-04 13:20:07.485400');
INSERT INTO `outbox_migration` VALUES (14,'sequences',1,'2027-01-04 13:20:07.507952');
INSERT INTO `outbox_migration` VALUES (15,'subscriptions',1,'2027-01-04 13:20:07.561108');
INSERT INTO `outbox_migration` VALUES (16,'recurring',1,'2027-01-04 13:20:07.601683');
INSERT INTO `outbox_migration` VALUES (17,'delays',1,'2027-01-04 13:20:07.635241');
INSERT INTO `outbox_migration` VALUES (18,'settings',1,'2027-01-04 13:20:07.731545');
INSERT INTO `outbox_migration` VALUES (19,'tenancy',1,'2027-01-04 13:20:07.780874');
INSERT INTO `outbox_migration` VALUES (21,'rates',1,'2027-01-04 13:20:07.893202');
INSERT INTO `outbox_migration` VALUES (22,'jobs',1,'2027-01-04 13:20:07.960124');
INSERT INTO `outbox_migration` VALUES (23,'backlogs',1,'2027-01-04 13:20:07.975629');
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
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_operator_note` VALUES (1,0x01A2E0DBC51F735E80E86E40989DAD39,'discard',11,NULL,'note',0x01A2E0DBAD8C7403A78C3C65C9808F99,'Noted','eve','not needed','2027-01-04 13:20:29.488960');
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
) ENGINE=InnoDB AUTO_INCREMENT=8 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_parked_attempt` VALUES (1,6,1,'2027-01-04 13:20:09.890901','the request was rejected: no such account');
INSERT INTO `outbox_parked_attempt` VALUES (2,5,1,'2027-01-04 13:20:09.925916','the result of the request is unknown: no response');
INSERT INTO `outbox_parked_attempt` VALUES (3,1,1,'2027-01-04 13:20:09.941718','the result of the request is unknown: no response');
INSERT INTO `outbox_parked_attempt` VALUES (4,4,1,'2027-01-04 13:20:09.959101','the request was rejected: no such account');
INSERT INTO `outbox_parked_attempt` VALUES (5,1,2,'2027-01-04 13:20:10.334114','the result of the request is unknown: no response');
INSERT INTO `outbox_parked_attempt` VALUES (6,8,1,'2027-01-04 13:20:17.489621','the request was not sent or not accepted: busy');
INSERT INTO `outbox_parked_attempt` VALUES (7,11,1,'2027-01-04 13:20:25.717173','unwanted');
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
INSERT INTO `outbox_parked_lane` VALUES ('charge','Orderanswered',NULL,'retry','2027-01-04 13:20:35.638150',0,NULL,'Charge',1,NULL,12,NULL);
INSERT INTO `outbox_parked_lane` VALUES ('charge','Orderdeclined',NULL,'operator',NULL,1,'2027-01-04 13:20:09.949002','Charge',1,NULL,4,161233542322910);
INSERT INTO `outbox_parked_lane` VALUES ('charge','Orderkilled',NULL,'retry','2027-01-04 13:21:15.585366',0,NULL,'Charge',1,NULL,13,NULL);
INSERT INTO `outbox_parked_lane` VALUES ('export','Orderlong',NULL,'retry','2027-01-04 13:20:56.899814',0,NULL,'Export',1,NULL,2,NULL);
INSERT INTO `outbox_parked_lane` VALUES ('ping','Orderno-pong',NULL,'operator',NULL,1,'2027-01-04 13:20:09.915395','Ping',1,NULL,5,80262868691404);
INSERT INTO `outbox_parked_lane` VALUES ('sms.send','Ordertoo-many',NULL,'retry','2027-01-04 13:21:47.488680',1,'2027-01-04 13:20:17.488680','Text',1,NULL,8,168900450140709);
INSERT INTO `outbox_parked_lane` VALUES ('sms.send','Orderturn-1',NULL,'retry','2027-01-04 13:21:48.743746',0,NULL,'Text',1,NULL,9,NULL);
INSERT INTO `outbox_parked_lane` VALUES ('sms.send','Orderturn-2',NULL,'retry','2027-01-04 13:21:49.740015',0,NULL,'Text',1,NULL,10,NULL);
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
) ENGINE=InnoDB AUTO_INCREMENT=14 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_parked_message` VALUES (1,'mail',NULL,NULL,3,'silent','2027-01-04 13:20:09.373976','2027-01-04 13:20:10.385116',763336000,0x01A2E0DB76227190AE075219DE51C287,'Mail',1,'Order','silent',1,'01a2e0db-7622-7190-ae07-5219de51c287',NULL,'shop','2027-01-04 13:20:08.763336',NULL,NULL,NULL,NULL,'{\"order\":\"silent\"}');
INSERT INTO `outbox_parked_message` VALUES (2,'export','Orderlong',NULL,6,'01a2e0db-7598-7668-acdd-72c6186d4a18','2027-01-04 13:20:09.445789',NULL,614430000,0x01A2E0DB75987668ACDD72C6186D4A18,'Export',1,'Order','long',1,'01a2e0db-7598-7668-acdd-72c6186d4a18',NULL,'shop','2027-01-04 13:20:08.614430',NULL,NULL,NULL,NULL,'{\"order\":\"long\"}');
INSERT INTO `outbox_parked_message` VALUES (4,'charge','Orderdeclined',NULL,4,'declined','2027-01-04 13:20:09.483572',NULL,666789000,0x01A2E0DB75D971BB976AA63FA8DCD51B,'Charge',1,'Order','declined',1,'01a2e0db-75d9-71bb-976a-a63fa8dcd51b',NULL,'shop','2027-01-04 13:20:08.666789',NULL,NULL,NULL,NULL,'{\"order\":\"declined\"}');
INSERT INTO `outbox_parked_message` VALUES (5,'ping','Orderno-pong',NULL,2,'01a2e0db-75f1-70e1-8ca4-23d1ff97f7ae','2027-01-04 13:20:09.493897',NULL,690405000,0x01A2E0DB75F170E18CA423D1FF97F7AE,'Ping',1,'Order','no-pong',1,'01a2e0db-75f1-70e1-8ca4-23d1ff97f7ae',NULL,'shop','2027-01-04 13:20:08.690405',NULL,NULL,NULL,NULL,'{\"order\":\"no-pong\"}');
INSERT INTO `outbox_parked_message` VALUES (6,'mail',NULL,NULL,1,'bounced','2027-01-04 13:20:09.525716','2027-01-04 13:20:10.002723',722387000,0x01A2E0DB760873749A528AAB319A5195,'Mail',1,'Order','bounced',1,'01a2e0db-7608-7374-9a52-8aab319a5195',NULL,'shop','2027-01-04 13:20:08.722387',NULL,NULL,NULL,NULL,'{\"order\":\"bounced\"}');
INSERT INTO `outbox_parked_message` VALUES (8,'sms.send','Ordertoo-many',NULL,8,'01a2e0db-9759-722b-8827-1d72897c7b60','2027-01-04 13:20:17.281525',NULL,242153000,0x01A2E0DB9759722B88271D72897C7B60,'Text',1,'Order','too-many',1,'01a2e0db-9759-722b-8827-1d72897c7b60',NULL,'shop','2027-01-04 13:20:17.242153',NULL,NULL,NULL,NULL,'{\"order\":\"too-many\"}');
INSERT INTO `outbox_parked_message` VALUES (9,'sms.send','Orderturn-1',NULL,9,'01a2e0db-9e1f-73c6-8e14-236ac521da21','2027-01-04 13:20:19.022558',NULL,977968000,0x01A2E0DB9E1F73C68E14236AC521DA21,'Text',1,'Order','turn-1',1,'01a2e0db-9e1f-73c6-8e14-236ac521da21',NULL,'shop','2027-01-04 13:20:18.977968',NULL,NULL,NULL,NULL,'{\"order\":\"turn-1\"}');
INSERT INTO `outbox_parked_message` VALUES (10,'sms.send','Orderturn-2',NULL,10,'01a2e0db-9e24-707e-8365-61ac2e9542c1','2027-01-04 13:20:19.115236',NULL,984489000,0x01A2E0DB9E24707E836561AC2E9542C1,'Text',1,'Order','turn-2',1,'01a2e0db-9e24-707e-8365-61ac2e9542c1',NULL,'shop','2027-01-04 13:20:18.984489',NULL,NULL,NULL,NULL,'{\"order\":\"turn-2\"}');
INSERT INTO `outbox_parked_message` VALUES (11,'note',NULL,NULL,NULL,'01a2e0db-ad8c-7403-a78c-3c65c9808f99','2027-01-04 13:20:25.704362','2027-01-04 13:20:29.553355',39125000,0x01A2E0DBAD8C7403A78C3C65C9808F99,'Noted',1,'Order','a',71,'01a2e0db-ad8c-7403-a78c-3c65c9808f99',NULL,'shop','2027-01-04 13:20:23.039125',NULL,NULL,NULL,NULL,'{\"text\":\"spam\"}');
INSERT INTO `outbox_parked_message` VALUES (12,'charge','Orderanswered',NULL,12,'answered','2027-01-04 13:20:35.112697',NULL,656109000,0x01A2E0DBDB5871C78FED9FA66E02092F,'Charge',1,'Order','answered',1,'01a2e0db-db58-71c7-8fed-9fa66e02092f',NULL,'shop','2027-01-04 13:20:34.656109',NULL,NULL,NULL,NULL,'{\"order\":\"answered\"}');
INSERT INTO `outbox_parked_message` VALUES (13,'charge','Orderkilled',NULL,11,'killed','2027-01-04 13:20:35.157572',NULL,645698000,0x01A2E0DBDB5574098C5AAC823DE8A87D,'Charge',1,'Order','killed',1,'01a2e0db-db55-7409-8c5a-ac823de8a87d',NULL,'shop','2027-01-04 13:20:34.645698',NULL,NULL,NULL,NULL,'{\"order\":\"killed\"}');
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
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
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
INSERT INTO `outbox_retention` VALUES ('dead_letters','',9223372036854775807,0,0,'2027-01-04 13:20:08.559060');
INSERT INTO `outbox_retention` VALUES ('inbox','',1576800000000,0,0,'2027-01-04 13:20:08.558630');
INSERT INTO `outbox_retention` VALUES ('journal','',1576800000000,0,0,'2027-01-04 13:20:08.557812');
INSERT INTO `outbox_retention` VALUES ('outbox','',1576800000000,0,0,'2027-01-04 13:20:08.557451');
INSERT INTO `outbox_retention` VALUES ('requests','',1576800000000,0,0,'2027-01-04 13:20:08.558872');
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
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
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
INSERT INTO `outbox_shard` VALUES (0,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (1,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (2,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (3,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (4,43,1,0x01A2E0DB758575259F243CAE318F7CB0,43,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:35.047054',0);
INSERT INTO `outbox_shard` VALUES (5,43,1,0x01A2E0DB758575259F243CAE318F7CB0,43,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:35.047054',0);
INSERT INTO `outbox_shard` VALUES (6,43,1,0x01A2E0DB758575259F243CAE318F7CB0,43,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:35.047054',0);
INSERT INTO `outbox_shard` VALUES (7,43,1,0x01A2E0DB758575259F243CAE318F7CB0,43,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:35.047054',0);
INSERT INTO `outbox_shard` VALUES (8,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (9,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (10,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (11,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (12,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (13,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (14,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (15,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (16,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (17,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (18,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (19,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (20,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (21,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (22,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (23,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (24,42,1,0x01A2E0DB758575259F243CAE318F7CB0,42,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:35.047054',0);
INSERT INTO `outbox_shard` VALUES (25,42,1,0x01A2E0DB758575259F243CAE318F7CB0,42,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:35.047054',0);
INSERT INTO `outbox_shard` VALUES (26,42,1,0x01A2E0DB758575259F243CAE318F7CB0,42,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:35.047054',0);
INSERT INTO `outbox_shard` VALUES (27,42,1,0x01A2E0DB758575259F243CAE318F7CB0,42,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:35.047054',0);
INSERT INTO `outbox_shard` VALUES (28,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (29,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (30,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (31,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (32,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (33,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (34,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (35,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (36,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (37,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (38,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (39,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (40,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (41,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (42,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (43,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (44,41,1,0x01A2E0DB758575259F243CAE318F7CB0,41,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:35.047054',0);
INSERT INTO `outbox_shard` VALUES (45,41,1,0x01A2E0DB758575259F243CAE318F7CB0,41,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:35.047054',0);
INSERT INTO `outbox_shard` VALUES (46,41,1,0x01A2E0DB758575259F243CAE318F7CB0,41,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:35.047054',0);
INSERT INTO `outbox_shard` VALUES (47,41,1,0x01A2E0DB758575259F243CAE318F7CB0,41,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:35.047054',0);
INSERT INTO `outbox_shard` VALUES (48,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (49,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (50,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (51,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (52,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (53,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (54,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (55,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (56,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (57,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (58,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (59,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (60,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (61,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (62,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
INSERT INTO `outbox_shard` VALUES (63,225,1,0x01A2E0DB758575259F243CAE318F7CB0,225,225,0x01A2E0DBAE1C7100AF011B59609819D8,1,'2027-01-04 13:20:24.879551',0);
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
  `ahead` varchar(8000) NOT NULL DEFAULT '',
  PRIMARY KEY (`consumer_group`,`consumer`,`partition`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox_subscription` VALUES ('shop','',0,'reading',227,1,1799068808484560,'2027-01-04 13:21:05.681157',227,0x01A2E0DBDB5871C78FED9FA66E02092F,'');
INSERT INTO `outbox_subscription` VALUES ('shop','',1,'reading',49,2,1799068808484560,'2027-01-04 13:21:05.681157',227,0x01A2E0DBDB5871C78FED9FA66E02092F,'{\"epoch\":2,\"anchor\":[227,227,\"01a2e0db-db58-71c7-8fed-9fa66e02092f\"],\"front\":227,\"behind\":{\"import\":49,\"index\":64}}');
INSERT INTO `outbox_subscription` VALUES ('shop','',2,'reading',227,1,1799068808484560,'2027-01-04 13:21:05.681157',227,0x01A2E0DBDB5871C78FED9FA66E02092F,'');
INSERT INTO `outbox_subscription` VALUES ('shop','',3,'reading',227,1,1799068808484560,'2027-01-04 13:21:05.681157',227,0x01A2E0DBDB5871C78FED9FA66E02092F,'');
INSERT INTO `outbox_subscription` VALUES ('shop','',4,'reading',227,1,1799068808484560,'2027-01-04 13:21:05.681157',227,0x01A2E0DBDB5871C78FED9FA66E02092F,'');
INSERT INTO `outbox_subscription` VALUES ('shop','',5,'reading',227,1,1799068808484560,'2027-01-04 13:21:05.681157',227,0x01A2E0DBDB5871C78FED9FA66E02092F,'');
INSERT INTO `outbox_subscription` VALUES ('shop','',6,'reading',51,2,1799068808484560,'2027-01-04 13:21:05.681157',227,0x01A2E0DBDB5871C78FED9FA66E02092F,'{\"epoch\":2,\"anchor\":[227,227,\"01a2e0db-db58-71c7-8fed-9fa66e02092f\"],\"front\":227,\"behind\":{\"import\":51,\"index\":69}}');
INSERT INTO `outbox_subscription` VALUES ('shop','',7,'reading',227,1,1799068808484560,'2027-01-04 13:21:05.681157',227,0x01A2E0DBDB5871C78FED9FA66E02092F,'');
INSERT INTO `outbox_subscription` VALUES ('shop','',8,'reading',227,1,1799068808484560,'2027-01-04 13:21:05.681157',227,0x01A2E0DBDB5871C78FED9FA66E02092F,'');
INSERT INTO `outbox_subscription` VALUES ('shop','',9,'reading',227,1,1799068808484560,'2027-01-04 13:21:05.681157',227,0x01A2E0DBDB5871C78FED9FA66E02092F,'');
INSERT INTO `outbox_subscription` VALUES ('shop','',10,'reading',227,1,1799068808484560,'2027-01-04 13:21:05.681157',227,0x01A2E0DBDB5871C78FED9FA66E02092F,'');
INSERT INTO `outbox_subscription` VALUES ('shop','',11,'reading',50,2,1799068808484560,'2027-01-04 13:21:05.681157',227,0x01A2E0DBDB5871C78FED9FA66E02092F,'{\"epoch\":2,\"anchor\":[227,227,\"01a2e0db-db58-71c7-8fed-9fa66e02092f\"],\"front\":227,\"behind\":{\"import\":50,\"index\":65}}');
INSERT INTO `outbox_subscription` VALUES ('shop','',12,'reading',227,1,1799068808484560,'2027-01-04 13:21:05.681157',227,0x01A2E0DBDB5871C78FED9FA66E02092F,'');
INSERT INTO `outbox_subscription` VALUES ('shop','',13,'reading',227,1,1799068808484560,'2027-01-04 13:21:05.681157',227,0x01A2E0DBDB5871C78FED9FA66E02092F,'');
INSERT INTO `outbox_subscription` VALUES ('shop','',14,'reading',227,1,1799068808484560,'2027-01-04 13:21:05.681157',227,0x01A2E0DBDB5871C78FED9FA66E02092F,'');
INSERT INTO `outbox_subscription` VALUES ('shop','',15,'reading',227,1,1799068808484560,'2027-01-04 13:21:05.681157',227,0x01A2E0DBDB5871C78FED9FA66E02092F,'');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_tenancy` (
  `only_row` tinyint(1) NOT NULL,
  `header` varchar(255) NOT NULL,
  `default_tenant` varchar(255) DEFAULT NULL,
  PRIMARY KEY (`only_row`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `sheet` (
  `id` varchar(191) NOT NULL,
  `entries` longtext CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL CHECK (json_valid(`entries`)),
  `version` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `sheet` VALUES ('effects','[\"paid: old answer ü\",\"note final failure of bounced\",\"note failure of declined\",\"behind: old answer ü\",\"note final failure of silent\",\"note ahead\"]',7);
INSERT INTO `sheet` VALUES ('import a','[\"1\",\"2\",\"3\",\"4\",\"5\",\"6\",\"7\",\"8\",\"9\",\"10\",\"11\",\"12\",\"13\"]',14);
INSERT INTO `sheet` VALUES ('import b','[\"1\",\"2\",\"3\",\"4\",\"5\",\"6\",\"7\",\"8\",\"9\",\"10\",\"11\",\"12\"]',13);
INSERT INTO `sheet` VALUES ('import c','[\"1\",\"2\",\"3\",\"4\",\"5\",\"6\",\"7\",\"8\",\"9\",\"10\",\"11\",\"12\"]',13);
INSERT INTO `sheet` VALUES ('index a','[\"1\",\"2\",\"3\",\"4\",\"5\",\"6\",\"7\",\"8\",\"9\",\"10\",\"11\",\"12\",\"13\",\"14\",\"15\",\"16\",\"17\",\"18\"]',19);
INSERT INTO `sheet` VALUES ('index b','[\"1\",\"2\",\"3\",\"4\",\"5\",\"6\",\"7\",\"8\",\"9\",\"10\",\"11\",\"12\",\"13\",\"14\",\"15\",\"16\",\"17\"]',18);
INSERT INTO `sheet` VALUES ('index c','[\"1\",\"2\",\"3\",\"4\",\"5\",\"6\",\"7\",\"8\",\"9\",\"10\",\"11\",\"12\",\"13\",\"14\",\"15\",\"16\",\"17\",\"18\"]',19);
INSERT INTO `sheet` VALUES ('requests','[\"bounced 879c9910-3138-8dc2-9b0c-fafb6d47b189\",\"no-pong 73d9fa87-e6aa-85cd-938c-484b51dc359a\",\"silent 86520f62-524a-8e9a-9d4c-f65e28874278\",\"declined 71d7336b-10e1-8dd5-a9f8-3737c917adbe\",\"paid 05afd167-4b62-85a0-b78e-5c51d598f9e0\",\"long bae4246e-ebf0-877d-b0ec-07411a62bc41\",\"behind cb8a15c9-a807-8d1d-9ae5-af39b635b9e8\",\"silent 86520f62-524a-8e9a-9d4c-f65e28874278\",\"too-many none\",\"killed e0671092-6aef-8cf2-8af9-3fd747d43249\",\"answered c7242eca-1ff1-865b-bca9-3cbcef686877\"]',2);
/*!50001 DROP VIEW IF EXISTS `outbox_parked`*/;
/*!50001 SET @saved_cs_client          = @@character_set_client */;
/*!50001 SET @saved_cs_results         = @@character_set_results */;
/*!50001 SET @saved_col_connection     = @@collation_connection */;
/*!50001 SET character_set_client      = utf8mb4 */;
/*!50001 SET character_set_results     = utf8mb4 */;
/*!50001 SET collation_connection      = utf8mb4_general_ci */;
/*!50001 CREATE ALGORITHM=UNDEFINED */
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
