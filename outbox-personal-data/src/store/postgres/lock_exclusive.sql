-- The same lock as in lock_shared.sql.
SELECT pg_advisory_xact_lock(8099005345012015468)
