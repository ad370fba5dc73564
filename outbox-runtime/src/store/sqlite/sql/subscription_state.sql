-- Returns the group and the consumer of each partition that is read, and the first columns of `log_state.sql`.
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
