-- on postgres
-- $1 seconds that have passed.
UPDATE inbox_call
SET first_sent_at = first_sent_at - $1 * interval '1 second', lease_until = lease_until - $1 * interval '1 second'
WHERE state IN ('running', 'unknown')

-- on sqlite
-- ?1 milliseconds that have passed.
UPDATE inbox_call
SET first_sent_at = first_sent_at - ?1, lease_until = lease_until - ?1
WHERE state IN ('running', 'unknown')

-- on mysql
-- ?1 milliseconds that have passed.
UPDATE inbox_call
SET first_sent_at = first_sent_at - INTERVAL ?1 * 1000 MICROSECOND,
    lease_until = lease_until - INTERVAL ?1 * 1000 MICROSECOND
WHERE state IN ('running', 'unknown')
