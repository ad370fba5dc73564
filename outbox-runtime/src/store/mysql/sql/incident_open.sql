-- ?1 kind, ?2 detail.
INSERT INTO outbox_incident (kind) VALUES (?1) ON DUPLICATE KEY UPDATE kind = kind;
SELECT coalesce(min(position), 0) AS position FROM outbox_shard;
UPDATE outbox_incident SET detected_at = utc_timestamp(6), detail = ?2, position = ?found.position WHERE kind = ?1
    AND detected_at IS NULL
