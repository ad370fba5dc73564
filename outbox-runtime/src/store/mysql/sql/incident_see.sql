-- ?1 kind, ?2 what was seen.
INSERT INTO outbox_incident (kind, last_seen) VALUES (?1, ?2)
ON DUPLICATE KEY UPDATE last_seen = ?2
