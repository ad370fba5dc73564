-- A MySQL database that "v6_program write" filled on main 3cad16b8. "v6_program read" must pass on a copy of it.
-- Restore into an empty utf8mb4 database: mysql DATABASE < this file. It is plain SQL from mysqldump 8.4.2, without
-- comments and the definer of the view. MariaDB refuses it, because it lacks the collation.
-- It holds what a process left when it died: 210 events of 3 aggregates, in whose middle two consumers have positions of their
-- own, and a handled and a discarded message that have passed them; 2 final failures (refused, and unknown); a dead letter with
-- its failure event, and one whose call may be repeated; a claimed and an answered call, whose messages are parked;
-- a running job with a short claim; 3 messages of a rate limit that Retry-After holds back; the leases and the retention.
-- STORED in program.rs has the exact list.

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
) ENGINE=InnoDB AUTO_INCREMENT=13 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `inbox_call` VALUES (2,'bank.charge','charge','paid',0x01A2E1493420717A9A81587EA4D8E5EA,'Charge',0xBDB44C1D996B8001828E6FB11D493F72,'answered',1,'2027-01-04 15:20:01.013405',NULL,'\"old answer ü\"',NULL,'2027-01-04 15:20:01.059641'),(3,'bank.charge','charge','declined',0x01A2E149342675C6AD8D6F2A3C47A856,'Charge',0x77988B153C5C8BD0A8F5D964EFC84AE0,'not_sent',1,NULL,NULL,NULL,'the request was rejected: no such account','2027-01-04 15:20:01.058811'),(4,'ping','ping','01a2e149-342e-70ad-936b-37fd46412178',0x01A2E149342E70AD936B37FD46412178,'Ping',0xB13924D1A3048A8EBB2F2C4520C0FE21,'unknown',1,'2027-01-04 15:20:01.024411',NULL,NULL,'the result of the request is unknown: no response','2027-01-04 15:20:01.051913'),(5,'mail.send','mail','bounced',0x01A2E1493435710FB9BC3B530D0EB0E7,'Mail',0xC9ADB757C65088D98DFC6582B00471CC,'not_sent',1,NULL,NULL,NULL,'the request was rejected: no such account','2027-01-04 15:20:01.055813'),(6,'export','export','01a2e149-3415-71a9-8d68-efde38d6d70c',0x01A2E149341571A98D68EFDE38D6D70C,'Export',0x3E3E5AF794468F839F8D2BF8C21E3BF6,'running',1,'2027-01-04 15:20:01.046184','2027-01-04 15:20:38.376731',NULL,NULL,'2027-01-04 15:20:01.046184'),(7,'mail.send','mail','behind',0x01A2E149343876178AEB9F31ECDBCA94,'Mail',0x22AFE60B03C48275951204CD19340F0B,'answered',1,'2027-01-04 15:20:01.227769',NULL,'\"old answer ü\"',NULL,'2027-01-04 15:20:01.232487'),(8,'sms.send','sms.send','01a2e149-4c21-7579-bec0-30c6e9a52053',0x01A2E1494C217579BEC030C6E9A52053,'Text',0x3A7849718C4D8929B361C651E634C4E1,'not_sent',1,NULL,NULL,NULL,'the request was not sent or not accepted: busy','2027-01-04 15:20:07.012268'),(9,'sms.send','sms.send','01a2e149-4d91-7125-b325-b18fa3797fd4',0x01A2E1494D917125B325B18FA3797FD4,'Text',0x1871750B13988F0B9A040F1E9CE5B12B,'not_sent',0,NULL,NULL,NULL,NULL,'2027-01-04 15:20:07.369214'),(10,'sms.send','sms.send','01a2e149-4d90-714a-9892-3d4eb93f7260',0x01A2E1494D90714A98923D4EB93F7260,'Text',0x607B991D04248C1F811F4D42864DCF41,'not_sent',0,NULL,NULL,NULL,NULL,'2027-01-04 15:20:07.363748'),(11,'bank.charge','charge','killed',0x01A2E1496B7277EDBBD4C2034E27604D,'Charge',0x632CEFDF9A378B43A94283FCC02CB2BD,'running',1,'2027-01-04 15:20:15.623135','2027-01-04 15:20:55.623135',NULL,NULL,'2027-01-04 15:20:15.623135'),(12,'bank.charge','charge','answered',0x01A2E1496B747032A2DCE81852F730E3,'Charge',0xB8A5C6D24FBF871480B8E4214A93496C,'answered',1,'2027-01-04 15:20:15.644444',NULL,'\"old answer ü\"',NULL,'2027-01-04 15:20:15.651046');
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
) ENGINE=InnoDB AUTO_INCREMENT=16 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `inbox_consumer` (`id`, `consumer`, `event_type`, `oldest_version`, `newest_version`, `registered_at`, `seen_at`, `ended_at`) VALUES (1,'charge','Charge',1,1,'2027-01-04 15:20:00.737203','2027-01-04 15:20:00.737203',NULL),(2,'export','Export',1,1,'2027-01-04 15:20:00.737203','2027-01-04 15:20:00.737203',NULL),(3,'mail','Mail',1,1,'2027-01-04 15:20:00.737203','2027-01-04 15:20:00.737203',NULL),(4,'note','Noted',1,1,'2027-01-04 15:20:00.737203','2027-01-04 15:20:00.737203',NULL),(5,'ping','Ping',1,1,'2027-01-04 15:20:00.737203','2027-01-04 15:20:00.737203',NULL),(6,'import','Row',1,1,'2027-01-04 15:20:00.737203','2027-01-04 15:20:00.737203',NULL),(7,'index','Row',1,1,'2027-01-04 15:20:00.737203','2027-01-04 15:20:00.737203',NULL),(8,'sms.send','Text',1,1,'2027-01-04 15:20:00.737203','2027-01-04 15:20:00.737203',NULL);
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

INSERT INTO `inbox_delay` VALUES (29984600,'import',0x01A2E1493460757BA54A082421D1798D,'2027-01-04 15:20:14.898590',7202,7202),(29984600,'index',0x01A2E1493460757BA54A082421D1798D,'2027-01-04 15:20:14.898590',7190,7190);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_failure` (
  `parked_id` bigint NOT NULL,
  `event_type` text COLLATE utf8mb4_0900_bin,
  `is_final` tinyint(1) NOT NULL,
  `may_repeat` tinyint(1) NOT NULL,
  PRIMARY KEY (`parked_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `inbox_failure` VALUES (1,'Noted',1,1),(4,'Noted',0,0),(5,NULL,0,1),(6,'Noted',1,0);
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

INSERT INTO `inbox_group` VALUES (1,'shop','2027-01-04 15:20:00.736429',1);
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

