-- A client that has lost its connection must not keep a lock.
SET @personal_idle = @@wait_timeout, wait_timeout = 10;
START TRANSACTION;
