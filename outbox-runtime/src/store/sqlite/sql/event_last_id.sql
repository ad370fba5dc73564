-- Returns the highest id of the outbox, or 0.
SELECT coalesce(max(id), 0) FROM outbox_message