INSERT INTO `inbox_message` VALUES ('charge','paid',0x01A2E1493420717A9A81587EA4D8E5EA,'Charge','2027-01-04 15:20:01.084520',7196463618692692153),('import','01a2e149-4ef3-7159-acc9-88ce8e3f6e6c',0x01A2E1494EF37159ACC988CE8E3F6E6C,'Row','2027-01-04 15:20:07.909222',3423495498953983774),('import','01a2e149-4ef5-7424-9579-79d411493231',0x01A2E1494EF57424957979D411493231,'Row','2027-01-04 15:20:07.910075',8533471975443663911),('import','01a2e149-4ef6-7395-a19c-acff672dcb11',0x01A2E1494EF67395A19CACFF672DCB11,'Row','2027-01-04 15:20:07.915920',-2103786216113053466),('import','01a2e149-4ef7-7044-a461-090cbd3b814c',0x01A2E1494EF77044A461090CBD3B814C,'Row','2027-01-04 15:20:09.028808',-9222065289569984305),('import','01a2e149-4ef8-75e0-9350-8eed59753dae',0x01A2E1494EF875E093508EED59753DAE,'Row','2027-01-04 15:20:09.028116',915510193281054199),('import','01a2e149-4ef9-715b-9e26-2e7f2cd1c512',0x01A2E1494EF9715B9E262E7F2CD1C512,'Row','2027-01-04 15:20:09.027582',2473604550100575220),('import','01a2e149-4efa-7296-a177-fdbcf30f616b',0x01A2E1494EFA7296A177FDBCF30F616B,'Row','2027-01-04 15:20:10.105137',8314717849287811005),('import','01a2e149-4efb-77bc-9e46-ae17347d65b0',0x01A2E1494EFB77BC9E46AE17347D65B0,'Row','2027-01-04 15:20:09.739043',8447786692322902282),('import','01a2e149-4efc-7211-bde8-d68b823d04d4',0x01A2E1494EFC7211BDE8D68B823D04D4,'Row','2027-01-04 15:20:09.758733',5971142545299460822),('import','01a2e149-4efd-7041-8142-327b20626f76',0x01A2E1494EFD70418142327B20626F76,'Row','2027-01-04 15:20:10.852242',9204263660206031742),('import','01a2e149-4efe-727e-afcf-1cd0280b7438',0x01A2E1494EFE727EAFCF1CD0280B7438,'Row','2027-01-04 15:20:10.463761',-5297045708407500517),('import','01a2e149-4eff-728e-83dd-333ac9596ad0',0x01A2E1494EFF728E83DD333AC9596AD0,'Row','2027-01-04 15:20:10.551704',-5832739432718777610),('import','01a2e149-4f00-77c6-8669-6347c79e7015',0x01A2E1494F0077C686696347C79E7015,'Row','2027-01-04 15:20:11.577366',-3705557669751314562),('import','01a2e149-4f01-75ec-8762-8069caa29603',0x01A2E1494F0175EC87628069CAA29603,'Row','2027-01-04 15:20:11.218694',7518914515421664616),('import','01a2e149-4f02-7670-8b04-8294fdb440e1',0x01A2E1494F0276708B048294FDB440E1,'Row','2027-01-04 15:20:11.377942',2696342824495649670),('import','01a2e149-4f03-77ae-9f7c-8ab99d840d17',0x01A2E1494F0377AE9F7C8AB99D840D17,'Row','2027-01-04 15:20:12.331126',-8986388768275075770),('import','01a2e149-4f04-7290-96db-f6aa1c358e60',0x01A2E1494F04729096DBF6AA1C358E60,'Row','2027-01-04 15:20:11.964650',-5920407350708447587),('import','01a2e149-4f05-779f-bd51-cda0a349a339',0x01A2E1494F05779FBD51CDA0A349A339,'Row','2027-01-04 15:20:12.284639',-3030972398035194278),('import','01a2e149-4f06-7333-ac67-4ed676934307',0x01A2E1494F067333AC674ED676934307,'Row','2027-01-04 15:20:13.076400',-4194028710752184906),('import','01a2e149-4f07-75d5-a371-66d55e542795',0x01A2E1494F0775D5A37166D55E542795,'Row','2027-01-04 15:20:12.882800',5024866064240708328),('import','01a2e149-4f08-769c-8256-cedd3739afd2',0x01A2E1494F08769C8256CEDD3739AFD2,'Row','2027-01-04 15:20:13.036888',8609587521813742295),('import','01a2e149-4f09-7070-a199-a7657264b0eb',0x01A2E1494F097070A199A7657264B0EB,'Row','2027-01-04 15:20:13.802620',3036121082203254253),('import','01a2e149-4f0a-703f-8bca-3c0038e45695',0x01A2E1494F0A703F8BCA3C0038E45695,'Row','2027-01-04 15:20:13.708578',-5829176422094165171),('import','01a2e149-4f0c-722d-8c65-c497626f7fe7',0x01A2E1494F0C722D8C65C497626F7FE7,'Row','2027-01-04 15:20:13.783931',1593254485889372909),('import','01a2e149-4f0c-722d-8c65-c49847d436d4',0x01A2E1494F0C722D8C65C49847D436D4,'Row','2027-01-04 15:20:14.559224',-8860180066627348886),('import','01a2e149-4f0e-764a-9319-36c0fad658a2',0x01A2E1494F0E764A931936C0FAD658A2,'Row','2027-01-04 15:20:14.490930',-8050875959535947220),('import','01a2e149-4f0f-749e-bb5b-8058ad830bbd',0x01A2E1494F0F749EBB5B8058AD830BBD,'Row','2027-01-04 15:20:14.509020',-5344464415908089438),('import','01a2e149-4f11-702d-be49-03a9c1d3eb5d',0x01A2E1494F11702DBE4903A9C1D3EB5D,'Row','2027-01-04 15:20:15.214915',-7730645355889358496),('index','01a2e149-4ef3-7159-acc9-88ce8e3f6e6c',0x01A2E1494EF37159ACC988CE8E3F6E6C,'Row','2027-01-04 15:20:08.619157',6481773540207259708),('index','01a2e149-4ef5-7424-9579-79d411493231',0x01A2E1494EF57424957979D411493231,'Row','2027-01-04 15:20:08.618190',7175722893042993511),('index','01a2e149-4ef6-7395-a19c-acff672dcb11',0x01A2E1494EF67395A19CACFF672DCB11,'Row','2027-01-04 15:20:08.621220',4638052996840500019),('index','01a2e149-4ef7-7044-a461-090cbd3b814c',0x01A2E1494EF77044A461090CBD3B814C,'Row','2027-01-04 15:20:09.294158',2389749090441523816),('index','01a2e149-4ef8-75e0-9350-8eed59753dae',0x01A2E1494EF875E093508EED59753DAE,'Row','2027-01-04 15:20:09.699207',-8634253826133894518),('index','01a2e149-4ef9-715b-9e26-2e7f2cd1c512',0x01A2E1494EF9715B9E262E7F2CD1C512,'Row','2027-01-04 15:20:09.736338',-6563506195329608216),('index','01a2e149-4efa-7296-a177-fdbcf30f616b',0x01A2E1494EFA7296A177FDBCF30F616B,'Row','2027-01-04 15:20:09.739087',5068112892125245466),('index','01a2e149-4efb-77bc-9e46-ae17347d65b0',0x01A2E1494EFB77BC9E46AE17347D65B0,'Row','2027-01-04 15:20:10.145107',-2811761252632067739),('index','01a2e149-4efc-7211-bde8-d68b823d04d4',0x01A2E1494EFC7211BDE8D68B823D04D4,'Row','2027-01-04 15:20:10.159117',1540953448032211238),('index','01a2e149-4efd-7041-8142-327b20626f76',0x01A2E1494EFD70418142327B20626F76,'Row','2027-01-04 15:20:10.445272',-2073020700154692479),('index','01a2e149-4efe-727e-afcf-1cd0280b7438',0x01A2E1494EFE727EAFCF1CD0280B7438,'Row','2027-01-04 15:20:10.564976',7412363741018641139),('index','01a2e149-4eff-728e-83dd-333ac9596ad0',0x01A2E1494EFF728E83DD333AC9596AD0,'Row','2027-01-04 15:20:10.812719',1119457461090175616),('index','01a2e149-4f00-77c6-8669-6347c79e7015',0x01A2E1494F0077C686696347C79E7015,'Row','2027-01-04 15:20:10.971338',-6938188320983341156),('index','01a2e149-4f01-75ec-8762-8069caa29603',0x01A2E1494F0175EC87628069CAA29603,'Row','2027-01-04 15:20:11.171483',-665913121636076420),('index','01a2e149-4f02-7670-8b04-8294fdb440e1',0x01A2E1494F0276708B048294FDB440E1,'Row','2027-01-04 15:20:11.258637',-5701226585602682613),('index','01a2e149-4f03-77ae-9f7c-8ab99d840d17',0x01A2E1494F0377AE9F7C8AB99D840D17,'Row','2027-01-04 15:20:11.559586',-7740160503721607313),('index','01a2e149-4f04-7290-96db-f6aa1c358e60',0x01A2E1494F04729096DBF6AA1C358E60,'Row','2027-01-04 15:20:11.664265',3961952882188892934),('index','01a2e149-4f05-779f-bd51-cda0a349a339',0x01A2E1494F05779FBD51CDA0A349A339,'Row','2027-01-04 15:20:11.924586',-8712578413225732266),('index','01a2e149-4f06-7333-ac67-4ed676934307',0x01A2E1494F067333AC674ED676934307,'Row','2027-01-04 15:20:12.070225',-4219966685904895516),('index','01a2e149-4f07-75d5-a371-66d55e542795',0x01A2E1494F0775D5A37166D55E542795,'Row','2027-01-04 15:20:12.082404',5315438786215900589),('index','01a2e149-4f08-769c-8256-cedd3739afd2',0x01A2E1494F08769C8256CEDD3739AFD2,'Row','2027-01-04 15:20:12.477259',8211619276121100162),('index','01a2e149-4f09-7070-a199-a7657264b0eb',0x01A2E1494F097070A199A7657264B0EB,'Row','2027-01-04 15:20:12.492207',6184476118802700069),('index','01a2e149-4f0a-703f-8bca-3c0038e45695',0x01A2E1494F0A703F8BCA3C0038E45695,'Row','2027-01-04 15:20:12.670840',-3035232493325038908),('index','01a2e149-4f0c-722d-8c65-c497626f7fe7',0x01A2E1494F0C722D8C65C497626F7FE7,'Row','2027-01-04 15:20:12.896646',5391709956858152857),('index','01a2e149-4f0c-722d-8c65-c49847d436d4',0x01A2E1494F0C722D8C65C49847D436D4,'Row','2027-01-04 15:20:12.990804',7509947523434493627),('index','01a2e149-4f0e-764a-9319-36c0fad658a2',0x01A2E1494F0E764A931936C0FAD658A2,'Row','2027-01-04 15:20:13.303017',-3744382183037083715),('index','01a2e149-4f0f-749e-bb5b-8058ad830bbd',0x01A2E1494F0F749EBB5B8058AD830BBD,'Row','2027-01-04 15:20:13.396663',-6074986537002456107),('index','01a2e149-4f10-767d-8f89-fbf92b1bf85e',0x01A2E1494F10767D8F89FBF92B1BF85E,'Row','2027-01-04 15:20:13.590329',-1964538281596730510),('index','01a2e149-4f11-702d-be49-03a9c1d3eb5d',0x01A2E1494F11702DBE4903A9C1D3EB5D,'Row','2027-01-04 15:20:13.742657',8353352314657216830),('index','01a2e149-4f13-70ae-aa26-08a3587f0c46',0x01A2E1494F1370AEAA2608A3587F0C46,'Row','2027-01-04 15:20:13.996367',-2388460561214745776),('index','01a2e149-4f14-70a9-ba89-a98cc30658c0',0x01A2E1494F1470A9BA89A98CC30658C0,'Row','2027-01-04 15:20:14.151503',473686399483069287),('index','01a2e149-4f16-72f6-a1d6-96e77ba20c55',0x01A2E1494F1672F6A1D696E77BA20C55,'Row','2027-01-04 15:20:14.403041',-3381530206953523903),('index','01a2e149-4f18-7074-a292-28da4f4e4928',0x01A2E1494F187074A29228DA4F4E4928,'Row','2027-01-04 15:20:14.414457',-4422816457739250769),('index','01a2e149-4f19-72c0-a661-1e3fe1701c62',0x01A2E1494F1972C0A6611E3FE1701C62,'Row','2027-01-04 15:20:14.812256',-3181149212508843580),('index','01a2e149-4f1a-76e2-93f1-6f451a371169',0x01A2E1494F1A76E293F16F451A371169,'Row','2027-01-04 15:20:14.822516',8624458867512696641),('index','01a2e149-4f1b-7523-a7ec-83326756bab6',0x01A2E1494F1B7523A7EC83326756BAB6,'Row','2027-01-04 15:20:15.197822',-4889006569520312873),('index','01a2e149-4f1c-7389-9f92-878077d3de30',0x01A2E1494F1C73899F92878077D3DE30,'Row','2027-01-04 15:20:15.230314',8539022723938345963),('index','01a2e149-4f1d-7000-8fd6-e1bea62d65c2',0x01A2E1494F1D70008FD6E1BEA62D65C2,'Row','2027-01-04 15:20:15.271318',2118702318636731873),('mail','behind',0x01A2E149343876178AEB9F31ECDBCA94,'Mail','2027-01-04 15:20:01.237776',-5746978248753578478),('mail','bounced',0x01A2E1493435710FB9BC3B530D0EB0E7,'Mail','2027-01-04 15:20:01.075489',0),('mail','silent',0x01A2E149343C7237922F73BE351ED3C0,'Mail','2027-01-04 15:20:01.114444',0),('note','01a2e149-352e-7149-a9d4-50061c7f218c',0x01A2E149352E7149A9D450061C7F218C,'Noted','2027-01-04 15:20:01.170257',2299975772569284025),('note','01a2e149-3535-7134-bbeb-cefa8e36e1cd',0x01A2E14935357134BBEBCEFA8E36E1CD,'Noted','2027-01-04 15:20:01.169410',-8550990059669672340),('note','01a2e149-355a-7512-a038-629ce6b41c58',0x01A2E149355A7512A038629CE6B41C58,'Noted','2027-01-04 15:20:01.177510',3112696697980203266),('note','01a2e149-4fda-7621-9d9c-373ad733845a',0x01A2E1494FDA76219D9C373AD733845A,'Noted','2027-01-04 15:20:09.753871',-6445617368425191242);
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

INSERT INTO `inbox_partition` VALUES (0,0x01A2E1493460757BA54A082421D1798D),(1,0x01A2E1493460757BA54A082421D1798D),(2,0x01A2E1493460757BA54A082421D1798D),(3,0x01A2E1493460757BA54A082421D1798D),(4,0x01A2E1493460757BA54A082421D1798D),(5,0x01A2E1493460757BA54A082421D1798D),(6,0x01A2E1493460757BA54A082421D1798D),(7,0x01A2E1493460757BA54A082421D1798D),(8,0x01A2E1493460757BA54A082421D1798D),(9,0x01A2E1493460757BA54A082421D1798D),(10,0x01A2E1493460757BA54A082421D1798D),(11,0x01A2E1493460757BA54A082421D1798D),(12,0x01A2E1493460757BA54A082421D1798D),(13,0x01A2E1493460757BA54A082421D1798D),(14,0x01A2E1493460757BA54A082421D1798D),(15,0x01A2E1493460757BA54A082421D1798D);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_rate` (
  `name` varchar(200) COLLATE utf8mb4_0900_bin NOT NULL,
  `token_at` bigint NOT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `inbox_rate` VALUES ('sms.send',1799076097007775);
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

INSERT INTO `inbox_rate_turn` VALUES (9,'sms.send',0,'sms.send',1000000,1799076098257775),(10,'sms.send',0,'sms.send',1000000,1799076099257775);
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
CREATE TABLE `inbox_running` (
  `instance` binary(16) NOT NULL,
  `consumer` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `message_id` binary(16) NOT NULL,
  `event_type` text COLLATE utf8mb4_0900_bin NOT NULL,
  `call_name` text COLLATE utf8mb4_0900_bin,
  `is_on_time` tinyint(1) NOT NULL,
  `occurred_at` datetime(6) DEFAULT NULL,
  `started_at` datetime(6) NOT NULL,
  PRIMARY KEY (`instance`,`consumer`,`message_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `inbox_running` VALUES (0x01A2E1493460757BA54A082421D1798D,'export',0x01A2E149341571A98D68EFDE38D6D70C,'Export','export',1,NULL,'2027-01-04 15:20:01.071568');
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

INSERT INTO `outbox_incident` VALUES ('address',NULL,'',0,'(\"127.0.0.1\", None, 33977)/v6'),('lost_commits',NULL,'',0,'4a9790f3-0852-11f2-a094-02fc000000011/1799076000 ');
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
) ENGINE=InnoDB AUTO_INCREMENT=4 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `outbox_journal` VALUES (1,0x01A2E14933F87765B24134501BAD0D7C,1,7,7,'2027-01-04 15:20:00.894737'),(2,0x01A2E14933F87765B24134501BAD0D7C,8,10,3,'2027-01-04 15:20:06.404113'),(3,0x01A2E14933F87765B24134501BAD0D7C,11,225,215,'2027-01-04 15:20:11.414703');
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

