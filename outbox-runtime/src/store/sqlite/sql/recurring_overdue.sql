-- ?1 the delay from which a tick is overdue, ?2 maximum count. Counts the overdue and the invalid schedules, without
-- declarations that no instance has.
SELECT count(*)
FROM (
    SELECT 1 FROM outbox_recurring
    WHERE problem IS NULL AND next_at < CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?1
        AND (declared_until IS NULL OR declared_until > CAST(unixepoch('subsec') * 1000 AS INTEGER))
    UNION ALL
    SELECT 1 FROM outbox_recurring WHERE problem IS NOT NULL
    LIMIT ?2
) AS late
