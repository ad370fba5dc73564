-- ?1 the delay from which a tick is overdue, ?2 maximum count. Counts the overdue and the invalid schedules, without
-- declarations that no instance has.
SELECT count(*)
FROM (
    SELECT 1 FROM outbox_recurring
    WHERE problem IS NULL AND next_at < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
        AND (declared_until IS NULL OR declared_until > utc_timestamp(6))
    UNION ALL
    SELECT 1 FROM outbox_recurring WHERE problem IS NOT NULL
    LIMIT ?2
) AS late
