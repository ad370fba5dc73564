-- Returns the transactions that are open, as the text of a `pg_snapshot`.
SELECT pg_current_snapshot()::text
