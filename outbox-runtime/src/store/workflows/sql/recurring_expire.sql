-- $1 how long a declaration that no instance has is kept. With a listed handler it stays, for recurring_overdue.sql.

-- on postgres
DELETE FROM outbox_recurring WHERE declared_until < clock_timestamp() - $1 * interval '1 second'
    AND event_type NOT IN (SELECT event_type FROM inbox_consumer WHERE ended_at IS NULL OR consumer LIKE '@group:%')

-- on sqlite
DELETE FROM outbox_recurring WHERE declared_until < CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?1
    AND event_type NOT IN (SELECT event_type FROM inbox_consumer WHERE ended_at IS NULL OR consumer LIKE '@group:%')

-- on mysql
SELECT name FROM outbox_recurring WHERE declared_until < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
    AND event_type NOT IN (SELECT event_type FROM inbox_consumer WHERE ended_at IS NULL OR consumer LIKE '@group:%')
    ORDER BY name;
DELETE own FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_recurring AS own FORCE INDEX (PRIMARY) ON own.name = found.name
WHERE own.declared_until < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
