-- The jobs whose keys `retention_inbox.sql` must keep, because their events can still arrive.

-- on postgres, sqlite, mysql
SELECT consumer, message_id FROM inbox_cancellation
WHERE keep_until > statement_timestamp() -- only postgres
WHERE keep_until > CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
WHERE keep_until > utc_timestamp(6) -- only mysql
