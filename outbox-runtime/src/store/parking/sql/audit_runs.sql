-- Returns the last note of each run, newest first: $1 not before this time, $2 operator or NULL, $3 maximum number.

-- on postgres, sqlite
-- It jumps from run to run, so their sizes don't matter.
WITH RECURSIVE last (id) AS (
    SELECT (SELECT id FROM outbox_operator_note ORDER BY run DESC, id DESC LIMIT 1)
    UNION ALL
    SELECT (
        SELECT next.id FROM outbox_operator_note AS next
        WHERE next.run < (SELECT note.run FROM outbox_operator_note AS note WHERE note.id = last.id)
        ORDER BY next.run DESC, next.id DESC LIMIT 1
    )
    FROM last
    WHERE last.id IS NOT NULL
)
SELECT note.run, note.noted_at, note.action, note.operator, note.reason, note.saga_id
FROM outbox_operator_note AS note
WHERE note.id = ANY (ARRAY(SELECT id FROM last)) AND note.noted_at >= $1 AND ($2::text IS NULL OR note.operator = $2) -- only postgres
WHERE note.id IN (SELECT id FROM last) AND note.noted_at >= ?1 AND (?2 IS NULL OR note.operator = ?2) -- only sqlite
ORDER BY note.noted_at DESC, note.id DESC
LIMIT $3

-- on mysql
SELECT note.run, note.noted_at, note.action, note.operator, note.reason, note.saga_id
FROM (SELECT max(id) AS id FROM outbox_operator_note GROUP BY run) AS newest
JOIN outbox_operator_note AS note ON note.id = newest.id
WHERE note.noted_at >= ?1 AND (?2 IS NULL OR note.operator = ?2)
ORDER BY note.noted_at DESC, note.id DESC
LIMIT ?3
