-- Only one recorder writes, so it needs no sequence.
INSERT INTO shadow_message (arrival, id, stream, event_key, event_type, ordering_key, payload, problem, published_at)
VALUES ((SELECT COALESCE(MAX(arrival), 0) + 1 FROM shadow_message), $1, $2, $3, $4, $5, $6, $7, $8)
ON CONFLICT (id) DO NOTHING
