-- Makes lanes of early messages due, even if they are dead. $1 consumer, $2 first lane, $3 last lane.
UPDATE outbox_parked_lane
SET waits_for = 'retry',
    next_attempt_at = clock_timestamp(),
    attempts = 0,
    failing_since = NULL,
    failed_release = NULL
WHERE consumer = $1 AND lane BETWEEN $2 AND $3
    -- A retry locks a lane that is due before its stream. Waiting for it would be a deadlock.
    AND (waits_for = 'operator' OR next_attempt_at > clock_timestamp())