INSERT INTO `outbox_lease` VALUES (0x01A2E14933F87765B24134501BAD0D7C,'relay','2027-01-04 15:20:00.806797','2027-01-04 15:20:30.813942',NULL,NULL,NULL,NULL,'vm:27075',''),(0x01A2E1493460757BA54A082421D1798D,'consumer','2027-01-04 15:20:00.877645','2027-01-04 15:20:30.911762','2026-12-05 15:20:15.911762',NULL,1,'[1,2,3,4,5,6,7,8,0]','vm:27075','');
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
) ENGINE=InnoDB AUTO_INCREMENT=228 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `outbox_message` VALUES (1,71,61,0x01A2E149341571A98D68EFDE38D6D70C,'Export',1,'Order','long',1,'01a2e149-3415-71a9-8d68-efde38d6d70c',NULL,'shop','2027-01-04 15:20:00.795115',NULL,NULL,NULL,NULL,'{\"order\":\"long\"}'),(2,72,32,0x01A2E1493420717A9A81587EA4D8E5EA,'Charge',1,'Order','paid',1,'01a2e149-3420-717a-9a81-587ea4d8e5ea',NULL,'shop','2027-01-04 15:20:00.803040',NULL,NULL,NULL,NULL,'{\"order\":\"paid\"}'),(3,72,50,0x01A2E149342675C6AD8D6F2A3C47A856,'Charge',1,'Order','declined',1,'01a2e149-3426-75c6-ad8d-6f2a3c47a856',NULL,'shop','2027-01-04 15:20:00.808639',NULL,NULL,NULL,NULL,'{\"order\":\"declined\"}'),(4,72,40,0x01A2E149342E70AD936B37FD46412178,'Ping',1,'Order','no-pong',1,'01a2e149-342e-70ad-936b-37fd46412178',NULL,'shop','2027-01-04 15:20:00.816723',NULL,NULL,NULL,NULL,'{\"order\":\"no-pong\"}'),(5,72,46,0x01A2E1493435710FB9BC3B530D0EB0E7,'Mail',1,'Order','bounced',1,'01a2e149-3435-710f-b9bc-3b530d0eb0e7',NULL,'shop','2027-01-04 15:20:00.823135',NULL,NULL,NULL,NULL,'{\"order\":\"bounced\"}'),(6,72,46,0x01A2E149343876178AEB9F31ECDBCA94,'Mail',1,'Order','bounced',2,'01a2e149-3438-7617-8aeb-9f31ecdbca94',NULL,'shop','2027-01-04 15:20:00.827433',NULL,NULL,NULL,NULL,'{\"order\":\"behind\"}'),(7,72,25,0x01A2E149343C7237922F73BE351ED3C0,'Mail',1,'Order','silent',1,'01a2e149-343c-7237-922f-73be351ed3c0',NULL,'shop','2027-01-04 15:20:00.829217',NULL,NULL,NULL,NULL,'{\"order\":\"silent\"}'),(8,74,6,0x01A2E149352E7149A9D450061C7F218C,'Noted',1,NULL,NULL,NULL,'01a2e149-3426-75c6-ad8d-6f2a3c47a856','01a2e149-3426-75c6-ad8d-6f2a3c47a856','shop','2027-01-04 15:20:01.071209',NULL,NULL,'{\"eventchain\":\"[[\\\"Charge -> charge (failed)\\\",1]]\"}',NULL,'{\"text\":\"failure of declined\"}'),(9,74,8,0x01A2E14935357134BBEBCEFA8E36E1CD,'Noted',1,NULL,NULL,NULL,'01a2e149-3435-710f-b9bc-3b530d0eb0e7','01a2e149-3435-710f-b9bc-3b530d0eb0e7','shop','2027-01-04 15:20:01.078518',NULL,NULL,'{\"eventchain\":\"[[\\\"Mail -> mail (failed)\\\",1]]\"}',NULL,'{\"text\":\"final failure of bounced\"}'),(10,75,45,0x01A2E149355A7512A038629CE6B41C58,'Noted',1,NULL,NULL,NULL,'01a2e149-343c-7237-922f-73be351ed3c0','01a2e149-343c-7237-922f-73be351ed3c0','shop','2027-01-04 15:20:01.115181',NULL,NULL,'{\"eventchain\":\"[[\\\"Mail -> mail (failed)\\\",1]]\"}',NULL,'{\"text\":\"final failure of silent\"}'),(11,133,43,0x01A2E1494C217579BEC030C6E9A52053,'Text',1,'Order','too-many',1,'01a2e149-4c21-7579-bec0-30c6e9a52053',NULL,'shop','2027-01-04 15:20:06.945813',NULL,NULL,NULL,NULL,'{\"order\":\"too-many\"}'),(12,137,28,0x01A2E1494D90714A98923D4EB93F7260,'Text',1,'Order','turn-1',1,'01a2e149-4d90-714a-9892-3d4eb93f7260',NULL,'shop','2027-01-04 15:20:07.312901',NULL,NULL,NULL,NULL,'{\"order\":\"turn-1\"}'),(13,137,53,0x01A2E1494D917125B325B18FA3797FD4,'Text',1,'Order','turn-2',1,'01a2e149-4d91-7125-b325-b18fa3797fd4',NULL,'shop','2027-01-04 15:20:07.314393',NULL,NULL,NULL,NULL,'{\"order\":\"turn-2\"}'),(14,140,7,0x01A2E1494EF37159ACC988CE8E3F6E6C,'Row',1,'Order','a',1,'01a2e149-4ef3-7159-acc9-88ce8e3f6e6c',NULL,'shop','2027-01-04 15:20:07.668589',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":1}'),(15,140,46,0x01A2E1494EF57424957979D411493231,'Row',1,'Order','b',1,'01a2e149-4ef5-7424-9579-79d411493231',NULL,'shop','2027-01-04 15:20:07.669687',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":1}'),(16,140,25,0x01A2E1494EF67395A19CACFF672DCB11,'Row',1,'Order','c',1,'01a2e149-4ef6-7395-a19c-acff672dcb11',NULL,'shop','2027-01-04 15:20:07.670677',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":1}'),(17,140,7,0x01A2E1494EF77044A461090CBD3B814C,'Row',1,'Order','a',2,'01a2e149-4ef7-7044-a461-090cbd3b814c',NULL,'shop','2027-01-04 15:20:07.671708',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":2}'),(18,140,46,0x01A2E1494EF875E093508EED59753DAE,'Row',1,'Order','b',2,'01a2e149-4ef8-75e0-9350-8eed59753dae',NULL,'shop','2027-01-04 15:20:07.672792',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":2}'),(19,140,25,0x01A2E1494EF9715B9E262E7F2CD1C512,'Row',1,'Order','c',2,'01a2e149-4ef9-715b-9e26-2e7f2cd1c512',NULL,'shop','2027-01-04 15:20:07.673850',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":2}'),(20,140,7,0x01A2E1494EFA7296A177FDBCF30F616B,'Row',1,'Order','a',3,'01a2e149-4efa-7296-a177-fdbcf30f616b',NULL,'shop','2027-01-04 15:20:07.674888',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":3}'),(21,140,46,0x01A2E1494EFB77BC9E46AE17347D65B0,'Row',1,'Order','b',3,'01a2e149-4efb-77bc-9e46-ae17347d65b0',NULL,'shop','2027-01-04 15:20:07.675929',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":3}'),(22,140,25,0x01A2E1494EFC7211BDE8D68B823D04D4,'Row',1,'Order','c',3,'01a2e149-4efc-7211-bde8-d68b823d04d4',NULL,'shop','2027-01-04 15:20:07.676973',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":3}'),(23,140,7,0x01A2E1494EFD70418142327B20626F76,'Row',1,'Order','a',4,'01a2e149-4efd-7041-8142-327b20626f76',NULL,'shop','2027-01-04 15:20:07.678006',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":4}'),(24,140,46,0x01A2E1494EFE727EAFCF1CD0280B7438,'Row',1,'Order','b',4,'01a2e149-4efe-727e-afcf-1cd0280b7438',NULL,'shop','2027-01-04 15:20:07.679076',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":4}'),(25,140,25,0x01A2E1494EFF728E83DD333AC9596AD0,'Row',1,'Order','c',4,'01a2e149-4eff-728e-83dd-333ac9596ad0',NULL,'shop','2027-01-04 15:20:07.680068',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":4}'),(26,140,7,0x01A2E1494F0077C686696347C79E7015,'Row',1,'Order','a',5,'01a2e149-4f00-77c6-8669-6347c79e7015',NULL,'shop','2027-01-04 15:20:07.681101',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":5}'),(27,140,46,0x01A2E1494F0175EC87628069CAA29603,'Row',1,'Order','b',5,'01a2e149-4f01-75ec-8762-8069caa29603',NULL,'shop','2027-01-04 15:20:07.682131',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":5}'),(28,140,25,0x01A2E1494F0276708B048294FDB440E1,'Row',1,'Order','c',5,'01a2e149-4f02-7670-8b04-8294fdb440e1',NULL,'shop','2027-01-04 15:20:07.683110',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":5}'),(29,140,7,0x01A2E1494F0377AE9F7C8AB99D840D17,'Row',1,'Order','a',6,'01a2e149-4f03-77ae-9f7c-8ab99d840d17',NULL,'shop','2027-01-04 15:20:07.684226',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":6}'),(30,140,46,0x01A2E1494F04729096DBF6AA1C358E60,'Row',1,'Order','b',6,'01a2e149-4f04-7290-96db-f6aa1c358e60',NULL,'shop','2027-01-04 15:20:07.685342',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":6}'),(31,140,25,0x01A2E1494F05779FBD51CDA0A349A339,'Row',1,'Order','c',6,'01a2e149-4f05-779f-bd51-cda0a349a339',NULL,'shop','2027-01-04 15:20:07.686454',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":6}'),(32,140,7,0x01A2E1494F067333AC674ED676934307,'Row',1,'Order','a',7,'01a2e149-4f06-7333-ac67-4ed676934307',NULL,'shop','2027-01-04 15:20:07.687480',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":7}'),(33,140,46,0x01A2E1494F0775D5A37166D55E542795,'Row',1,'Order','b',7,'01a2e149-4f07-75d5-a371-66d55e542795',NULL,'shop','2027-01-04 15:20:07.688401',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":7}'),(34,140,25,0x01A2E1494F08769C8256CEDD3739AFD2,'Row',1,'Order','c',7,'01a2e149-4f08-769c-8256-cedd3739afd2',NULL,'shop','2027-01-04 15:20:07.689475',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":7}'),(35,140,7,0x01A2E1494F097070A199A7657264B0EB,'Row',1,'Order','a',8,'01a2e149-4f09-7070-a199-a7657264b0eb',NULL,'shop','2027-01-04 15:20:07.690489',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":8}'),(36,140,46,0x01A2E1494F0A703F8BCA3C0038E45695,'Row',1,'Order','b',8,'01a2e149-4f0a-703f-8bca-3c0038e45695',NULL,'shop','2027-01-04 15:20:07.691530',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":8}'),(37,140,25,0x01A2E1494F0C722D8C65C497626F7FE7,'Row',1,'Order','c',8,'01a2e149-4f0c-722d-8c65-c497626f7fe7',NULL,'shop','2027-01-04 15:20:07.692513',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":8}'),(38,140,7,0x01A2E1494F0C722D8C65C49847D436D4,'Row',1,'Order','a',9,'01a2e149-4f0c-722d-8c65-c49847d436d4',NULL,'shop','2027-01-04 15:20:07.693955',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":9}'),(39,140,46,0x01A2E1494F0E764A931936C0FAD658A2,'Row',1,'Order','b',9,'01a2e149-4f0e-764a-9319-36c0fad658a2',NULL,'shop','2027-01-04 15:20:07.695035',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":9}'),(40,140,25,0x01A2E1494F0F749EBB5B8058AD830BBD,'Row',1,'Order','c',9,'01a2e149-4f0f-749e-bb5b-8058ad830bbd',NULL,'shop','2027-01-04 15:20:07.696101',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":9}'),(41,140,7,0x01A2E1494F10767D8F89FBF92B1BF85E,'Row',1,'Order','a',10,'01a2e149-4f10-767d-8f89-fbf92b1bf85e',NULL,'shop','2027-01-04 15:20:07.697163',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":10}'),(42,140,46,0x01A2E1494F11702DBE4903A9C1D3EB5D,'Row',1,'Order','b',10,'01a2e149-4f11-702d-be49-03a9c1d3eb5d',NULL,'shop','2027-01-04 15:20:07.698126',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":10}'),(43,140,25,0x01A2E1494F1370AEAA2608A3587F0C46,'Row',1,'Order','c',10,'01a2e149-4f13-70ae-aa26-08a3587f0c46',NULL,'shop','2027-01-04 15:20:07.699532',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":10}'),(44,141,7,0x01A2E1494F1470A9BA89A98CC30658C0,'Row',1,'Order','a',11,'01a2e149-4f14-70a9-ba89-a98cc30658c0',NULL,'shop','2027-01-04 15:20:07.701105',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":11}'),(45,141,46,0x01A2E1494F1672F6A1D696E77BA20C55,'Row',1,'Order','b',11,'01a2e149-4f16-72f6-a1d6-96e77ba20c55',NULL,'shop','2027-01-04 15:20:07.703610',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":11}'),(46,141,25,0x01A2E1494F187074A29228DA4F4E4928,'Row',1,'Order','c',11,'01a2e149-4f18-7074-a292-28da4f4e4928',NULL,'shop','2027-01-04 15:20:07.704834',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":11}'),(47,141,7,0x01A2E1494F1972C0A6611E3FE1701C62,'Row',1,'Order','a',12,'01a2e149-4f19-72c0-a661-1e3fe1701c62',NULL,'shop','2027-01-04 15:20:07.705871',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":12}'),(48,141,46,0x01A2E1494F1A76E293F16F451A371169,'Row',1,'Order','b',12,'01a2e149-4f1a-76e2-93f1-6f451a371169',NULL,'shop','2027-01-04 15:20:07.706791',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":12}'),(49,141,25,0x01A2E1494F1B7523A7EC83326756BAB6,'Row',1,'Order','c',12,'01a2e149-4f1b-7523-a7ec-83326756bab6',NULL,'shop','2027-01-04 15:20:07.707755',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":12}'),(50,141,7,0x01A2E1494F1C73899F92878077D3DE30,'Row',1,'Order','a',13,'01a2e149-4f1c-7389-9f92-878077d3de30',NULL,'shop','2027-01-04 15:20:07.708730',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":13}'),(51,141,46,0x01A2E1494F1D70008FD6E1BEA62D65C2,'Row',1,'Order','b',13,'01a2e149-4f1d-7000-8fd6-e1bea62d65c2',NULL,'shop','2027-01-04 15:20:07.709746',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":13}'),(52,141,25,0x01A2E1494F1E72C0B4902F9EBCE5F35A,'Row',1,'Order','c',13,'01a2e149-4f1e-72c0-b490-2f9ebce5f35a',NULL,'shop','2027-01-04 15:20:07.710769',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":13}'),(53,141,7,0x01A2E1494F1F72C2A42DF9CC8C72FA41,'Row',1,'Order','a',14,'01a2e149-4f1f-72c2-a42d-f9cc8c72fa41',NULL,'shop','2027-01-04 15:20:07.711800',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":14}'),(54,141,46,0x01A2E1494F2077A38D5849567A20850B,'Row',1,'Order','b',14,'01a2e149-4f20-77a3-8d58-49567a20850b',NULL,'shop','2027-01-04 15:20:07.712798',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":14}'),(55,141,25,0x01A2E1494F2177AE98A61E346337E95E,'Row',1,'Order','c',14,'01a2e149-4f21-77ae-98a6-1e346337e95e',NULL,'shop','2027-01-04 15:20:07.713865',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":14}'),(56,141,7,0x01A2E1494F22755ABABC656C6AF142DD,'Row',1,'Order','a',15,'01a2e149-4f22-755a-babc-656c6af142dd',NULL,'shop','2027-01-04 15:20:07.714963',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":15}'),(57,141,46,0x01A2E1494F2374578C392F9A74E3175D,'Row',1,'Order','b',15,'01a2e149-4f23-7457-8c39-2f9a74e3175d',NULL,'shop','2027-01-04 15:20:07.715953',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":15}'),(58,141,25,0x01A2E1494F2472BDA16F92BB6FB60742,'Row',1,'Order','c',15,'01a2e149-4f24-72bd-a16f-92bb6fb60742',NULL,'shop','2027-01-04 15:20:07.716956',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":15}'),(59,141,7,0x01A2E1494F25713A9FD4920F0CAB433C,'Row',1,'Order','a',16,'01a2e149-4f25-713a-9fd4-920f0cab433c',NULL,'shop','2027-01-04 15:20:07.718057',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":16}'),(60,141,46,0x01A2E1494F26761AA53DF81FD64234E1,'Row',1,'Order','b',16,'01a2e149-4f26-761a-a53d-f81fd64234e1',NULL,'shop','2027-01-04 15:20:07.719167',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":16}'),(61,141,25,0x01A2E1494F2777D9B36E4D9C7737C8BE,'Row',1,'Order','c',16,'01a2e149-4f27-77d9-b36e-4d9c7737c8be',NULL,'shop','2027-01-04 15:20:07.720155',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":16}'),(62,141,7,0x01A2E1494F28758095377E1BD61827D3,'Row',1,'Order','a',17,'01a2e149-4f28-7580-9537-7e1bd61827d3',NULL,'shop','2027-01-04 15:20:07.721209',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":17}'),(63,141,46,0x01A2E1494F29723AAB6FD0765DE8FFEE,'Row',1,'Order','b',17,'01a2e149-4f29-723a-ab6f-d0765de8ffee',NULL,'shop','2027-01-04 15:20:07.722281',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":17}'),(64,141,25,0x01A2E1494F2A77B5A8EE9E33073CDE33,'Row',1,'Order','c',17,'01a2e149-4f2a-77b5-a8ee-9e33073cde33',NULL,'shop','2027-01-04 15:20:07.723364',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":17}'),(65,141,7,0x01A2E1494F2B7325BD04A0F754AFE395,'Row',1,'Order','a',18,'01a2e149-4f2b-7325-bd04-a0f754afe395',NULL,'shop','2027-01-04 15:20:07.724370',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":18}'),(66,141,46,0x01A2E1494F2C72189BBE2B4F97E45E1B,'Row',1,'Order','b',18,'01a2e149-4f2c-7218-9bbe-2b4f97e45e1b',NULL,'shop','2027-01-04 15:20:07.725600',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":18}'),(67,141,25,0x01A2E1494F2F7752A9225BB46B4672B0,'Row',1,'Order','c',18,'01a2e149-4f2f-7752-a922-5bb46b4672b0',NULL,'shop','2027-01-04 15:20:07.728052',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":18}'),(68,141,7,0x01A2E1494F3074FA83819CA97F74566E,'Row',1,'Order','a',19,'01a2e149-4f30-74fa-8381-9ca97f74566e',NULL,'shop','2027-01-04 15:20:07.729650',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":19}'),(69,141,46,0x01A2E1494F3272D2B5911EB30FEA2A09,'Row',1,'Order','b',19,'01a2e149-4f32-72d2-b591-1eb30fea2a09',NULL,'shop','2027-01-04 15:20:07.731583',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":19}'),(70,141,25,0x01A2E1494F3470E2A67661177EF7EDDE,'Row',1,'Order','c',19,'01a2e149-4f34-70e2-a676-61177ef7edde',NULL,'shop','2027-01-04 15:20:07.733597',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":19}'),(71,141,7,0x01A2E1494F3675C587EFF3CD73FD09F1,'Row',1,'Order','a',20,'01a2e149-4f36-75c5-87ef-f3cd73fd09f1',NULL,'shop','2027-01-04 15:20:07.735256',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":20}'),(72,141,46,0x01A2E1494F3777D8A05B351E2BBFEF13,'Row',1,'Order','b',20,'01a2e149-4f37-77d8-a05b-351e2bbfef13',NULL,'shop','2027-01-04 15:20:07.736322',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":20}'),(73,141,25,0x01A2E1494F38769F9DC40FDD086FE348,'Row',1,'Order','c',20,'01a2e149-4f38-769f-9dc4-0fdd086fe348',NULL,'shop','2027-01-04 15:20:07.737409',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":20}'),(74,141,7,0x01A2E1494F3972FC9E7E4ACC242936A8,'Row',1,'Order','a',21,'01a2e149-4f39-72fc-9e7e-4acc242936a8',NULL,'shop','2027-01-04 15:20:07.738420',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":21}'),(75,141,46,0x01A2E1494F3A74A484392D9A6D742214,'Row',1,'Order','b',21,'01a2e149-4f3a-74a4-8439-2d9a6d742214',NULL,'shop','2027-01-04 15:20:07.739373',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":21}'),(76,141,25,0x01A2E1494F3B74CA870156172031EE11,'Row',1,'Order','c',21,'01a2e149-4f3b-74ca-8701-56172031ee11',NULL,'shop','2027-01-04 15:20:07.740308',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":21}'),(77,141,7,0x01A2E1494F3C7414AFC12452BE664F15,'Row',1,'Order','a',22,'01a2e149-4f3c-7414-afc1-2452be664f15',NULL,'shop','2027-01-04 15:20:07.741311',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":22}'),(78,141,46,0x01A2E1494F3D726F99766DA937BC47FE,'Row',1,'Order','b',22,'01a2e149-4f3d-726f-9976-6da937bc47fe',NULL,'shop','2027-01-04 15:20:07.742294',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":22}'),(79,141,25,0x01A2E1494F3E7121BD63584BA3A0053A,'Row',1,'Order','c',22,'01a2e149-4f3e-7121-bd63-584ba3a0053a',NULL,'shop','2027-01-04 15:20:07.743232',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":22}'),(80,141,7,0x01A2E1494F3F7032B7B8007955883676,'Row',1,'Order','a',23,'01a2e149-4f3f-7032-b7b8-007955883676',NULL,'shop','2027-01-04 15:20:07.744165',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":23}'),(81,141,46,0x01A2E1494F407519AB58BD65A6674AD4,'Row',1,'Order','b',23,'01a2e149-4f40-7519-ab58-bd65a6674ad4',NULL,'shop','2027-01-04 15:20:07.745111',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":23}'),(82,141,25,0x01A2E1494F41735EA72CD9182D3C211F,'Row',1,'Order','c',23,'01a2e149-4f41-735e-a72c-d9182d3c211f',NULL,'shop','2027-01-04 15:20:07.746112',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":23}'),(83,141,7,0x01A2E1494F42759C8791F1C86EABFDA6,'Row',1,'Order','a',24,'01a2e149-4f42-759c-8791-f1c86eabfda6',NULL,'shop','2027-01-04 15:20:07.747039',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":24}'),(84,141,46,0x01A2E1494F43774CB5654CA5C3225E4B,'Row',1,'Order','b',24,'01a2e149-4f43-774c-b565-4ca5c3225e4b',NULL,'shop','2027-01-04 15:20:07.747988',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":24}'),(85,141,25,0x01A2E1494F4476C5AFD0034320A18815,'Row',1,'Order','c',24,'01a2e149-4f44-76c5-afd0-034320a18815',NULL,'shop','2027-01-04 15:20:07.748955',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":24}'),(86,141,7,0x01A2E1494F4570719CCAD0C91337305C,'Row',1,'Order','a',25,'01a2e149-4f45-7071-9cca-d0c91337305c',NULL,'shop','2027-01-04 15:20:07.749950',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":25}'),(87,141,46,0x01A2E1494F4673788BA7D75304896BEB,'Row',1,'Order','b',25,'01a2e149-4f46-7378-8ba7-d75304896beb',NULL,'shop','2027-01-04 15:20:07.750962',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":25}'),(88,141,25,0x01A2E1494F4776958605EA113734F013,'Row',1,'Order','c',25,'01a2e149-4f47-7695-8605-ea113734f013',NULL,'shop','2027-01-04 15:20:07.751921',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":25}'),(89,141,7,0x01A2E1494F4871A08BAE948939AFB11F,'Row',1,'Order','a',26,'01a2e149-4f48-71a0-8bae-948939afb11f',NULL,'shop','2027-01-04 15:20:07.752857',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":26}'),(90,141,46,0x01A2E1494F49739E98086F235F898479,'Row',1,'Order','b',26,'01a2e149-4f49-739e-9808-6f235f898479',NULL,'shop','2027-01-04 15:20:07.753845',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":26}'),(91,141,25,0x01A2E1494F4A74C286369D570083659D,'Row',1,'Order','c',26,'01a2e149-4f4a-74c2-8636-9d570083659d',NULL,'shop','2027-01-04 15:20:07.754821',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":26}'),(92,141,7,0x01A2E1494F4B74D4AB098BA12796AEC5,'Row',1,'Order','a',27,'01a2e149-4f4b-74d4-ab09-8ba12796aec5',NULL,'shop','2027-01-04 15:20:07.755780',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":27}'),(93,141,46,0x01A2E1494F4C760395412E766170E065,'Row',1,'Order','b',27,'01a2e149-4f4c-7603-9541-2e766170e065',NULL,'shop','2027-01-04 15:20:07.756794',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":27}'),(94,141,25,0x01A2E1494F4D753E9006773217EA0477,'Row',1,'Order','c',27,'01a2e149-4f4d-753e-9006-773217ea0477',NULL,'shop','2027-01-04 15:20:07.757791',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":27}'),(95,141,7,0x01A2E1494F4E73B084F483CAEC0F4055,'Row',1,'Order','a',28,'01a2e149-4f4e-73b0-84f4-83caec0f4055',NULL,'shop','2027-01-04 15:20:07.758739',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":28}'),(96,141,46,0x01A2E1494F4F771EA4DE8C4B9CACB884,'Row',1,'Order','b',28,'01a2e149-4f4f-771e-a4de-8c4b9cacb884',NULL,'shop','2027-01-04 15:20:07.759724',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":28}'),(97,141,25,0x01A2E1494F5074B891EFE855374DC20E,'Row',1,'Order','c',28,'01a2e149-4f50-74b8-91ef-e855374dc20e',NULL,'shop','2027-01-04 15:20:07.760703',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":28}'),(98,141,7,0x01A2E1494F5171CC8A48EB11923EE9A0,'Row',1,'Order','a',29,'01a2e149-4f51-71cc-8a48-eb11923ee9a0',NULL,'shop','2027-01-04 15:20:07.761698',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":29}'),(99,141,46,0x01A2E1494F52727D925E4EE47CD917AB,'Row',1,'Order','b',29,'01a2e149-4f52-727d-925e-4ee47cd917ab',NULL,'shop','2027-01-04 15:20:07.762660',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":29}'),(100,141,25,0x01A2E1494F53701A891C16644E9976D5,'Row',1,'Order','c',29,'01a2e149-4f53-701a-891c-16644e9976d5',NULL,'shop','2027-01-04 15:20:07.763615',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":29}'),(101,141,7,0x01A2E1494F54778BB3F6D7A3DB2BF883,'Row',1,'Order','a',30,'01a2e149-4f54-778b-b3f6-d7a3db2bf883',NULL,'shop','2027-01-04 15:20:07.764620',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":30}'),(102,141,46,0x01A2E1494F5575BFB5BB6BE2FB162BF5,'Row',1,'Order','b',30,'01a2e149-4f55-75bf-b5bb-6be2fb162bf5',NULL,'shop','2027-01-04 15:20:07.765543',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":30}'),(103,141,25,0x01A2E1494F5675E082865844593680A2,'Row',1,'Order','c',30,'01a2e149-4f56-75e0-8286-5844593680a2',NULL,'shop','2027-01-04 15:20:07.767013',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":30}'),(104,141,7,0x01A2E1494F57775F9F47706BCC9C77B5,'Row',1,'Order','a',31,'01a2e149-4f57-775f-9f47-706bcc9c77b5',NULL,'shop','2027-01-04 15:20:07.768016',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":31}'),(105,141,46,0x01A2E1494F587167B6F1EF90B56B8922,'Row',1,'Order','b',31,'01a2e149-4f58-7167-b6f1-ef90b56b8922',NULL,'shop','2027-01-04 15:20:07.768948',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":31}'),(106,141,25,0x01A2E1494F5972438EF0824E1C72138E,'Row',1,'Order','c',31,'01a2e149-4f59-7243-8ef0-824e1c72138e',NULL,'shop','2027-01-04 15:20:07.769904',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":31}'),(107,141,7,0x01A2E1494F5A75168FB0746C5523AD10,'Row',1,'Order','a',32,'01a2e149-4f5a-7516-8fb0-746c5523ad10',NULL,'shop','2027-01-04 15:20:07.770922',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":32}'),(108,141,46,0x01A2E1494F5B72BA86E73C916306D536,'Row',1,'Order','b',32,'01a2e149-4f5b-72ba-86e7-3c916306d536',NULL,'shop','2027-01-04 15:20:07.771887',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":32}'),(109,141,25,0x01A2E1494F5C77F1AE5AA41FD7EC9AB8,'Row',1,'Order','c',32,'01a2e149-4f5c-77f1-ae5a-a41fd7ec9ab8',NULL,'shop','2027-01-04 15:20:07.772864',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":32}'),(110,141,7,0x01A2E1494F5D70A28450091F5A097CDA,'Row',1,'Order','a',33,'01a2e149-4f5d-70a2-8450-091f5a097cda',NULL,'shop','2027-01-04 15:20:07.773866',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":33}'),(111,141,46,0x01A2E1494F5E7006B5A95CE76E069C64,'Row',1,'Order','b',33,'01a2e149-4f5e-7006-b5a9-5ce76e069c64',NULL,'shop','2027-01-04 15:20:07.774823',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":33}'),(112,141,25,0x01A2E1494F5F7162909C3A768537CB5D,'Row',1,'Order','c',33,'01a2e149-4f5f-7162-909c-3a768537cb5d',NULL,'shop','2027-01-04 15:20:07.775795',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":33}'),(113,141,7,0x01A2E1494F60750D8DA31802749CF789,'Row',1,'Order','a',34,'01a2e149-4f60-750d-8da3-1802749cf789',NULL,'shop','2027-01-04 15:20:07.776802',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":34}'),(114,141,46,0x01A2E1494F617422B9A84514120054FB,'Row',1,'Order','b',34,'01a2e149-4f61-7422-b9a8-4514120054fb',NULL,'shop','2027-01-04 15:20:07.777756',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":34}'),(115,141,25,0x01A2E1494F62741DB6E0FFF8328A2A1F,'Row',1,'Order','c',34,'01a2e149-4f62-741d-b6e0-fff8328a2a1f',NULL,'shop','2027-01-04 15:20:07.778751',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":34}'),(116,141,7,0x01A2E1494F63748797911C91DA325BEA,'Row',1,'Order','a',35,'01a2e149-4f63-7487-9791-1c91da325bea',NULL,'shop','2027-01-04 15:20:07.779746',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":35}'),(117,141,46,0x01A2E1494F6475D8934D951600FADEDE,'Row',1,'Order','b',35,'01a2e149-4f64-75d8-934d-951600fadede',NULL,'shop','2027-01-04 15:20:07.780672',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":35}'),(118,141,25,0x01A2E1494F65738CBE205D1050FE7053,'Row',1,'Order','c',35,'01a2e149-4f65-738c-be20-5d1050fe7053',NULL,'shop','2027-01-04 15:20:07.781623',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":35}'),(119,141,7,0x01A2E1494F66763F96840606641AAA96,'Row',1,'Order','a',36,'01a2e149-4f66-763f-9684-0606641aaa96',NULL,'shop','2027-01-04 15:20:07.782609',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":36}'),(120,141,46,0x01A2E1494F67702FAE2D918AB3DD5101,'Row',1,'Order','b',36,'01a2e149-4f67-702f-ae2d-918ab3dd5101',NULL,'shop','2027-01-04 15:20:07.783646',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":36}'),(121,141,25,0x01A2E1494F68760FBC1CFE5107333CC1,'Row',1,'Order','c',36,'01a2e149-4f68-760f-bc1c-fe5107333cc1',NULL,'shop','2027-01-04 15:20:07.784559',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":36}'),(122,141,7,0x01A2E1494F69770383BC7E6AE61964C1,'Row',1,'Order','a',37,'01a2e149-4f69-7703-83bc-7e6ae61964c1',NULL,'shop','2027-01-04 15:20:07.785531',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":37}'),(123,141,46,0x01A2E1494F69770383BC7E6B18395C74,'Row',1,'Order','b',37,'01a2e149-4f69-7703-83bc-7e6b18395c74',NULL,'shop','2027-01-04 15:20:07.786553',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":37}'),(124,141,25,0x01A2E1494F6B736D985C9EB4783303E9,'Row',1,'Order','c',37,'01a2e149-4f6b-736d-985c-9eb4783303e9',NULL,'shop','2027-01-04 15:20:07.787534',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":37}'),(125,141,7,0x01A2E1494F6B736D985C9EB5370162E0,'Row',1,'Order','a',38,'01a2e149-4f6b-736d-985c-9eb5370162e0',NULL,'shop','2027-01-04 15:20:07.788460',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":38}'),(126,141,46,0x01A2E1494F6C77A2A4DDF7BE76C7624D,'Row',1,'Order','b',38,'01a2e149-4f6c-77a2-a4dd-f7be76c7624d',NULL,'shop','2027-01-04 15:20:07.789608',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":38}'),(127,141,25,0x01A2E1494F6E778C97EA60B969BE1840,'Row',1,'Order','c',38,'01a2e149-4f6e-778c-97ea-60b969be1840',NULL,'shop','2027-01-04 15:20:07.790624',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":38}'),(128,141,7,0x01A2E1494F6F7012BDC47816D3C692DE,'Row',1,'Order','a',39,'01a2e149-4f6f-7012-bdc4-7816d3c692de',NULL,'shop','2027-01-04 15:20:07.791610',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":39}'),(129,141,46,0x01A2E1494F707534A7DF03D6CCE4D22A,'Row',1,'Order','b',39,'01a2e149-4f70-7534-a7df-03d6cce4d22a',NULL,'shop','2027-01-04 15:20:07.792615',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":39}'),(130,141,25,0x01A2E1494F71709F9B706EA85F628205,'Row',1,'Order','c',39,'01a2e149-4f71-709f-9b70-6ea85f628205',NULL,'shop','2027-01-04 15:20:07.793606',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":39}'),(131,141,7,0x01A2E1494F7273DDB1CAAE401117E2F9,'Row',1,'Order','a',40,'01a2e149-4f72-73dd-b1ca-ae401117e2f9',NULL,'shop','2027-01-04 15:20:07.794582',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":40}'),(132,141,46,0x01A2E1494F73723782D1AF16D2EEC6F1,'Row',1,'Order','b',40,'01a2e149-4f73-7237-82d1-af16d2eec6f1',NULL,'shop','2027-01-04 15:20:07.795528',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":40}'),(133,141,25,0x01A2E1494F7477C1976FB92EB6DE96B4,'Row',1,'Order','c',40,'01a2e149-4f74-77c1-976f-b92eb6de96b4',NULL,'shop','2027-01-04 15:20:07.796743',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":40}'),(134,141,7,0x01A2E1494F75744AAEE095C78F0BA39B,'Row',1,'Order','a',41,'01a2e149-4f75-744a-aee0-95c78f0ba39b',NULL,'shop','2027-01-04 15:20:07.797709',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":41}'),(135,141,46,0x01A2E1494F767708B21F75DB32ED7888,'Row',1,'Order','b',41,'01a2e149-4f76-7708-b21f-75db32ed7888',NULL,'shop','2027-01-04 15:20:07.798674',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":41}'),(136,141,25,0x01A2E1494F777212AE1187EF8EEAA480,'Row',1,'Order','c',41,'01a2e149-4f77-7212-ae11-87ef8eeaa480',NULL,'shop','2027-01-04 15:20:07.799682',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":41}'),(137,142,7,0x01A2E1494F7873D5BCE46B70D8B37E3B,'Row',1,'Order','a',42,'01a2e149-4f78-73d5-bce4-6b70d8b37e3b',NULL,'shop','2027-01-04 15:20:07.800783',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":42}'),(138,142,46,0x01A2E1494F7973E1AC7D2235D17C61B9,'Row',1,'Order','b',42,'01a2e149-4f79-73e1-ac7d-2235d17c61b9',NULL,'shop','2027-01-04 15:20:07.801929',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":42}'),(139,142,25,0x01A2E1494F7A737481EAAF8ECFDBD776,'Row',1,'Order','c',42,'01a2e149-4f7a-7374-81ea-af8ecfdbd776',NULL,'shop','2027-01-04 15:20:07.803001',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":42}'),(140,142,7,0x01A2E1494F7B76089A399D1D3810D978,'Row',1,'Order','a',43,'01a2e149-4f7b-7608-9a39-9d1d3810d978',NULL,'shop','2027-01-04 15:20:07.804125',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":43}'),(141,142,46,0x01A2E1494F7C727FADC315C04E66060C,'Row',1,'Order','b',43,'01a2e149-4f7c-727f-adc3-15c04e66060c',NULL,'shop','2027-01-04 15:20:07.805247',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":43}'),(142,142,25,0x01A2E1494F7D7179941D03A0E03E05F7,'Row',1,'Order','c',43,'01a2e149-4f7d-7179-941d-03a0e03e05f7',NULL,'shop','2027-01-04 15:20:07.806321',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":43}'),(143,142,7,0x01A2E1494F7E77C8A8B66A9156A0C492,'Row',1,'Order','a',44,'01a2e149-4f7e-77c8-a8b6-6a9156a0c492',NULL,'shop','2027-01-04 15:20:07.807336',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":44}'),(144,142,46,0x01A2E1494F7F732CB630C63996570146,'Row',1,'Order','b',44,'01a2e149-4f7f-732c-b630-c63996570146',NULL,'shop','2027-01-04 15:20:07.808378',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":44}'),(145,142,25,0x01A2E1494F80703B9A9C19263971A0A6,'Row',1,'Order','c',44,'01a2e149-4f80-703b-9a9c-19263971a0a6',NULL,'shop','2027-01-04 15:20:07.809345',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":44}'),(146,142,7,0x01A2E1494F8176F493E18674516BE41F,'Row',1,'Order','a',45,'01a2e149-4f81-76f4-93e1-8674516be41f',NULL,'shop','2027-01-04 15:20:07.810390',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":45}'),(147,142,46,0x01A2E1494F8273B6B173B23C5E2F6B72,'Row',1,'Order','b',45,'01a2e149-4f82-73b6-b173-b23c5e2f6b72',NULL,'shop','2027-01-04 15:20:07.811337',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":45}'),(148,142,25,0x01A2E1494F83779EA0D2B2262413799A,'Row',1,'Order','c',45,'01a2e149-4f83-779e-a0d2-b2262413799a',NULL,'shop','2027-01-04 15:20:07.812298',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":45}'),(149,142,7,0x01A2E1494F8477D2BE8E06386BF2A620,'Row',1,'Order','a',46,'01a2e149-4f84-77d2-be8e-06386bf2a620',NULL,'shop','2027-01-04 15:20:07.813381',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":46}'),(150,142,46,0x01A2E1494F8570A8BE5BB134FD0CD103,'Row',1,'Order','b',46,'01a2e149-4f85-70a8-be5b-b134fd0cd103',NULL,'shop','2027-01-04 15:20:07.814422',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":46}'),(151,142,25,0x01A2E1494F86774D92F4A454CD8D376A,'Row',1,'Order','c',46,'01a2e149-4f86-774d-92f4-a454cd8d376a',NULL,'shop','2027-01-04 15:20:07.815472',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":46}'),(152,142,7,0x01A2E1494F8777FE97E6240678F36ED3,'Row',1,'Order','a',47,'01a2e149-4f87-77fe-97e6-240678f36ed3',NULL,'shop','2027-01-04 15:20:07.816481',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":47}'),(153,142,46,0x01A2E1494F89732E8C4BDA9E7072FE75,'Row',1,'Order','b',47,'01a2e149-4f89-732e-8c4b-da9e7072fe75',NULL,'shop','2027-01-04 15:20:07.817617',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":47}'),(154,142,25,0x01A2E1494F8A74C3B86E4194CEE73E98,'Row',1,'Order','c',47,'01a2e149-4f8a-74c3-b86e-4194cee73e98',NULL,'shop','2027-01-04 15:20:07.818668',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":47}'),(155,142,7,0x01A2E1494F8B703EBE09E52E2C3F08E4,'Row',1,'Order','a',48,'01a2e149-4f8b-703e-be09-e52e2c3f08e4',NULL,'shop','2027-01-04 15:20:07.820008',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":48}'),(156,142,46,0x01A2E1494F8C717385A3D151608E43AC,'Row',1,'Order','b',48,'01a2e149-4f8c-7173-85a3-d151608e43ac',NULL,'shop','2027-01-04 15:20:07.820985',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":48}'),(157,142,25,0x01A2E1494F8D735CB75608A76D3FA619,'Row',1,'Order','c',48,'01a2e149-4f8d-735c-b756-08a76d3fa619',NULL,'shop','2027-01-04 15:20:07.821957',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":48}'),(158,142,7,0x01A2E1494F8E738B8F44E30424D4AC09,'Row',1,'Order','a',49,'01a2e149-4f8e-738b-8f44-e30424d4ac09',NULL,'shop','2027-01-04 15:20:07.822988',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":49}'),(159,142,46,0x01A2E1494F8F70739A8AA962C9451628,'Row',1,'Order','b',49,'01a2e149-4f8f-7073-9a8a-a962c9451628',NULL,'shop','2027-01-04 15:20:07.824018',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":49}'),(160,142,25,0x01A2E1494F9075E9886281BA036A0D19,'Row',1,'Order','c',49,'01a2e149-4f90-75e9-8862-81ba036a0d19',NULL,'shop','2027-01-04 15:20:07.824991',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":49}'),(161,142,7,0x01A2E1494F917683BDDE76C7E3210A8C,'Row',1,'Order','a',50,'01a2e149-4f91-7683-bdde-76c7e3210a8c',NULL,'shop','2027-01-04 15:20:07.826077',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":50}'),(162,142,46,0x01A2E1494F92740994A58E4E29D697ED,'Row',1,'Order','b',50,'01a2e149-4f92-7409-94a5-8e4e29d697ed',NULL,'shop','2027-01-04 15:20:07.827260',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":50}'),(163,142,25,0x01A2E1494F93725F82CE288E62BD78AF,'Row',1,'Order','c',50,'01a2e149-4f93-725f-82ce-288e62bd78af',NULL,'shop','2027-01-04 15:20:07.828328',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":50}'),(164,142,7,0x01A2E1494F94752B84CA9D6D68233F13,'Row',1,'Order','a',51,'01a2e149-4f94-752b-84ca-9d6d68233f13',NULL,'shop','2027-01-04 15:20:07.829393',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":51}'),(165,142,46,0x01A2E1494F957159A2E260203D9149C3,'Row',1,'Order','b',51,'01a2e149-4f95-7159-a2e2-60203d9149c3',NULL,'shop','2027-01-04 15:20:07.830478',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":51}'),(166,142,25,0x01A2E1494F9671C8B997850E43FCC1B9,'Row',1,'Order','c',51,'01a2e149-4f96-71c8-b997-850e43fcc1b9',NULL,'shop','2027-01-04 15:20:07.831521',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":51}'),(167,142,7,0x01A2E1494F9777CD90F68297FF45B239,'Row',1,'Order','a',52,'01a2e149-4f97-77cd-90f6-8297ff45b239',NULL,'shop','2027-01-04 15:20:07.832564',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":52}'),(168,142,46,0x01A2E1494F9971DEBC730EB2542FBE7A,'Row',1,'Order','b',52,'01a2e149-4f99-71de-bc73-0eb2542fbe7a',NULL,'shop','2027-01-04 15:20:07.833593',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":52}'),(169,142,25,0x01A2E1494F9A703FB38E6B4B6115D0C4,'Row',1,'Order','c',52,'01a2e149-4f9a-703f-b38e-6b4b6115d0c4',NULL,'shop','2027-01-04 15:20:07.834547',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":52}'),(170,142,7,0x01A2E1494F9B77A58166C814098DCB17,'Row',1,'Order','a',53,'01a2e149-4f9b-77a5-8166-c814098dcb17',NULL,'shop','2027-01-04 15:20:07.835603',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":53}'),(171,142,46,0x01A2E1494F9C74CC8519814051F720F0,'Row',1,'Order','b',53,'01a2e149-4f9c-74cc-8519-814051f720f0',NULL,'shop','2027-01-04 15:20:07.837293',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":53}'),(172,142,25,0x01A2E1494F9E71EB9D0C78D8C9BE2914,'Row',1,'Order','c',53,'01a2e149-4f9e-71eb-9d0c-78d8c9be2914',NULL,'shop','2027-01-04 15:20:07.838843',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":53}'),(173,142,7,0x01A2E1494F9F77D7B5CEF187E2019A9E,'Row',1,'Order','a',54,'01a2e149-4f9f-77d7-b5ce-f187e2019a9e',NULL,'shop','2027-01-04 15:20:07.840728',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":54}'),(174,142,46,0x01A2E1494FA170A3A3ED257ED0ADF122,'Row',1,'Order','b',54,'01a2e149-4fa1-70a3-a3ed-257ed0adf122',NULL,'shop','2027-01-04 15:20:07.842763',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":54}'),(175,142,25,0x01A2E1494FA376CAA602A0BD2B383557,'Row',1,'Order','c',54,'01a2e149-4fa3-76ca-a602-a0bd2b383557',NULL,'shop','2027-01-04 15:20:07.844259',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":54}'),(176,142,7,0x01A2E1494FA5774AA3BFFCD05F49B8F0,'Row',1,'Order','a',55,'01a2e149-4fa5-774a-a3bf-fcd05f49b8f0',NULL,'shop','2027-01-04 15:20:07.846327',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":55}'),(177,142,46,0x01A2E1494FA673439938CC6FA72BCD85,'Row',1,'Order','b',55,'01a2e149-4fa6-7343-9938-cc6fa72bcd85',NULL,'shop','2027-01-04 15:20:07.847401',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":55}'),(178,142,25,0x01A2E1494FA7759997F1D0B4F77667A7,'Row',1,'Order','c',55,'01a2e149-4fa7-7599-97f1-d0b4f77667a7',NULL,'shop','2027-01-04 15:20:07.848388',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":55}'),(179,142,7,0x01A2E1494FA874E0ABE5B77D9582CA2F,'Row',1,'Order','a',56,'01a2e149-4fa8-74e0-abe5-b77d9582ca2f',NULL,'shop','2027-01-04 15:20:07.849449',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":56}'),(180,142,46,0x01A2E1494FA976DDBB23444101F07EE0,'Row',1,'Order','b',56,'01a2e149-4fa9-76dd-bb23-444101f07ee0',NULL,'shop','2027-01-04 15:20:07.850455',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":56}'),(181,142,25,0x01A2E1494FAA76AFB2AE9805B8B72B82,'Row',1,'Order','c',56,'01a2e149-4faa-76af-b2ae-9805b8b72b82',NULL,'shop','2027-01-04 15:20:07.851426',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":56}'),(182,142,7,0x01A2E1494FAB734E9F0B5D9F0FCEAFA0,'Row',1,'Order','a',57,'01a2e149-4fab-734e-9f0b-5d9f0fceafa0',NULL,'shop','2027-01-04 15:20:07.852465',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":57}'),(183,142,46,0x01A2E1494FAC71A09A298A954EBA729E,'Row',1,'Order','b',57,'01a2e149-4fac-71a0-9a29-8a954eba729e',NULL,'shop','2027-01-04 15:20:07.853529',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":57}'),(184,142,25,0x01A2E1494FAD7690A81F757C76CD5723,'Row',1,'Order','c',57,'01a2e149-4fad-7690-a81f-757c76cd5723',NULL,'shop','2027-01-04 15:20:07.854581',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":57}'),(185,142,7,0x01A2E1494FAF7748B234C35773A23C41,'Row',1,'Order','a',58,'01a2e149-4faf-7748-b234-c35773a23c41',NULL,'shop','2027-01-04 15:20:07.855730',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":58}'),(186,142,46,0x01A2E1494FB070C98FF4F2C145764A9E,'Row',1,'Order','b',58,'01a2e149-4fb0-70c9-8ff4-f2c145764a9e',NULL,'shop','2027-01-04 15:20:07.856913',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":58}'),(187,142,25,0x01A2E1494FB17150A098FEC69875F745,'Row',1,'Order','c',58,'01a2e149-4fb1-7150-a098-fec69875f745',NULL,'shop','2027-01-04 15:20:07.857972',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":58}'),(188,142,7,0x01A2E1494FB275A7A4AE373F827AE64D,'Row',1,'Order','a',59,'01a2e149-4fb2-75a7-a4ae-373f827ae64d',NULL,'shop','2027-01-04 15:20:07.859142',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":59}'),(189,142,46,0x01A2E1494FB376F6B7CE85415304D153,'Row',1,'Order','b',59,'01a2e149-4fb3-76f6-b7ce-85415304d153',NULL,'shop','2027-01-04 15:20:07.860287',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":59}'),(190,142,25,0x01A2E1494FB474D193670533FFDEA198,'Row',1,'Order','c',59,'01a2e149-4fb4-74d1-9367-0533ffdea198',NULL,'shop','2027-01-04 15:20:07.861285',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":59}'),(191,142,7,0x01A2E1494FB5764881E785CBB679F7A9,'Row',1,'Order','a',60,'01a2e149-4fb5-7648-81e7-85cbb679f7a9',NULL,'shop','2027-01-04 15:20:07.862269',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":60}'),(192,142,46,0x01A2E1494FB673C393714A9A95435E03,'Row',1,'Order','b',60,'01a2e149-4fb6-73c3-9371-4a9a95435e03',NULL,'shop','2027-01-04 15:20:07.863254',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":60}'),(193,142,25,0x01A2E1494FB7777EA464973402134D4C,'Row',1,'Order','c',60,'01a2e149-4fb7-777e-a464-973402134d4c',NULL,'shop','2027-01-04 15:20:07.864276',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":60}'),(194,142,7,0x01A2E1494FB871F0B0F1D2C5A6AF19D8,'Row',1,'Order','a',61,'01a2e149-4fb8-71f0-b0f1-d2c5a6af19d8',NULL,'shop','2027-01-04 15:20:07.865274',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":61}'),(195,142,46,0x01A2E1494FB976EF909BB44928E0C11A,'Row',1,'Order','b',61,'01a2e149-4fb9-76ef-909b-b44928e0c11a',NULL,'shop','2027-01-04 15:20:07.866286',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":61}'),(196,142,25,0x01A2E1494FBA738A980C6BB2455E1B3F,'Row',1,'Order','c',61,'01a2e149-4fba-738a-980c-6bb2455e1b3f',NULL,'shop','2027-01-04 15:20:07.867243',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":61}'),(197,142,7,0x01A2E1494FBB71EDB60C561659EAD45A,'Row',1,'Order','a',62,'01a2e149-4fbb-71ed-b60c-561659ead45a',NULL,'shop','2027-01-04 15:20:07.868230',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":62}'),(198,142,46,0x01A2E1494FBC727ABCDEC9E7E2FA83D4,'Row',1,'Order','b',62,'01a2e149-4fbc-727a-bcde-c9e7e2fa83d4',NULL,'shop','2027-01-04 15:20:07.869186',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":62}'),(199,142,25,0x01A2E1494FBD77ED864B00CA1CD80B91,'Row',1,'Order','c',62,'01a2e149-4fbd-77ed-864b-00ca1cd80b91',NULL,'shop','2027-01-04 15:20:07.870236',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":62}'),(200,142,7,0x01A2E1494FBE75629782AA648E209215,'Row',1,'Order','a',63,'01a2e149-4fbe-7562-9782-aa648e209215',NULL,'shop','2027-01-04 15:20:07.871173',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":63}'),(201,142,46,0x01A2E1494FBF70CB89940005199E0FC4,'Row',1,'Order','b',63,'01a2e149-4fbf-70cb-8994-0005199e0fc4',NULL,'shop','2027-01-04 15:20:07.872239',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":63}'),(202,142,25,0x01A2E1494FC0759C9DEDA0A7D04DEA9A,'Row',1,'Order','c',63,'01a2e149-4fc0-759c-9ded-a0a7d04dea9a',NULL,'shop','2027-01-04 15:20:07.873199',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":63}'),(203,142,7,0x01A2E1494FC17633BE2B87A2A39CBB8B,'Row',1,'Order','a',64,'01a2e149-4fc1-7633-be2b-87a2a39cbb8b',NULL,'shop','2027-01-04 15:20:07.874333',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":64}'),(204,142,46,0x01A2E1494FC2763A8A3BE8AABE68AA29,'Row',1,'Order','b',64,'01a2e149-4fc2-763a-8a3b-e8aabe68aa29',NULL,'shop','2027-01-04 15:20:07.875270',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":64}'),(205,142,25,0x01A2E1494FC373DE8A0306CC093F0C1C,'Row',1,'Order','c',64,'01a2e149-4fc3-73de-8a03-06cc093f0c1c',NULL,'shop','2027-01-04 15:20:07.876350',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":64}'),(206,142,7,0x01A2E1494FC47484928D8FE703F6A572,'Row',1,'Order','a',65,'01a2e149-4fc4-7484-928d-8fe703f6a572',NULL,'shop','2027-01-04 15:20:07.877334',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":65}'),(207,142,46,0x01A2E1494FC577D9B3AFCF751A863FFE,'Row',1,'Order','b',65,'01a2e149-4fc5-77d9-b3af-cf751a863ffe',NULL,'shop','2027-01-04 15:20:07.878540',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":65}'),(208,142,25,0x01A2E1494FC7745FAA4A1D73A93C91C4,'Row',1,'Order','c',65,'01a2e149-4fc7-745f-aa4a-1d73a93c91c4',NULL,'shop','2027-01-04 15:20:07.879645',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":65}'),(209,142,7,0x01A2E1494FC877BCBD9BE46997FCC8F9,'Row',1,'Order','a',66,'01a2e149-4fc8-77bc-bd9b-e46997fcc8f9',NULL,'shop','2027-01-04 15:20:07.880578',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":66}'),(210,142,46,0x01A2E1494FC9750CBA0918E1D829EA37,'Row',1,'Order','b',66,'01a2e149-4fc9-750c-ba09-18e1d829ea37',NULL,'shop','2027-01-04 15:20:07.881648',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":66}'),(211,142,25,0x01A2E1494FCA70FBA734D5F5A01701CB,'Row',1,'Order','c',66,'01a2e149-4fca-70fb-a734-d5f5a01701cb',NULL,'shop','2027-01-04 15:20:07.882619',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":66}'),(212,142,7,0x01A2E1494FCB73EFB5ADA10AD931DC08,'Row',1,'Order','a',67,'01a2e149-4fcb-73ef-b5ad-a10ad931dc08',NULL,'shop','2027-01-04 15:20:07.883678',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":67}'),(213,142,46,0x01A2E1494FCC71099D5CF09B76B2CE3F,'Row',1,'Order','b',67,'01a2e149-4fcc-7109-9d5c-f09b76b2ce3f',NULL,'shop','2027-01-04 15:20:07.884811',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":67}'),(214,142,25,0x01A2E1494FCD706B91730804292B7AC8,'Row',1,'Order','c',67,'01a2e149-4fcd-706b-9173-0804292b7ac8',NULL,'shop','2027-01-04 15:20:07.885762',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":67}'),(215,142,7,0x01A2E1494FCE7202A828E091F54F8E01,'Row',1,'Order','a',68,'01a2e149-4fce-7202-a828-e091f54f8e01',NULL,'shop','2027-01-04 15:20:07.886901',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":68}'),(216,142,46,0x01A2E1494FCF749BA4F951B06E1B98CA,'Row',1,'Order','b',68,'01a2e149-4fcf-749b-a4f9-51b06e1b98ca',NULL,'shop','2027-01-04 15:20:07.887903',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":68}'),(217,142,25,0x01A2E1494FD07107A85DF91A2C6C56F7,'Row',1,'Order','c',68,'01a2e149-4fd0-7107-a85d-f91a2c6c56f7',NULL,'shop','2027-01-04 15:20:07.888848',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":68}'),(218,142,7,0x01A2E1494FD173F7A8114C98DE67890D,'Row',1,'Order','a',69,'01a2e149-4fd1-73f7-a811-4c98de67890d',NULL,'shop','2027-01-04 15:20:07.889806',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":69}'),(219,142,46,0x01A2E1494FD276918096C4EE38F61575,'Row',1,'Order','b',69,'01a2e149-4fd2-7691-8096-c4ee38f61575',NULL,'shop','2027-01-04 15:20:07.890735',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":69}'),(220,142,25,0x01A2E1494FD377BFBEEF5589260DBF8C,'Row',1,'Order','c',69,'01a2e149-4fd3-77bf-beef-5589260dbf8c',NULL,'shop','2027-01-04 15:20:07.891659',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":69}'),(221,142,7,0x01A2E1494FD470BCB0D035B11751D5C9,'Row',1,'Order','a',70,'01a2e149-4fd4-70bc-b0d0-35b11751d5c9',NULL,'shop','2027-01-04 15:20:07.892592',NULL,NULL,NULL,NULL,'{\"file\":\"a\",\"number\":70}'),(222,142,46,0x01A2E1494FD5706796336E88FD9429AC,'Row',1,'Order','b',70,'01a2e149-4fd5-7067-9633-6e88fd9429ac',NULL,'shop','2027-01-04 15:20:07.893692',NULL,NULL,NULL,NULL,'{\"file\":\"b\",\"number\":70}'),(223,142,25,0x01A2E1494FD672BCA6A3F02469A37058,'Row',1,'Order','c',70,'01a2e149-4fd6-72bc-a6a3-f02469a37058',NULL,'shop','2027-01-04 15:20:07.894619',NULL,NULL,NULL,NULL,'{\"file\":\"c\",\"number\":70}'),(224,142,7,0x01A2E1494FD873588A72401738933360,'Noted',1,'Order','a',71,'01a2e149-4fd8-7358-8a72-401738933360',NULL,'shop','2027-01-04 15:20:07.897529',NULL,NULL,NULL,NULL,'{\"text\":\"spam\"}'),(225,143,46,0x01A2E1494FDA76219D9C373AD733845A,'Noted',1,'Order','b',71,'01a2e149-4fda-7621-9d9c-373ad733845a',NULL,'shop','2027-01-04 15:20:07.901352',NULL,NULL,NULL,NULL,'{\"text\":\"ahead\"}'),(226,213,50,0x01A2E1496B7277EDBBD4C2034E27604D,'Charge',1,'Order','killed',1,'01a2e149-6b72-77ed-bbd4-c2034e27604d',NULL,'shop','2027-01-04 15:20:14.963787',NULL,NULL,NULL,NULL,'{\"order\":\"killed\"}'),(227,213,19,0x01A2E1496B747032A2DCE81852F730E3,'Charge',1,'Order','answered',1,'01a2e149-6b74-7032-a2dc-e81852f730e3',NULL,'shop','2027-01-04 15:20:14.965343',NULL,NULL,NULL,NULL,'{\"order\":\"answered\"}');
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

