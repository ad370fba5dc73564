-- ?1 consumer, ?2 lane, ?3 message id. Gives the message its former id ?4, which is its place, and its call ?5.
SELECT id FROM outbox_parked_message WHERE consumer = ?1 AND lane = ?2 AND message_id = ?3;
UPDATE outbox_parked_message SET id = ?4, call_id = ?5 WHERE id = ?found.id
