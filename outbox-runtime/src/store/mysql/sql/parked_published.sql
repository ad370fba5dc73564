-- ?1 ids in outbox_message of parked events that were published. The events behind them are due.
SELECT id, consumer, lane FROM outbox_parked_message WHERE log_id IN (?1) AND lane IS NOT NULL;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
SET lane.waits_for = 'retry', lane.next_attempt_at = utc_timestamp(6), lane.attempts = 0, lane.failing_since = NULL,
    lane.failed_release = NULL;
DELETE failed FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_attempt AS failed FORCE INDEX (outbox_parked_attempt_of) ON failed.parked_id = found.id;
DELETE parked FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_message AS parked FORCE INDEX (PRIMARY) ON parked.id = found.id
