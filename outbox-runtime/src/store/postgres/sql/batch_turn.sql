-- $1 the name of a table.
SELECT pg_advisory_xact_lock(hashtextextended('outbox batch ' || $1::text, 0))
