-- Ends the leases of declared schedules.

-- on postgres
UPDATE outbox_recurring SET declared_until = clock_timestamp() WHERE declared_until > clock_timestamp()

-- on sqlite
UPDATE outbox_recurring SET declared_until = CAST(unixepoch('subsec') * 1000 AS INTEGER)
WHERE declared_until > CAST(unixepoch('subsec') * 1000 AS INTEGER)

-- on mysql
UPDATE outbox_recurring SET declared_until = utc_timestamp(6)
WHERE declared_until > utc_timestamp(6)
