-- on postgres
-- Returns findings, as check_server.sql does: the standbys and slots whose snapshot is older than a minute. A snapshot
-- has no time, so it is compared with the transaction of a journal entry of that age.
WITH entry AS MATERIALIZED (
    SELECT age(xmin) AS age FROM outbox_journal
    WHERE published_at < statement_timestamp() - interval '1 minute'
    ORDER BY id DESC LIMIT 1
)
SELECT
    false, 'standby_snapshot',
    format('%s has held a snapshot for more than a minute, so vacuum can''t remove old positions, and delivery slows down', name),
    'end the long query or backup on the standby, or turn its `hot_standby_feedback` off'
FROM entry, (
    SELECT format('the standby %L', application_name), backend_xmin FROM pg_stat_replication
    UNION ALL
    SELECT format('the standby of the slot %s', slot_name), slot.xmin FROM pg_replication_slots AS slot
) AS standby (name, oldest)
WHERE entry.age BETWEEN 1 AND age(oldest)

-- on sqlite
-- No standby can hold back this database, so there are no findings.
SELECT false, '', '', '' LIMIT 0

-- on mysql
-- Returns findings like check_server.sql. On MySQL, these variables exist only with a plugin, which has two names.
SELECT false, 'semi_sync',
    'with the wait point AFTER_COMMIT, the relay can publish events that no replica has, and a failover can lose their commits',
    concat('set ', lower(point.variable_name), ' = AFTER_SYNC')
FROM /*!80000 performance_schema.global_variables */ /*M! information_schema.global_variables */ AS point
JOIN /*!80000 performance_schema.global_variables */ /*M! information_schema.global_variables */ AS enabled
    ON lower(enabled.variable_name) = replace(lower(point.variable_name), 'wait_point', 'enabled')
WHERE lower(point.variable_name) IN ('rpl_semi_sync_master_wait_point', 'rpl_semi_sync_source_wait_point')
    AND point.variable_value = 'AFTER_COMMIT' AND enabled.variable_value = 'ON'
