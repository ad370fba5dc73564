-- Returns the group and the consumer of each partition that is read, and the first columns of `log_state.sql`.

-- on postgres, mysql
SELECT
    own.consumer_group,
    own.consumer,
    own.partition,
    own.epoch,
    own.position,
    top.id,
    top.message_id,
    own.anchor_id,
    (SELECT coalesce(message_id = own.anchor_message_id, true) FROM outbox_message WHERE id = own.anchor_id),
    0
FROM outbox_subscription AS own
LEFT JOIN LATERAL ( -- only postgres
    SELECT id, message_id FROM outbox_message WHERE id <= own.position ORDER BY id DESC LIMIT 1 -- only postgres
) AS top ON true -- only postgres
-- The last subquery can read the whole backlog. It is needed only if the position is the id of a rollback.
LEFT JOIN outbox_message AS top ON top.id = CASE WHEN own.position >= (SELECT min(id) FROM outbox_message) -- only mysql
    THEN coalesce( -- only mysql
    (SELECT id FROM outbox_message WHERE id = own.position), -- only mysql
    (SELECT id FROM outbox_message WHERE id <= own.position ORDER BY id DESC LIMIT 1) -- only mysql
) END -- only mysql
WHERE own.state = 'reading'

-- on sqlite
SELECT
    own.consumer_group,
    own.consumer,
    own.partition,
    own.epoch,
    own.position,
    top.id,
    CASE WHEN length(CAST(top.message_id AS BLOB)) = 16 THEN CAST(top.message_id AS BLOB) END,
    own.anchor_id,
    (SELECT coalesce(CAST(message_id AS BLOB) = own.anchor_message_id, true) FROM outbox_message WHERE id = own.anchor_id),
    0
FROM outbox_subscription AS own
LEFT JOIN outbox_message AS top ON top.id = (SELECT max(id) FROM outbox_message WHERE id <= own.position)
WHERE own.state = 'reading'
