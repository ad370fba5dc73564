-- Ends the leases of declared schedules.
UPDATE outbox_recurring SET declared_until = clock_timestamp() WHERE declared_until > clock_timestamp()
