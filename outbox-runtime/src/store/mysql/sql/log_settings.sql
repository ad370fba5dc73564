-- Returns the names and values that `settings.rs` checks. Each server lacks some of them, so `@@name` would fail.
SHOW VARIABLES WHERE Variable_name IN (
    'sql_mode', 'binlog_format', 'transaction_isolation', 'tx_isolation', 'completion_type', 'character_set_connection',
    'group_replication_single_primary_mode', 'max_allowed_packet'
);
SHOW GLOBAL STATUS LIKE 'wsrep_cluster_size'
