-- The number is "personal" in ASCII.
SELECT pg_advisory_xact_lock_shared(8099005345012015468)
