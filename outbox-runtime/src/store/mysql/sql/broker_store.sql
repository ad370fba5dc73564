-- ?1 kind, ?2 the kind that it may replace, or NULL for any.
INSERT INTO outbox_broker (only_row, kind) VALUES (true, ?1)
ON DUPLICATE KEY UPDATE kind = if(?2 IS NULL OR kind = ?2, ?1, kind)
