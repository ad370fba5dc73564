-- Returns findings like check_server.sql. On MySQL, these variables exist only with a plugin, which has two names.
SELECT false, 'semi_sync',
    'with the wait point AFTER_COMMIT, the relay can publish events that no replica has, and a failover can lose their commits',
    concat('set ', lower(point.variable_name), ' = AFTER_SYNC')
FROM /*!80000 performance_schema.global_variables */ /*M! information_schema.global_variables */ AS point
JOIN /*!80000 performance_schema.global_variables */ /*M! information_schema.global_variables */ AS enabled
    ON lower(enabled.variable_name) = replace(lower(point.variable_name), 'wait_point', 'enabled')
WHERE lower(point.variable_name) IN ('rpl_semi_sync_master_wait_point', 'rpl_semi_sync_source_wait_point')
    AND point.variable_value = 'AFTER_COMMIT' AND enabled.variable_value = 'ON'
