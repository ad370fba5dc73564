-- Returns the milliseconds until the next event is due, or a negative number if it is overdue.
SELECT ceil(timestampdiff(MICROSECOND, utc_timestamp(6), min(due_at)) / 1000) FROM outbox_scheduled
