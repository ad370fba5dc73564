-- Counts the first $2 notes of the run $1 by consumer and event type.

-- on postgres
-- BETWEEN and the subquery in LIMIT make the planner read the index in order, whatever its statistics say.
SELECT consumer, event_type, count(*)
FROM (
    SELECT consumer, event_type FROM outbox_operator_note
    WHERE run BETWEEN (SELECT $1::uuid) AND (SELECT $1::uuid)
    ORDER BY run, id LIMIT (SELECT $2::bigint)
) AS note
GROUP BY consumer, event_type

-- on sqlite, mysql
SELECT consumer, CAST(event_type AS TEXT), count(*) -- only sqlite
SELECT consumer, event_type, count(*) -- only mysql
FROM (
    SELECT consumer, event_type FROM outbox_operator_note
    WHERE run = ?1
    ORDER BY run, id LIMIT ?2
) AS note
GROUP BY consumer, event_type
