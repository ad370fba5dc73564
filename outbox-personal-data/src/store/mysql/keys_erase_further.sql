-- Destroys the further keys of an erased subject. `!` is the character after the space.
UPDATE personal_key AS erased
JOIN personal_key AS further
    ON further.subject > concat(erased.subject, ' ') AND further.subject < concat(erased.subject, '!')
SET further.master_id = NULL, further.wrapped_key = NULL,
    further.erased_at = erased.erased_at, further.erased_by = erased.erased_by, further.reason = erased.reason
WHERE erased.subject = ? AND further.erased_at IS NULL
