-- ?1 id of a parked message, ?2 its failed attempts, ?3 id of its call, ?4 milliseconds until its lane is due again.
-- Returns no row if the message was changed or is no longer due.
SELECT consumer, lane FROM outbox_parked_message WHERE id = ?1;
SELECT lane.consumer, lane.lane
FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
WHERE lane.attempts = ?2
    AND (lane.next_attempt_at <= utc_timestamp(6) OR lane.waits_for IN ('program', 'other_release'))
FOR UPDATE /*!80000 OF lane */ SKIP LOCKED;
-- @required
UPDATE outbox_parked_message SET call_id = ?3 WHERE id = ?1 AND lane = ?found.lane;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
SET lane.waits_for = 'retry', lane.next_attempt_at = utc_timestamp(6) + INTERVAL ?4 * 1000 MICROSECOND,
    lane.failed_release = NULL;
SELECT true
