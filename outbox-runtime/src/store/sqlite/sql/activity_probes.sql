-- Finds the row next to each id of ?2, see `Probe`: ?1 its name. Returns the given id, the row's id, and its time in Unix
-- milliseconds. A republished event has the time of the original, so the time of its note counts.
SELECT given.value, event.id, max(CAST(coalesce(
    CASE WHEN event.headers ->> '$.republishedfor' IS NOT NULL THEN (
        SELECT max(note.noted_at) FROM outbox_operator_note AS note
        WHERE note.message_id = event.message_id AND note.action = 'republish'
    ) END,
    event.occurred_at
) AS INTEGER), 0)
FROM json_each(?2) AS given
CROSS JOIN outbox_message AS event ON event.id = CASE ?1
    WHEN 'event_up_to' THEN (SELECT max(near.id) FROM outbox_message AS near WHERE near.id <= given.value)
    WHEN 'event_from' THEN (SELECT min(near.id) FROM outbox_message AS near WHERE near.id >= given.value)
END
UNION ALL
SELECT given.value, entry.id, entry.published_at
FROM json_each(?2) AS given
CROSS JOIN outbox_journal AS entry ON entry.id = CASE ?1
    WHEN 'entry_up_to' THEN (SELECT max(near.id) FROM outbox_journal AS near WHERE near.id <= given.value)
END
