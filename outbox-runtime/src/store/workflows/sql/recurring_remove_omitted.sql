-- $1 name, $2 the time before which its next tick must be.

-- on postgres, sqlite, mysql
DELETE FROM outbox_recurring WHERE name = $1 AND omitted_at IS NOT NULL AND next_at < $2
