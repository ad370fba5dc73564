-- Returns whether a service has ever used the tables. The positions remain after retention has removed the events. A
-- lease does not count, because `outbox relay` can have the same wrong URL.

-- on postgres, sqlite, mysql
SELECT EXISTS (SELECT 1 FROM inbox_group)
    OR EXISTS (SELECT 1 FROM outbox_shard WHERE position > 0)
    OR EXISTS (SELECT 1 FROM outbox_message)
    OR EXISTS (SELECT 1 FROM outbox_scheduled)
    OR EXISTS (SELECT 1 FROM inbox_message)
