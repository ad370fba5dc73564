INSERT INTO shadow_progress (id, read_until) VALUES (1, $1)
ON CONFLICT (id) DO UPDATE SET read_until = $1
