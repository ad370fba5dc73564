-- Counts the first ?2 notes of the run ?1 by consumer and event type.
SELECT consumer, event_type, count(*)
FROM (
    SELECT consumer, event_type FROM outbox_operator_note
    WHERE run = ?1
    ORDER BY run, id LIMIT ?2
) AS note
GROUP BY consumer, event_type
