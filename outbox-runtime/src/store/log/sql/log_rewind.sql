-- $1 the highest position that stays. The new epoch makes each owner start again. A parked event whose id can be given
-- to another event gets a negative one.

-- on postgres
WITH detached AS (
    UPDATE outbox_parked_message AS parked
    SET log_id = -parked.id
    WHERE parked.log_id > 0 AND NOT EXISTS (
        SELECT 1 FROM outbox_message AS event WHERE event.id = parked.log_id AND event.message_id = parked.message_id
    )
)
UPDATE outbox_shard SET position = least(position, $1), epoch = epoch + 1, anchor_position = NULL

-- on sqlite
UPDATE outbox_parked_message AS parked
SET log_id = -parked.id
WHERE parked.log_id > 0 AND NOT EXISTS (
    SELECT 1 FROM outbox_message AS event WHERE event.id = parked.log_id AND event.message_id = parked.message_id
);

UPDATE outbox_shard SET position = min(position, ?1), epoch = epoch + 1, anchor_position = NULL

-- on mysql
UPDATE outbox_parked_message AS parked
SET log_id = -parked.id
WHERE parked.log_id > 0 AND NOT EXISTS (
    SELECT 1 FROM outbox_message AS event WHERE event.id = parked.log_id AND event.message_id = parked.message_id
);
UPDATE outbox_shard SET position = least(position, ?1), epoch = epoch + 1, anchor_position = NULL
