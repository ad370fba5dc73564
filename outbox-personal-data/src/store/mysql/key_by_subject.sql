SELECT key_id, subject, master_id, wrapped_key, erased_at IS NOT NULL
FROM personal_key
WHERE subject = ?
