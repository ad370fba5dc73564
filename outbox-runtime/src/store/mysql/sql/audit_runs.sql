-- Returns the last note of each run, newest first: ?1 not before this time, ?2 operator or NULL, ?3 maximum number.
SELECT note.run, note.noted_at, note.action, note.operator, note.reason, note.saga_id
FROM (SELECT max(id) AS id FROM outbox_operator_note GROUP BY run) AS newest
JOIN outbox_operator_note AS note ON note.id = newest.id
WHERE note.noted_at >= ?1 AND (?2 IS NULL OR note.operator = ?2)
ORDER BY note.noted_at DESC, note.id DESC
LIMIT ?3
