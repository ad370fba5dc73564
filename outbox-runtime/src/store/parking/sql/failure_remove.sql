-- Removes the failures of messages that were handled or deleted.

-- on postgres, sqlite
DELETE FROM inbox_failure AS failure
WHERE NOT EXISTS (SELECT 1 FROM outbox_parked_message AS parked WHERE parked.id = failure.parked_id)

-- on mysql
SELECT parked_id FROM inbox_failure AS failure
WHERE NOT EXISTS (SELECT 1 FROM outbox_parked_message AS parked WHERE parked.id = failure.parked_id)
ORDER BY parked_id LIMIT 50000;
DELETE failure FROM rows_of(?found) AS found
STRAIGHT_JOIN inbox_failure AS failure FORCE INDEX (PRIMARY) ON failure.parked_id = found.parked_id