INSERT INTO `outbox_migration` VALUES (12,'outbox',1,'2027-01-04 15:20:00.506683'),(13,'requests',1,'2027-01-04 15:20:00.518934'),(14,'sequences',1,'2027-01-04 15:20:00.524899'),(15,'subscriptions',1,'2027-01-04 15:20:00.536835'),(16,'recurring',1,'2027-01-04 15:20:00.545719'),(17,'delays',1,'2027-01-04 15:20:00.551207'),(18,'settings',1,'2027-01-04 15:20:00.565477'),(19,'tenancy',1,'2027-01-04 15:20:00.570468'),(21,'rates',1,'2027-01-04 15:20:00.581038'),(22,'jobs',1,'2027-01-04 15:20:00.591401'),(23,'backlogs',1,'2027-01-04 15:20:00.598662');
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

INSERT INTO `outbox_operator_note` VALUES (1,0x01A2E14957BC726AB481D7F10E26E18F,'discard',11,NULL,'note',0x01A2E1494FD873588A72401738933360,'Noted','eve','not needed','2027-01-04 15:20:09.934136');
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
) ENGINE=InnoDB AUTO_INCREMENT=8 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `outbox_parked_attempt` VALUES (1,1,1,'2027-01-04 15:20:01.048328','the result of the request is unknown: no response'),(2,5,1,'2027-01-04 15:20:01.058402','the result of the request is unknown: no response'),(3,4,1,'2027-01-04 15:20:01.069090','the request was rejected: no such account'),(4,6,1,'2027-01-04 15:20:01.073777','the request was rejected: no such account'),(5,1,2,'2027-01-04 15:20:01.113025','the result of the request is unknown: no response'),(6,8,1,'2027-01-04 15:20:07.017096','the request was not sent or not accepted: busy'),(7,11,1,'2027-01-04 15:20:09.750774','unwanted');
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

