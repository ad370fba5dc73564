-- Records a key id as a further key of an erased subject.
INSERT INTO personal_key (key_id, subject, erased_at, erased_by, reason)
SELECT given.id, concat(erased.subject, ' ', given.id), erased.erased_at, erased.erased_by, erased.reason
FROM (SELECT CAST(? AS CHAR(32)) AS id) AS given, personal_key AS erased
WHERE erased.subject = ? AND erased.erased_at IS NOT NULL
ON DUPLICATE KEY UPDATE personal_key.key_id = personal_key.key_id
