SET innodb_lock_wait_timeout = @outbox_retry_lock
