-- Returns whether `outbox_start` has its row.

-- on postgres
-- The size needs no privilege, whose lack would end the transaction. It also counts a row that was rolled back.
SELECT pg_relation_size(pg_typeof(NULL::outbox_start)::text::regclass) > 0

-- on sqlite, mysql
SELECT EXISTS (SELECT 1 FROM outbox_start)
