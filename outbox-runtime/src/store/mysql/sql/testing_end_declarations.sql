-- Ends the leases of declared schedules.
UPDATE outbox_recurring SET declared_until = utc_timestamp(6)
WHERE declared_until > utc_timestamp(6)
