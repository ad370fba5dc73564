-- The time is in Unix milliseconds.
SELECT kind, detected_at, detail, position, last_seen
FROM outbox_incident
