INSERT INTO personal_store (id, master_id) VALUES (1, $1) ON CONFLICT (id) DO NOTHING
