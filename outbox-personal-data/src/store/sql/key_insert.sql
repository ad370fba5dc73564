-- The key of a concurrent creator wins, and so does an erasure.
INSERT INTO personal_key (key_id, subject, master_id, wrapped_key)
VALUES ($1, $2, $3, $4)
ON CONFLICT (subject) DO NOTHING
