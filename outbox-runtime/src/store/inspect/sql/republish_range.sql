-- Returns the ids of the oldest and the newest event, or 0.

-- on postgres, sqlite, mysql
SELECT
    coalesce((SELECT min(event.id) FROM outbox_message AS event), 0),
    coalesce((SELECT max(event.id) FROM outbox_message AS event), 0)
