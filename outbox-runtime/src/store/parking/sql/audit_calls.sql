-- $1 a run that has settled a call. Returns the id, the name and the idempotency key of the call, if it still exists.

-- on postgres, sqlite, mysql
SELECT settled.id, settled.name, settled.idempotency_key
FROM outbox_operator_note AS note
JOIN inbox_call AS settled ON settled.message_id = note.message_id AND settled.consumer = note.consumer
WHERE note.run = $1
ORDER BY settled.id
