-- on postgres
-- $1 seconds that have passed.
UPDATE inbox_saga
SET started_at = started_at - $1 * interval '1 second',
    ended_at = ended_at - $1 * interval '1 second',
    due_at = due_at - $1 * interval '1 second',
    overdue_at = overdue_at - $1 * interval '1 second'

-- on sqlite
-- ?1 milliseconds that have passed.
UPDATE inbox_saga
SET started_at = started_at - ?1,
    ended_at = ended_at - ?1,
    due_at = due_at - ?1,
    overdue_at = overdue_at - ?1

-- on mysql
-- ?1 milliseconds that have passed.
UPDATE inbox_saga
SET started_at = started_at - INTERVAL ?1 * 1000 MICROSECOND,
    ended_at = ended_at - INTERVAL ?1 * 1000 MICROSECOND,
    due_at = due_at - INTERVAL ?1 * 1000 MICROSECOND,
    overdue_at = overdue_at - INTERVAL ?1 * 1000 MICROSECOND
