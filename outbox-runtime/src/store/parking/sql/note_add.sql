-- $1 run, $2 action, $3 consumer, $4 operator, $5 reason. The note concerns no single message.

-- on postgres
INSERT INTO outbox_operator_note (run, action, consumer, message_id, event_type, operator, reason)
VALUES ($1, $2, $3, '00000000-0000-0000-0000-000000000000', '', $4, $5)

-- on sqlite
INSERT INTO outbox_operator_note (run, action, consumer, message_id, event_type, operator, reason)
VALUES (?1, ?2, ?3, zeroblob(16), '', ?4, ?5)

-- on mysql
INSERT INTO outbox_operator_note (run, action, consumer, message_id, event_type, operator, reason)
VALUES (?1, ?2, ?3, unhex(repeat('0', 32)), '', ?4, ?5)
