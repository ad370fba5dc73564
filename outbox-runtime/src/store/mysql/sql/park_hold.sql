-- ?1 consumer, ?2 lane. Returns a row if the lane exists, and prevents its removal. It locks only the entry of this
-- index, so it does not wait for a handler that has locked the row.
-- The first statement avoids a lock on the entry of a removed lane, which would become the lock of a gap.
-- @required
SELECT 1 FROM outbox_parked_lane WHERE consumer = ?1 AND lane = ?2;
SELECT 1 FROM outbox_parked_lane FORCE INDEX (outbox_parked_lane_name) WHERE lane = ?2 AND consumer = ?1
    LOCK IN SHARE MODE
