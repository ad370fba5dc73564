-- Concurrent rotations lock rows in this order, so they do not deadlock.
SELECT key_id, subject, master_id, wrapped_key, erased_at IS NOT NULL
FROM personal_key
WHERE master_id = $1 AND key_id > $2
ORDER BY key_id
LIMIT 100
