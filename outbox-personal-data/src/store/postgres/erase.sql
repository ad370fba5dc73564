-- $1 an unused key id, $2 the subject, $3 the operator, $4 the reason. A subject without a key gets an erased row.
INSERT INTO personal_key (key_id, subject, erased_at, erased_by, reason)
VALUES ($1, $2, clock_timestamp(), $3, $4)
ON CONFLICT (subject) DO UPDATE
SET master_id = NULL, wrapped_key = NULL, erased_at = excluded.erased_at, erased_by = $3, reason = $4
WHERE personal_key.erased_at IS NULL
RETURNING key_id
