-- Ends the leases of declared schedules.
UPDATE outbox_recurring SET declared_until = CAST(unixepoch('subsec') * 1000 AS INTEGER)
WHERE declared_until > CAST(unixepoch('subsec') * 1000 AS INTEGER)
