-- ?1 the delay from which a tick is overdue, ?2 maximum number of rows. Returns a row for each overdue or invalid
-- schedule: its name if no instance declares it any more, or else NULL. Such a one needs a listed handler.
SELECT CASE WHEN declared_until <= utc_timestamp(6) THEN name END
FROM outbox_recurring
WHERE problem IS NULL AND next_at < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
    AND (declared_until IS NULL OR declared_until > utc_timestamp(6) OR event_type IN (
        SELECT event_type FROM inbox_consumer WHERE ended_at IS NULL OR consumer LIKE '@group:%'
    ))
UNION ALL
SELECT NULL FROM outbox_recurring WHERE problem IS NOT NULL
LIMIT ?2
