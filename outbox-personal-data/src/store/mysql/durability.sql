-- Whether a crash can lose a commit. No session can change these settings.
SELECT @@innodb_flush_log_at_trx_commit NOT IN (1, 3) OR (@@log_bin AND @@sync_binlog <> 1)
