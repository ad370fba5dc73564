-- $1 kind, $2 what was seen.

-- on postgres, sqlite
INSERT INTO outbox_incident (kind, last_seen) VALUES ($1, $2)
ON CONFLICT (kind) DO UPDATE SET last_seen = excluded.last_seen

-- on mysql
INSERT INTO outbox_incident (kind, last_seen) VALUES (?1, ?2)
ON DUPLICATE KEY UPDATE last_seen = ?2
