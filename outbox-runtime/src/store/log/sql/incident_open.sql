-- $1 kind, $2 detail.

-- on postgres, sqlite
INSERT INTO outbox_incident AS known (kind, detected_at, detail, position)
VALUES ($1, clock_timestamp(), $2, coalesce((SELECT min(position) FROM outbox_shard), 0)) -- only postgres
VALUES (?1, CAST(unixepoch('subsec') * 1000 AS INTEGER), ?2, coalesce((SELECT min(position) FROM outbox_shard), 0)) -- only sqlite
ON CONFLICT (kind) DO UPDATE
SET detected_at = excluded.detected_at, detail = excluded.detail, position = excluded.position
WHERE known.detected_at IS NULL

-- on mysql
INSERT INTO outbox_incident (kind) VALUES (?1) ON DUPLICATE KEY UPDATE kind = kind;
SELECT coalesce(min(position), 0) AS position FROM outbox_shard;
UPDATE outbox_incident SET detected_at = utc_timestamp(6), detail = ?2, position = ?found.position WHERE kind = ?1
    AND detected_at IS NULL
