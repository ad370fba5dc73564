-- Records a failed retry: ?1 id, ?2 number of earlier failed attempts, ?3 milliseconds until the next retry, or NULL
-- for a dead message, ?4 the release that could not decode it, or NULL, ?5 cause, ?6 code, ?7 replay, ?8 cause id, ?9 number
-- of attempts to keep, ?10 number of this attempt. Returns no row if the message is no longer the first of its lane, or was
-- requeued.
SELECT consumer, lane FROM outbox_parked_message WHERE id = ?1;
SELECT lane.lane FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
WHERE lane.attempts = ?2 FOR UPDATE /*!80000 OF lane */;
-- @required @result
SELECT consumer, lane, event_type, schema_version FROM outbox_parked_message AS parked
WHERE id = ?1 AND lane = ?found.lane AND parked.id = (
    SELECT head.id FROM outbox_parked_message AS head FORCE INDEX (outbox_parked_message_lane)
    WHERE head.consumer = parked.consumer AND head.lane = parked.lane ORDER BY head.id LIMIT 1
);
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
SET lane.waits_for = CASE WHEN ?3 IS NOT NULL THEN 'retry' WHEN ?4 IS NULL THEN 'operator' ELSE 'other_release' END,
    lane.next_attempt_at = utc_timestamp(6) + INTERVAL ?3 * 1000 MICROSECOND, lane.attempts = ?10,
    lane.failing_since = coalesce(lane.failing_since, utc_timestamp(6)), lane.failed_id = ?1, lane.cause_id = ?8,
    lane.event_type = found.event_type, lane.schema_version = found.schema_version, lane.failed_release = ?4;
INSERT INTO outbox_parked_attempt (parked_id, attempt, cause, code, replay_id) VALUES (?1, ?10, ?5, ?6, ?7);
SELECT id FROM outbox_parked_attempt WHERE parked_id = ?1 ORDER BY id DESC LIMIT 1000 OFFSET ?9;
DELETE own FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_attempt AS own FORCE INDEX (PRIMARY) ON own.id = found.id
