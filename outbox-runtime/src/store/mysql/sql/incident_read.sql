SELECT kind, detected_at, detail, position, last_seen
FROM outbox_incident
