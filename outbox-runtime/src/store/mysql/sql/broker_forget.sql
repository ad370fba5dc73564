-- The next relay stores its own broker.
DELETE FROM outbox_broker
