-- Returns the routing of the app, or else that of another relay.
SELECT routing FROM outbox_routing ORDER BY source <> 'app' LIMIT 1
