-- Ends the wait between a failed request and the lookup of its result.

-- on postgres, sqlite, mysql
UPDATE inbox_call SET lease_until = NULL WHERE state = 'unknown' AND lease_until IS NOT NULL
