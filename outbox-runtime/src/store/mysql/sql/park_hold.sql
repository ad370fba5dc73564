-- ?1 consumer, ?2 lane. Returns a row if the lane exists, and prevents its removal. It locks only the entry of this
-- index, so it does not wait for a handler that has locked the row.
SELECT 1 FROM outbox_parked_lane FORCE INDEX (outbox_parked_lane_name) WHERE lane = ?2 AND consumer = ?1
    LOCK IN SHARE MODE
