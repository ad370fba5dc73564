-- $1 fingerprints of the instance's declarations, or NULL for all declarations with a lease. Returns the current time,
-- the next tick, whether a schedule is invalid, and whether one exists.
SELECT
    clock_timestamp(),
    (
        SELECT next_at FROM outbox_recurring
        WHERE problem IS NULL
            AND (fingerprint IS NULL OR coalesce(fingerprint = ANY ($1::text[]), declared_until > clock_timestamp()))
        ORDER BY next_at LIMIT 1
    ),
    EXISTS (SELECT FROM outbox_recurring WHERE problem IS NOT NULL),
    EXISTS (SELECT FROM outbox_recurring)
