-- Returns how the relays deliver the events, or no row.

-- on postgres, sqlite, mysql
SELECT kind FROM outbox_broker
