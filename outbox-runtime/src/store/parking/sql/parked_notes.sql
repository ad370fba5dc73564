-- $1 message id, $2 consumer, $3 maximum number. Returns the newest notes first, only those about requeues and discards.

-- on postgres, sqlite, mysql
SELECT note.run, note.action, note.parked_id, note.operator, note.reason, note.noted_at
FROM outbox_operator_note AS note
WHERE note.message_id = $1 AND note.consumer = $2 AND note.parked_id IS NOT NULL
ORDER BY note.id DESC
LIMIT $3
