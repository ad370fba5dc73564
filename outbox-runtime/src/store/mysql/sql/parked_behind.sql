-- ?1 ids, ?2 maximum number for each. Returns each id with the first messages behind it.
SELECT id, consumer, lane FROM outbox_parked_message WHERE id IN (?1) AND lane IS NOT NULL;
-- @each
SELECT ?found.id + 0, id FROM outbox_parked_message FORCE INDEX (outbox_parked_message_lane)
WHERE consumer = ?found.consumer AND lane = ?found.lane AND id > ?found.id
ORDER BY id LIMIT ?2
