-- Returns how the relays deliver the events, or no row.
SELECT kind FROM outbox_broker
