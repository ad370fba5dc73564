-- ?1 kind, ?2 the kind that it may replace, or NULL for any.
INSERT INTO outbox_broker AS known (only_row, kind) VALUES (true, ?1)
ON CONFLICT (only_row) DO UPDATE SET kind = excluded.kind WHERE known.kind = coalesce(?2, known.kind)
