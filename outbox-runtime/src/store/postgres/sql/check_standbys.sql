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
