-- $1 only ids below, $2 maximum number of rows, $3 payloads above this size are NULL. Like payload_page.sql, for the
-- schedules that are not declared.

-- on postgres, mysql
SELECT id, event_type, schema_version, NULL::text, CASE WHEN octet_length(payload) <= $3::bigint THEN payload END -- only postgres
SELECT id, event_type, schema_version, NULL, CASE WHEN octet_length(payload) <= ?3 THEN payload END -- only mysql
FROM outbox_recurring
WHERE id < $1 AND fingerprint IS NULL
ORDER BY id DESC
LIMIT $2

-- on sqlite
SELECT rowid, event_type, schema_version, NULL, CASE WHEN octet_length(payload) <= ?3 THEN payload END
FROM outbox_recurring
WHERE rowid < ?1 AND fingerprint IS NULL
ORDER BY rowid DESC
LIMIT ?2
