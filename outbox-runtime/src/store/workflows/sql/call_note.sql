-- $1 id of a call, $2 run, $3 action, $4 operator, $5 reason.

-- on postgres, sqlite, mysql
INSERT INTO outbox_operator_note (run, action, consumer, message_id, event_type, operator, reason)
SELECT $2, $3, consumer, message_id, event_type, $4, $5 FROM inbox_call WHERE id = $1
