-- Limits the next waits for a row, and each idle time, to 5 seconds. The end of the transaction restores both settings.
SET @outbox_retry_lock = @@innodb_lock_wait_timeout,
    innodb_lock_wait_timeout = CAST(least(@@innodb_lock_wait_timeout, 5) AS UNSIGNED),
    wait_timeout = CAST(least(@@wait_timeout, 5) AS UNSIGNED)
