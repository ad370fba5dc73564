-- ?1 milliseconds that have passed.
UPDATE outbox_parked_lane SET next_attempt_at = next_attempt_at - INTERVAL ?1 * 1000 MICROSECOND,
    failing_since = failing_since - INTERVAL ?1 * 1000 MICROSECOND
