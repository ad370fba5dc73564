-- $1 how long a declaration that no instance has is kept. With a listed handler it stays, for recurring_overdue.sql.
DELETE FROM outbox_recurring WHERE declared_until < clock_timestamp() - $1 * interval '1 second'
    AND event_type NOT IN (SELECT event_type FROM inbox_consumer WHERE ended_at IS NULL OR consumer LIKE '@group:%')
