-- ?1 [{"kind", "last_seen"}, ...].
INSERT INTO outbox_incident (kind, last_seen)
SELECT seen.value ->> 'kind', seen.value ->> 'last_seen' FROM json_each(?1) AS seen WHERE true
ON CONFLICT (kind) DO UPDATE SET last_seen = excluded.last_seen
