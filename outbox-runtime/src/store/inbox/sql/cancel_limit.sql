-- Limits the next waits for a lock, until `cancel_unlimit.sql`. PostgreSQL looks for a deadlock only after a second, and
-- MySQL has no shorter limit.

-- on postgres
SELECT set_config('outbox.lock_timeout', current_setting('lock_timeout'), true);
SELECT set_config('lock_timeout', '500ms', true)

-- on sqlite
-- The transaction has the only write lock.
SELECT 1

-- on mysql
SET @outbox_cancel_wait = @@innodb_lock_wait_timeout, innodb_lock_wait_timeout = 1
