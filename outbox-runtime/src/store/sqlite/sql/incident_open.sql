-- ?1 kind, ?2 detail.
INSERT INTO outbox_incident AS known (kind, detected_at, detail, position)
VALUES (?1, CAST(unixepoch('subsec') * 1000 AS INTEGER), ?2, coalesce((SELECT min(position) FROM outbox_shard), 0))
ON CONFLICT (kind) DO UPDATE
SET detected_at = excluded.detected_at, detail = excluded.detail, position = excluded.position
WHERE known.detected_at IS NULL
