-- ?1 [{"kind", "last_seen"}, ...].
INSERT INTO outbox_incident (kind, last_seen)
SELECT seen.kind, seen.last_seen FROM rows_of(?1) AS seen ORDER BY seen.kind
ON DUPLICATE KEY UPDATE last_seen = seen.last_seen
