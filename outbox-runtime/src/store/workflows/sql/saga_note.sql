-- $1 run, $2 action, $3 saga, $4 its id, $5 id of the message that started it, $6 operator, $7 reason.

-- on postgres, sqlite, mysql
INSERT INTO outbox_operator_note (run, action, consumer, saga_id, message_id, event_type, operator, reason)
VALUES ($1, $2, $3, $4, $5, '', $6, $7)
