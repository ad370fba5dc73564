-- ?1 id. Returns the fingerprint and the answer.
SELECT fingerprint, answer FROM outbox_request WHERE id = ?1