INSERT INTO `outbox_parked_lane` VALUES ('charge','Orderanswered',NULL,'retry','2027-01-04 15:20:15.652855',0,NULL,'Charge',1,NULL,13,NULL),('charge','Orderdeclined',NULL,'operator',NULL,1,'2027-01-04 15:20:01.066716','Charge',1,NULL,4,161233542322910),('charge','Orderkilled',NULL,'retry','2027-01-04 15:20:55.626452',0,NULL,'Charge',1,NULL,12,NULL),('export','Orderlong',NULL,'retry','2027-01-04 15:20:38.377598',0,NULL,'Export',1,NULL,2,NULL),('ping','Orderno-pong',NULL,'operator',NULL,1,'2027-01-04 15:20:01.056220','Ping',1,NULL,5,80262868691404),('sms.send','Ordertoo-many',NULL,'retry','2027-01-04 15:21:37.016114',1,'2027-01-04 15:20:07.016114','Text',1,NULL,8,168900450140709),('sms.send','Orderturn-1',NULL,'retry','2027-01-04 15:21:38.259811',0,NULL,'Text',1,NULL,9,NULL),('sms.send','Orderturn-2',NULL,'retry','2027-01-04 15:21:39.260702',0,NULL,'Text',1,NULL,10,NULL);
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
) ENGINE=InnoDB AUTO_INCREMENT=14 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `outbox_parked_message` VALUES (1,'mail',NULL,NULL,1,'silent','2027-01-04 15:20:00.944965','2027-01-04 15:20:01.162740',829217000,0x01A2E149343C7237922F73BE351ED3C0,'Mail',1,'Order','silent',1,'01a2e149-343c-7237-922f-73be351ed3c0',NULL,'shop','2027-01-04 15:20:00.829217',NULL,NULL,NULL,NULL,'{\"order\":\"silent\"}'),(2,'export','Orderlong',NULL,6,'01a2e149-3415-71a9-8d68-efde38d6d70c','2027-01-04 15:20:00.956286',NULL,795115000,0x01A2E149341571A98D68EFDE38D6D70C,'Export',1,'Order','long',1,'01a2e149-3415-71a9-8d68-efde38d6d70c',NULL,'shop','2027-01-04 15:20:00.795115',NULL,NULL,NULL,NULL,'{\"order\":\"long\"}'),(4,'charge','Orderdeclined',NULL,3,'declined','2027-01-04 15:20:00.961893',NULL,808639000,0x01A2E149342675C6AD8D6F2A3C47A856,'Charge',1,'Order','declined',1,'01a2e149-3426-75c6-ad8d-6f2a3c47a856',NULL,'shop','2027-01-04 15:20:00.808639',NULL,NULL,NULL,NULL,'{\"order\":\"declined\"}'),(5,'ping','Orderno-pong',NULL,4,'01a2e149-342e-70ad-936b-37fd46412178','2027-01-04 15:20:00.964183',NULL,816723000,0x01A2E149342E70AD936B37FD46412178,'Ping',1,'Order','no-pong',1,'01a2e149-342e-70ad-936b-37fd46412178',NULL,'shop','2027-01-04 15:20:00.816723',NULL,NULL,NULL,NULL,'{\"order\":\"no-pong\"}'),(6,'mail',NULL,NULL,5,'bounced','2027-01-04 15:20:00.966825','2027-01-04 15:20:01.162905',823135000,0x01A2E1493435710FB9BC3B530D0EB0E7,'Mail',1,'Order','bounced',1,'01a2e149-3435-710f-b9bc-3b530d0eb0e7',NULL,'shop','2027-01-04 15:20:00.823135',NULL,NULL,NULL,NULL,'{\"order\":\"bounced\"}'),(8,'sms.send','Ordertoo-many',NULL,8,'01a2e149-4c21-7579-bec0-30c6e9a52053','2027-01-04 15:20:06.960754',NULL,945813000,0x01A2E1494C217579BEC030C6E9A52053,'Text',1,'Order','too-many',1,'01a2e149-4c21-7579-bec0-30c6e9a52053',NULL,'shop','2027-01-04 15:20:06.945813',NULL,NULL,NULL,NULL,'{\"order\":\"too-many\"}'),(9,'sms.send','Orderturn-1',NULL,10,'01a2e149-4d90-714a-9892-3d4eb93f7260','2027-01-04 15:20:07.325411',NULL,312901000,0x01A2E1494D90714A98923D4EB93F7260,'Text',1,'Order','turn-1',1,'01a2e149-4d90-714a-9892-3d4eb93f7260',NULL,'shop','2027-01-04 15:20:07.312901',NULL,NULL,NULL,NULL,'{\"order\":\"turn-1\"}'),(10,'sms.send','Orderturn-2',NULL,9,'01a2e149-4d91-7125-b325-b18fa3797fd4','2027-01-04 15:20:07.335535',NULL,314393000,0x01A2E1494D917125B325B18FA3797FD4,'Text',1,'Order','turn-2',1,'01a2e149-4d91-7125-b325-b18fa3797fd4',NULL,'shop','2027-01-04 15:20:07.314393',NULL,NULL,NULL,NULL,'{\"order\":\"turn-2\"}'),(11,'note',NULL,NULL,NULL,'01a2e149-4fd8-7358-8a72-401738933360','2027-01-04 15:20:09.749771','2027-01-04 15:20:09.938773',897529000,0x01A2E1494FD873588A72401738933360,'Noted',1,'Order','a',71,'01a2e149-4fd8-7358-8a72-401738933360',NULL,'shop','2027-01-04 15:20:07.897529',NULL,NULL,NULL,NULL,'{\"text\":\"spam\"}'),(12,'charge','Orderkilled',NULL,11,'killed','2027-01-04 15:20:15.220832',NULL,963787000,0x01A2E1496B7277EDBBD4C2034E27604D,'Charge',1,'Order','killed',1,'01a2e149-6b72-77ed-bbd4-c2034e27604d',NULL,'shop','2027-01-04 15:20:14.963787',NULL,NULL,NULL,NULL,'{\"order\":\"killed\"}'),(13,'charge','Orderanswered',NULL,12,'answered','2027-01-04 15:20:15.268176',NULL,965343000,0x01A2E1496B747032A2DCE81852F730E3,'Charge',1,'Order','answered',1,'01a2e149-6b74-7032-a2dc-e81852f730e3',NULL,'shop','2027-01-04 15:20:14.965343',NULL,NULL,NULL,NULL,'{\"order\":\"answered\"}');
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
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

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

