-- Returns the highest id of the outbox, or 0.

-- on postgres, sqlite, mysql
SELECT coalesce(max(id), 0) FROM outbox_message
