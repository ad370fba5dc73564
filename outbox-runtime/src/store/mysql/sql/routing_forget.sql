-- The service has left its broker.
DELETE FROM outbox_routing