INSERT INTO `outbox_retention` VALUES ('dead_letters','',9223372036854775807,0,0,'2027-01-04 15:20:00.755964'),('inbox','',1576800000000,0,0,'2027-01-04 15:20:00.755519'),('journal','',1576800000000,0,0,'2027-01-04 15:20:00.755257'),('outbox','',1576800000000,0,0,'2027-01-04 15:20:00.754951'),('requests','',1576800000000,0,0,'2027-01-04 15:20:00.755742');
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
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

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

INSERT INTO `outbox_shard` VALUES (0,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(1,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(2,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(3,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(4,16,1,0x01A2E14933F87765B24134501BAD0D7C,16,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(5,16,1,0x01A2E14933F87765B24134501BAD0D7C,16,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(6,16,1,0x01A2E14933F87765B24134501BAD0D7C,16,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(7,16,1,0x01A2E14933F87765B24134501BAD0D7C,16,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(8,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(9,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(10,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(11,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(12,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(13,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(14,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(15,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(16,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(17,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(18,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(19,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(20,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(21,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(22,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(23,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(24,18,1,0x01A2E14933F87765B24134501BAD0D7C,18,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(25,18,1,0x01A2E14933F87765B24134501BAD0D7C,18,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(26,18,1,0x01A2E14933F87765B24134501BAD0D7C,18,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(27,18,1,0x01A2E14933F87765B24134501BAD0D7C,18,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(28,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(29,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(30,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(31,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(32,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(33,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(34,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(35,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(36,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(37,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(38,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(39,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(40,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(41,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(42,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(43,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(44,17,1,0x01A2E14933F87765B24134501BAD0D7C,17,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(45,17,1,0x01A2E14933F87765B24134501BAD0D7C,17,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(46,17,1,0x01A2E14933F87765B24134501BAD0D7C,17,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(47,17,1,0x01A2E14933F87765B24134501BAD0D7C,17,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(48,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(49,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(50,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(51,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(52,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(53,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(54,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(55,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(56,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(57,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(58,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(59,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(60,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(61,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(62,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0),(63,225,1,0x01A2E14933F87765B24134501BAD0D7C,225,225,0x01A2E1494FDA76219D9C373AD733845A,1,'2027-01-04 15:20:11.417970',0);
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
  `ahead` varchar(8000) COLLATE utf8mb4_0900_bin NOT NULL DEFAULT '',
  PRIMARY KEY (`consumer_group`,`consumer`,`partition`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `outbox_subscription` VALUES ('shop','',0,'reading',227,1,1799076000736429,'2027-01-04 15:20:45.328860',227,0x01A2E1496B747032A2DCE81852F730E3,''),('shop','',1,'reading',40,2,1799076000736429,'2027-01-04 15:20:45.328860',227,0x01A2E1496B747032A2DCE81852F730E3,'{\"epoch\":2,\"anchor\":[227,227,\"01a2e149-6b74-7032-a2dc-e81852f730e3\"],\"front\":227,\"behind\":{\"import\":40,\"index\":49}}'),('shop','',2,'reading',227,1,1799076000736429,'2027-01-04 15:20:45.328860',227,0x01A2E1496B747032A2DCE81852F730E3,''),('shop','',3,'reading',227,1,1799076000736429,'2027-01-04 15:20:45.328860',227,0x01A2E1496B747032A2DCE81852F730E3,''),('shop','',4,'reading',227,1,1799076000736429,'2027-01-04 15:20:45.328860',227,0x01A2E1496B747032A2DCE81852F730E3,''),('shop','',5,'reading',227,1,1799076000736429,'2027-01-04 15:20:45.328860',227,0x01A2E1496B747032A2DCE81852F730E3,''),('shop','',6,'reading',42,2,1799076000736429,'2027-01-04 15:20:45.328860',227,0x01A2E1496B747032A2DCE81852F730E3,'{\"epoch\":2,\"anchor\":[227,227,\"01a2e149-6b74-7032-a2dc-e81852f730e3\"],\"front\":227,\"behind\":{\"import\":42,\"index\":48}}'),('shop','',7,'reading',227,1,1799076000736429,'2027-01-04 15:20:45.328860',227,0x01A2E1496B747032A2DCE81852F730E3,''),('shop','',8,'reading',227,1,1799076000736429,'2027-01-04 15:20:45.328860',227,0x01A2E1496B747032A2DCE81852F730E3,''),('shop','',9,'reading',227,1,1799076000736429,'2027-01-04 15:20:45.328860',227,0x01A2E1496B747032A2DCE81852F730E3,''),('shop','',10,'reading',227,1,1799076000736429,'2027-01-04 15:20:45.328860',227,0x01A2E1496B747032A2DCE81852F730E3,''),('shop','',11,'reading',41,2,1799076000736429,'2027-01-04 15:20:45.328860',227,0x01A2E1496B747032A2DCE81852F730E3,'{\"epoch\":2,\"anchor\":[227,227,\"01a2e149-6b74-7032-a2dc-e81852f730e3\"],\"front\":227,\"behind\":{\"import\":41,\"index\":50}}'),('shop','',12,'reading',227,1,1799076000736429,'2027-01-04 15:20:45.328860',227,0x01A2E1496B747032A2DCE81852F730E3,''),('shop','',13,'reading',227,1,1799076000736429,'2027-01-04 15:20:45.328860',227,0x01A2E1496B747032A2DCE81852F730E3,''),('shop','',14,'reading',227,1,1799076000736429,'2027-01-04 15:20:45.328860',227,0x01A2E1496B747032A2DCE81852F730E3,''),('shop','',15,'reading',227,1,1799076000736429,'2027-01-04 15:20:45.328860',227,0x01A2E1496B747032A2DCE81852F730E3,'');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox_tenancy` (
  `only_row` tinyint(1) NOT NULL,
  `header` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `default_tenant` varchar(255) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  PRIMARY KEY (`only_row`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;

/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `sheet` (
  `id` varchar(191) COLLATE utf8mb4_0900_bin NOT NULL,
  `entries` json NOT NULL,
  `version` bigint NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `sheet` VALUES ('effects','[\"paid: old answer ü\", \"note final failure of bounced\", \"note failure of declined\", \"note final failure of silent\", \"behind: old answer ü\", \"note ahead\"]',7),('import a','[\"1\", \"2\", \"3\", \"4\", \"5\", \"6\", \"7\", \"8\", \"9\"]',10),('import b','[\"1\", \"2\", \"3\", \"4\", \"5\", \"6\", \"7\", \"8\", \"9\", \"10\"]',11),('import c','[\"1\", \"2\", \"3\", \"4\", \"5\", \"6\", \"7\", \"8\", \"9\"]',10),('index a','[\"1\", \"2\", \"3\", \"4\", \"5\", \"6\", \"7\", \"8\", \"9\", \"10\", \"11\", \"12\", \"13\"]',14),('index b','[\"1\", \"2\", \"3\", \"4\", \"5\", \"6\", \"7\", \"8\", \"9\", \"10\", \"11\", \"12\", \"13\"]',14),('index c','[\"1\", \"2\", \"3\", \"4\", \"5\", \"6\", \"7\", \"8\", \"9\", \"10\", \"11\", \"12\"]',13),('requests','[\"silent 42a90598-21d4-8116-aee8-6ffdc4c655a0\", \"paid bdb44c1d-996b-8001-828e-6fb11d493f72\", \"no-pong b13924d1-a304-8a8e-bb2f-2c4520c0fe21\", \"bounced c9adb757-c650-88d9-8dfc-6582b00471cc\", \"declined 77988b15-3c5c-8bd0-a8f5-d964efc84ae0\", \"long 3e3e5af7-9446-8f83-9f8d-2bf8c21e3bf6\", \"silent 42a90598-21d4-8116-aee8-6ffdc4c655a0\", \"behind 22afe60b-03c4-8275-9512-04cd19340f0b\", \"too-many none\", \"killed 632cefdf-9a37-8b43-a942-83fcc02cb2bd\", \"answered b8a5c6d2-4fbf-8714-80b8-e4214a93496c\"]',2);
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

