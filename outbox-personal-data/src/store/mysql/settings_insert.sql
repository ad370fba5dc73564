INSERT INTO personal_store (id, master_id) VALUES (1, ?) ON DUPLICATE KEY UPDATE id = id
