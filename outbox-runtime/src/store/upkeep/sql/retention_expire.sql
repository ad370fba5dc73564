-- Ends the retentions that no instance has declared within the time $1.

-- on postgres
DELETE FROM outbox_retention WHERE declared_at < clock_timestamp() - $1 * interval '1 second'

-- on sqlite
DELETE FROM outbox_retention WHERE declared_at < CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?1

-- on mysql
DELETE FROM outbox_retention WHERE declared_at < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
