-- on postgres
-- $1 seconds that have passed. Waits for lanes in use, because time also passes for them.
UPDATE outbox_parked_lane
SET next_attempt_at = next_attempt_at - $1 * interval '1 second',
    failing_since = failing_since - $1 * interval '1 second'

-- on sqlite
-- ?1 milliseconds that have passed.
UPDATE outbox_parked_lane SET next_attempt_at = next_attempt_at - ?1, failing_since = failing_since - ?1

-- on mysql
-- ?1 milliseconds that have passed.
UPDATE outbox_parked_lane SET next_attempt_at = next_attempt_at - INTERVAL ?1 * 1000 MICROSECOND,
    failing_since = failing_since - INTERVAL ?1 * 1000 MICROSECOND
