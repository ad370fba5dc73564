-- $1 consumer, $2 message id. If the message is the first of a lane that waits for a retry, makes that due, and the first of
-- its queue key. If its call runs, the next claim delays the lane again.

-- on postgres, sqlite
UPDATE outbox_parked_lane
SET queue_rank = -256,
    next_attempt_at = least(next_attempt_at, clock_timestamp()) -- only postgres
    next_attempt_at = min(next_attempt_at, CAST(unixepoch('subsec') * 1000 AS INTEGER)) -- only sqlite
WHERE consumer = $1 AND waits_for || '' = 'retry' AND lane IN (
    SELECT parked.lane FROM outbox_parked_message AS parked
    WHERE parked.message_id = $2 AND parked.consumer || '' = $1 AND NOT EXISTS (
        SELECT 1 FROM outbox_parked_message AS ahead
        WHERE ahead.consumer = parked.consumer AND ahead.lane = parked.lane AND ahead.id < parked.id
    )
)

-- on mysql
SELECT lane FROM outbox_parked_message AS parked FORCE INDEX (outbox_parked_message_id)
WHERE message_id = ?2 AND consumer = ?1 AND parked.id = (
    SELECT head.id FROM outbox_parked_message AS head FORCE INDEX (outbox_parked_message_lane)
    WHERE head.consumer = parked.consumer AND head.lane = parked.lane ORDER BY head.id LIMIT 1
);
UPDATE outbox_parked_lane FORCE INDEX (PRIMARY)
SET queue_rank = -256, next_attempt_at = least(next_attempt_at, utc_timestamp(6))
WHERE consumer = ?1 AND lane = ?found.lane AND waits_for = 'retry'
