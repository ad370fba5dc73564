-- Undoes `cancel_limit.sql`.

-- on postgres
SELECT set_config('lock_timeout', current_setting('outbox.lock_timeout'), true)

-- on sqlite
SELECT 1

-- on mysql
SET innodb_lock_wait_timeout = @outbox_cancel_wait
