-- Removes the places whose calls were deleted. The last ones of a queue are followed by no claim that would remove them.

-- on postgres, sqlite
DELETE FROM inbox_place AS place WHERE NOT EXISTS (SELECT 1 FROM inbox_call WHERE id = place.call_id)

-- on mysql
SELECT consumer, call_id FROM inbox_place AS place WHERE NOT EXISTS (SELECT 1 FROM inbox_call WHERE id = place.call_id);
DELETE place FROM rows_of(?found) AS found
STRAIGHT_JOIN inbox_place AS place ON place.consumer = found.consumer AND place.call_id = found.call_id
