-- Returns the findings: whether one is critical, its code, the problem and the remedy. `settings.rs` has those that
-- stop an app.
SELECT
    false, 'innodb_flush_log_at_trx_commit',
    'a crash of the server can lose commits whose events are already published',
    'set innodb_flush_log_at_trx_commit = 1'
FROM DUAL WHERE @@innodb_flush_log_at_trx_commit NOT IN (1, 3)
UNION ALL
SELECT false, 'sync_binlog', 'a crash of the host can lose commits in the binary log', 'set sync_binlog = 1'
FROM DUAL WHERE @@log_bin AND @@sync_binlog <> 1
UNION ALL
SELECT true, 'innodb_read_only', 'innodb_read_only is on, as on a reader of Aurora, so each commit fails',
    'connect to the primary'
FROM DUAL WHERE @@innodb_read_only
