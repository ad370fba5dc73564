-- The next relay stores its own broker.

-- on postgres, sqlite, mysql
DELETE FROM outbox_broker
