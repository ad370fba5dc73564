-- $1 fingerprints of the instance's declarations, or NULL for all declarations with a lease. Returns the current time,
-- the next tick, whether a schedule is invalid, and whether one exists.

-- on postgres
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

-- on sqlite, mysql
SELECT
    CAST(unixepoch('subsec') * 1000 AS INTEGER), -- only sqlite
    utc_timestamp(6), -- only mysql
    (
        SELECT next_at FROM outbox_recurring
        WHERE problem IS NULL AND (
            fingerprint IS NULL
            OR fingerprint IN (SELECT value FROM json_each(?1)) -- only sqlite
            OR ?1 IS NULL AND declared_until > CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
            OR fingerprint IN (?1) -- only mysql
            OR ?1 IS NULL AND declared_until > utc_timestamp(6) -- only mysql
        )
        ORDER BY next_at LIMIT 1
    ),
    EXISTS (SELECT 1 FROM outbox_recurring WHERE problem IS NOT NULL),
    EXISTS (SELECT 1 FROM outbox_recurring)
