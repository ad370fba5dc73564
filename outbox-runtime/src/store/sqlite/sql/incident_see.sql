-- ?1 kind, ?2 what was seen.
INSERT INTO outbox_incident (kind, last_seen) VALUES (?1, ?2)
ON CONFLICT (kind) DO UPDATE SET last_seen = excluded.last_seen
