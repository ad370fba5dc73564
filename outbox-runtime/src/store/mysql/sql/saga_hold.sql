-- ?1 consumer, ?2 lane, ?3 milliseconds until it is due. Leaves out a lane whose first message has failed.
-- A retry locks a due lane before its saga, so such a lane is not made due again.
SELECT lane.consumer, lane.lane FROM outbox_parked_lane AS lane
WHERE lane.consumer = ?1 AND lane.lane = ?2
    AND lane.waits_for = 'retry' AND lane.attempts = 0 AND (?3 > 0 OR lane.next_attempt_at > utc_timestamp(6))
ORDER BY 1, 2;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
SET lane.next_attempt_at = utc_timestamp(6) + INTERVAL ?3 * 1000 MICROSECOND
WHERE lane.waits_for = 'retry' AND lane.attempts = 0 AND (?3 > 0 OR lane.next_attempt_at > utc_timestamp(6))
