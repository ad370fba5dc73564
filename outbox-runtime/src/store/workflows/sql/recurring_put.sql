-- Adds or replaces a schedule: $1 name, $2 expression, $3 time zone, $4 whether it raises missed ticks, $5 event type,
-- $6 version, $7 payload, $8 headers, $9 producer, $10 next tick, $11 a stored next tick up to this time stays, or NULL.
-- For a declared one: $12 fingerprint, $13 lease. The lease of another declaration prevents the change.

-- on postgres, sqlite
INSERT INTO outbox_recurring AS stored (
    name, expression, time_zone, raises_missed, event_type, schema_version, payload, headers, producer, next_at,
    fingerprint, declared_until
)
VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $12, clock_timestamp() + $13 * interval '1 second') -- only postgres
VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?12, CAST(unixepoch('subsec') * 1000 AS INTEGER) + ?13) -- only sqlite
ON CONFLICT (name) DO UPDATE SET
    expression = excluded.expression, time_zone = excluded.time_zone, raises_missed = excluded.raises_missed,
    event_type = excluded.event_type, schema_version = excluded.schema_version, payload = excluded.payload,
    headers = excluded.headers, producer = excluded.producer, fingerprint = excluded.fingerprint,
    declared_until = excluded.declared_until, problem = NULL,
    next_at = CASE WHEN stored.next_at <= $11 THEN stored.next_at ELSE excluded.next_at END
WHERE stored.declared_until IS NULL OR stored.declared_until <= clock_timestamp() -- only postgres
WHERE stored.declared_until IS NULL OR stored.declared_until <= CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite

-- on mysql
INSERT INTO outbox_recurring (
    name, expression, time_zone, raises_missed, event_type, schema_version, payload, headers, producer, next_at,
    fingerprint, declared_until
)
VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?12, utc_timestamp(6) + INTERVAL ?13 * 1000 MICROSECOND)
ON DUPLICATE KEY UPDATE name = name;
UPDATE outbox_recurring
SET expression = ?2, time_zone = ?3, raises_missed = ?4, event_type = ?5, schema_version = ?6, payload = ?7,
    headers = ?8, producer = ?9, fingerprint = ?12, problem = NULL,
    declared_until = utc_timestamp(6) + INTERVAL ?13 * 1000 MICROSECOND, next_at = if(next_at <= ?11, next_at, ?10)
WHERE name = ?1 AND (declared_until IS NULL OR declared_until <= utc_timestamp(6))
