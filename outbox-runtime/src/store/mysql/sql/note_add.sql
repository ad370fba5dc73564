-- ?1 run, ?2 action, ?3 consumer, ?4 operator, ?5 reason. The note concerns no single message.
INSERT INTO outbox_operator_note (run, action, consumer, message_id, event_type, operator, reason)
VALUES (?1, ?2, ?3, unhex(repeat('0', 32)), '', ?4, ?5)
