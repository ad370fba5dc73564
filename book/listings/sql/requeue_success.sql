SELECT note.consumer, avg((parked.id IS NULL AND NOT EXISTS (
    SELECT FROM messaging.outbox_operator_note later
    WHERE later.message_id = note.message_id AND later.parked_id = note.parked_id
        AND later.id > note.id
))::int)::float8 AS succeeded
FROM messaging.outbox_operator_note note
LEFT JOIN messaging.outbox_parked parked ON parked.id = note.parked_id
WHERE note.action = 'requeue' AND note.noted_at > now() - interval '30 days'
GROUP BY note.consumer;
