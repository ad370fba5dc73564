-- ?1 milliseconds that have passed.
UPDATE inbox_call
SET first_sent_at = first_sent_at - INTERVAL ?1 * 1000 MICROSECOND,
    lease_until = lease_until - INTERVAL ?1 * 1000 MICROSECOND
WHERE state IN ('running', 'unknown')
