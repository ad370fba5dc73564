-- ?1 milliseconds that have passed.
UPDATE inbox_saga
SET started_at = started_at - INTERVAL ?1 * 1000 MICROSECOND,
    ended_at = ended_at - INTERVAL ?1 * 1000 MICROSECOND,
    due_at = due_at - INTERVAL ?1 * 1000 MICROSECOND,
    overdue_at = overdue_at - INTERVAL ?1 * 1000 MICROSECOND
