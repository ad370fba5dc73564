-- The service has left its broker.

-- on postgres, sqlite, mysql
DELETE FROM outbox_routing
