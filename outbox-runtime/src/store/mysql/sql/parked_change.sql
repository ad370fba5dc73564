-- ?1 ids of locked messages, ?2 run, ?3 action, ?4 operator, ?5 reason. If a message is the first of its lane, the lane
-- is due, but not before the claim of a running call has ended.
-- @result
INSERT INTO outbox_operator_note (
    run, action, parked_id, consumer, message_id, event_type, operator, reason, aggregate_type, aggregate_id
)
SELECT ?2, ?3, parked.id, parked.consumer, parked.message_id, parked.event_type, ?4, ?5,
    parked.aggregate_type, parked.aggregate_id
FROM outbox_parked_message AS parked
WHERE parked.id IN (?1) AND parked.lane IS NOT NULL
ORDER BY parked.id;
SELECT consumer, lane, coalesce((
    SELECT ceil(timestampdiff(MICROSECOND, utc_timestamp(6), made.lease_until) / 1000) FROM inbox_call AS made
    WHERE made.id = parked.call_id AND made.state = 'running' AND made.lease_until > utc_timestamp(6)
), 0) DIV 1 AS claimed_for
FROM outbox_parked_message AS parked WHERE id IN (?1) AND parked.id = (
    SELECT head.id FROM outbox_parked_message AS head FORCE INDEX (outbox_parked_message_lane)
    WHERE head.consumer = parked.consumer AND head.lane = parked.lane ORDER BY head.id LIMIT 1
);
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
SET lane.waits_for = 'retry', lane.next_attempt_at = utc_timestamp(6) + INTERVAL found.claimed_for * 1000 MICROSECOND,
    lane.attempts = 0, lane.failing_since = NULL, lane.failed_release = NULL;
SELECT id FROM outbox_parked_message WHERE id IN (?1) AND lane IS NOT NULL AND ?3 = 'discard';
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_message AS parked FORCE INDEX (PRIMARY) ON parked.id = found.id
SET parked.lane = NULL, parked.discarded_at = utc_timestamp(6)
