-- $1 the delay from which a tick is overdue, $2 maximum number of rows. Returns a row for each overdue or invalid
-- schedule: its name if no instance declares it any more, or else NULL. Such a one needs a listed handler.

-- on postgres
SELECT CASE WHEN declared_until <= statement_timestamp() THEN name END
FROM outbox_recurring
WHERE problem IS NULL AND next_at < statement_timestamp() - $1 * interval '1 second'
    AND (declared_until IS NULL OR declared_until > statement_timestamp() OR event_type IN (
        SELECT event_type FROM inbox_consumer WHERE ended_at IS NULL OR consumer LIKE '@group:%'
    ))
UNION ALL
SELECT NULL FROM outbox_recurring WHERE problem IS NOT NULL
LIMIT $2

-- on sqlite
SELECT CASE WHEN declared_until <= CAST(unixepoch('subsec') * 1000 AS INTEGER) THEN name END
FROM outbox_recurring
WHERE problem IS NULL AND next_at < CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?1
    AND (declared_until IS NULL OR declared_until > CAST(unixepoch('subsec') * 1000 AS INTEGER) OR event_type IN (
        SELECT event_type FROM inbox_consumer WHERE ended_at IS NULL OR consumer LIKE '@group:%'
    ))
UNION ALL
SELECT NULL FROM outbox_recurring WHERE problem IS NOT NULL
LIMIT ?2

-- on mysql
SELECT CASE WHEN declared_until <= utc_timestamp(6) THEN name END
FROM outbox_recurring
WHERE problem IS NULL AND next_at < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
    AND (declared_until IS NULL OR declared_until > utc_timestamp(6) OR event_type IN (
        SELECT event_type FROM inbox_consumer WHERE ended_at IS NULL OR consumer LIKE '@group:%'
    ))
UNION ALL
SELECT NULL FROM outbox_recurring WHERE problem IS NOT NULL
LIMIT ?2
