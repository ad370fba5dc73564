-- $1 id. Returns the fingerprint and the answer.

-- on postgres, sqlite, mysql
SELECT fingerprint, answer FROM outbox_request WHERE id = $1
