-- Finds the row next to each id of $2, see `Probe`: $1 its name. Returns the given id, the row's id, and its time in Unix
-- milliseconds. A republished event has the time of the original, so the time of its note counts.
SELECT given, event.id, floor(extract(epoch FROM least(greatest(coalesce(
    CASE WHEN event.headers::text LIKE '%"republishedfor"%' THEN (
        SELECT max(note.noted_at) FROM outbox_operator_note AS note
        WHERE note.message_id = event.message_id AND note.action = 'republish'
    ) END,
    event.occurred_at
), 'epoch'), '9999-01-01')) * 1000)::bigint
FROM unnest($2::bigint[]) AS given
CROSS JOIN LATERAL (
    (
        SELECT id, message_id, occurred_at, headers FROM outbox_message
        WHERE $1::text = 'event_up_to' AND id <= given ORDER BY id DESC LIMIT 1
    )
    UNION ALL
    (
        SELECT id, message_id, occurred_at, headers FROM outbox_message
        WHERE $1 = 'event_from' AND id >= given ORDER BY id LIMIT 1
    )
) AS event
UNION ALL
SELECT given, entry.id, floor(extract(epoch FROM entry.published_at) * 1000)::bigint
FROM unnest($2) AS given
CROSS JOIN LATERAL (
    SELECT id, published_at FROM outbox_journal WHERE $1 = 'entry_up_to' AND id <= given ORDER BY id DESC LIMIT 1
) AS entry
