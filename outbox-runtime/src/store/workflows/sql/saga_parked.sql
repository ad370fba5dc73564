-- $1 consumer, $2 lane.

-- on postgres, sqlite, mysql
SELECT EXISTS (SELECT 1 FROM outbox_parked_message WHERE consumer = $1 AND lane = $2)
