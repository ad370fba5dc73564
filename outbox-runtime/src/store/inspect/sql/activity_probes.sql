-- Finds the row next to each id of $2, see `Probe`: $1 its name. Returns the given id, the row's id, and its time in Unix
-- milliseconds. A republished event has the time of the original, so the time of its note counts.

-- on postgres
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

-- on sqlite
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

-- on mysql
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
