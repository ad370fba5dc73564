-- Only for a subject that is not erased. A subject without a key gets an erased row.
INSERT INTO personal_key (key_id, subject, erased_at, erased_by, reason)
VALUES (?, ?, utc_timestamp(6), ?, ?)
ON DUPLICATE KEY UPDATE
    master_id = NULL, wrapped_key = NULL,
    erased_at = utc_timestamp(6), erased_by = VALUES(erased_by), reason = VALUES(reason)
