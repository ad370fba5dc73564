-- Adds or replaces a schedule: $1 name, $2 expression, $3 time zone, $4 whether it raises missed ticks, $5 event type,
-- $6 version, $7 payload, $8 headers, $9 producer, $10 next tick, $11 a stored next tick up to this time stays, or NULL.
-- For a declared one: $12 fingerprint, $13 lease. The lease of another declaration prevents the change.
INSERT INTO outbox_recurring AS stored (
    name, expression, time_zone, raises_missed, event_type, schema_version, payload, headers, producer, next_at,
    fingerprint, declared_until
)
VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $12, clock_timestamp() + $13 * interval '1 second')
ON CONFLICT (name) DO UPDATE SET
    expression = excluded.expression, time_zone = excluded.time_zone, raises_missed = excluded.raises_missed,
    event_type = excluded.event_type, schema_version = excluded.schema_version, payload = excluded.payload,
    headers = excluded.headers, producer = excluded.producer, fingerprint = excluded.fingerprint,
    declared_until = excluded.declared_until, problem = NULL,
    next_at = CASE WHEN stored.next_at <= $11 THEN stored.next_at ELSE excluded.next_at END
WHERE stored.declared_until IS NULL OR stored.declared_until <= clock_timestamp()
