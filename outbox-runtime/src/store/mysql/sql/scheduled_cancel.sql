-- ?1 event type, ?2 business keys. Returns the events that were visible, and counts the deleted ones. It locks them
-- through the same index as scheduled_move.sql, or the two could deadlock.
-- @result
SELECT row_key FROM outbox_scheduled WHERE event_type = ?1 AND business_key IN (?2) ORDER BY row_key;
-- @result
DELETE own FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_scheduled AS own FORCE INDEX (PRIMARY) ON own.row_key = unhex(found.row_key)
