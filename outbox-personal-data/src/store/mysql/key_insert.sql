-- The key of a concurrent creator wins, and so does an erasure.
INSERT INTO personal_key (key_id, subject, master_id, wrapped_key)
VALUES (?, ?, ?, ?)
ON DUPLICATE KEY UPDATE key_id = key_id
