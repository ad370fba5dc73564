-- Returns the routing of the app, or else that of another relay.

-- on postgres, sqlite, mysql
SELECT routing FROM outbox_routing ORDER BY source <> 'app' LIMIT 1
