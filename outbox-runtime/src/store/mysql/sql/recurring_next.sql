-- ?1 fingerprints of the instance's declarations, or NULL for all declarations with a lease. Returns the current time,
-- the next tick, whether a schedule is invalid, and whether one exists.
SELECT
    utc_timestamp(6),
    (
        SELECT next_at FROM outbox_recurring
        WHERE problem IS NULL AND (
            fingerprint IS NULL
            OR fingerprint IN (?1)
            OR ?1 IS NULL AND declared_until > utc_timestamp(6)
        )
        ORDER BY next_at LIMIT 1
    ),
    EXISTS (SELECT 1 FROM outbox_recurring WHERE problem IS NOT NULL),
    EXISTS (SELECT 1 FROM outbox_recurring)
