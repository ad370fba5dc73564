-- Returns the group and the consumer of each partition that is read, and the first columns of `log_state.sql`.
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
LEFT JOIN LATERAL (
    SELECT id, message_id FROM outbox_message WHERE id <= own.position ORDER BY id DESC LIMIT 1
) AS top ON true
WHERE own.state = 'reading'
