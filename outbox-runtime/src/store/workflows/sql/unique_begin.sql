-- $1 consumer, $2 locked lane, $3 id of its first message. Notes which parked messages the run of that message covers.

-- on postgres, sqlite
UPDATE outbox_parked_lane
SET covered_by = $3, covered_id = (SELECT id FROM outbox_parked_message WHERE consumer = $1 AND lane = $2 ORDER BY id DESC LIMIT 1)
WHERE consumer = $1 AND lane = $2

-- on mysql
SELECT id FROM outbox_parked_message FORCE INDEX (outbox_parked_message_lane)
WHERE consumer = ?1 AND lane = ?2 ORDER BY id DESC LIMIT 1;
UPDATE outbox_parked_lane FORCE INDEX (PRIMARY) SET covered_by = ?3, covered_id = ?found.id WHERE consumer = ?1 AND lane = ?2
