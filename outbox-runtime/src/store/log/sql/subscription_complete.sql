-- Returns whether the outbox still has its first event. Retention removes only events below the positions.

-- on postgres
SELECT (SELECT min(position) FROM outbox_shard) = 0
    OR EXISTS (SELECT FROM outbox_message WHERE id <= coalesce((SELECT first_id FROM outbox_start), 1))

-- on sqlite, mysql
SELECT (SELECT min(position) FROM outbox_shard) = 0
    OR EXISTS (SELECT 1 FROM outbox_message WHERE id <= coalesce((SELECT first_id FROM outbox_start), 1))
