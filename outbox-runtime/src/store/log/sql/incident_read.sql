-- on postgres
-- The time is in Unix milliseconds.
SELECT kind, floor(extract(epoch FROM detected_at) * 1000)::bigint, detail, position, last_seen
FROM outbox_incident

-- on sqlite
-- The time is in Unix milliseconds.
SELECT kind, detected_at, detail, position, last_seen
FROM outbox_incident

-- on mysql
SELECT kind, detected_at, detail, position, last_seen
FROM outbox_incident
