-- An erased row has no master key, so this never restores its key.
UPDATE personal_key SET master_id = $3, wrapped_key = $4 WHERE key_id = $1 AND master_id = $2
