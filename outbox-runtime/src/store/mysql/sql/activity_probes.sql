-- Finds the row next to each id of ?2, see `Probe`: ?1 its name. Returns the given id, the row's id, and its time in
-- Unix milliseconds. A republished event has the time of the original, so the time of its note counts.
SELECT value FROM rows_of(?2) AS given;
-- @each
SELECT ?found.value + 0, event.id, coalesce(
    CASE WHEN json_value(event.headers, '$.republishedfor') IS NOT NULL THEN (
        SELECT max(noted_at) FROM outbox_operator_note WHERE message_id = event.message_id AND action = 'republish'
    ) END,
    event.occurred_at
)
FROM outbox_message AS event
WHERE event.id = CASE ?1
    WHEN 'event_up_to' THEN (SELECT max(id) FROM outbox_message WHERE id <= ?found.value)
    WHEN 'event_from' THEN (SELECT min(id) FROM outbox_message WHERE id >= ?found.value)
END
UNION ALL
SELECT ?found.value + 0, id, published_at FROM outbox_journal
WHERE ?1 = 'entry_up_to' AND id = (SELECT max(id) FROM outbox_journal WHERE id <= ?found.value)
