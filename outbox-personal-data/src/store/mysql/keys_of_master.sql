-- Concurrent rotations lock rows in this order, so they do not deadlock.
SELECT key_id, subject, master_id, wrapped_key, erased_at IS NOT NULL
FROM personal_key
WHERE master_id = ? AND key_id > ?
ORDER BY key_id
LIMIT 100
