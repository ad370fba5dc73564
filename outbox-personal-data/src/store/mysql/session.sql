-- With other settings, a read could return an erased key from an old snapshot, or a key that is rolled back.
SET NAMES utf8mb4, autocommit = 1, completion_type = 'NO_CHAIN', innodb_lock_wait_timeout = 10, lock_wait_timeout = 10;
SET sql_mode = 'STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION';
SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED
