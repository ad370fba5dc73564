-- $1 kind, $2 the kind that it may replace, or NULL for any.

-- on postgres, sqlite
INSERT INTO outbox_broker AS known (only_row, kind) VALUES (true, $1)
ON CONFLICT (only_row) DO UPDATE SET kind = excluded.kind WHERE known.kind = coalesce($2, known.kind)

-- on mysql
INSERT INTO outbox_broker (only_row, kind) VALUES (true, ?1)
ON DUPLICATE KEY UPDATE kind = if(?2 IS NULL OR kind = ?2, ?1, kind)
