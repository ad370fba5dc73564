-- $1 consumer, $2 message id, $3 the same as text, $4 event type, $5 whether the job has begun, $6 whether to retry its
-- parked message now, if that is the first of its lane. The retry finds the key, removes the message, and continues the
-- lane. Returns no row if the job has been handled.

-- on postgres, sqlite
UPDATE outbox_parked_lane
SET waits_for = 'retry', failed_release = NULL,
    next_attempt_at = clock_timestamp() -- only postgres
    next_attempt_at = CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
WHERE $6 AND consumer = $1 AND lane IN (
    SELECT parked.lane FROM outbox_parked_message AS parked
    WHERE parked.message_id = $2 AND parked.consumer || '' = $1 AND NOT EXISTS (
        SELECT 1 FROM outbox_parked_message AS ahead
        WHERE ahead.consumer = parked.consumer AND ahead.lane = parked.lane AND ahead.id < parked.id
    )
);
UPDATE inbox_cancellation SET has_begun = $5 WHERE message_id = $2 AND consumer = $1;
INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type) VALUES ($1, $3, $2, $4)
ON CONFLICT (consumer, idempotency_key) DO NOTHING
RETURNING true

-- on mysql
SELECT consumer, lane FROM outbox_parked_message AS parked FORCE INDEX (outbox_parked_message_id)
WHERE ?6 AND message_id = ?2 AND consumer = ?1 AND parked.id = (
    SELECT head.id FROM outbox_parked_message AS head FORCE INDEX (outbox_parked_message_lane)
    WHERE head.consumer = parked.consumer AND head.lane = parked.lane ORDER BY head.id LIMIT 1
);
UPDATE outbox_parked_lane FORCE INDEX (PRIMARY)
SET waits_for = 'retry', failed_release = NULL, next_attempt_at = utc_timestamp(6)
WHERE consumer = ?found.consumer AND lane = ?found.lane;
UPDATE inbox_cancellation FORCE INDEX (PRIMARY) SET has_begun = ?5 WHERE message_id = ?2 AND consumer = ?1;
-- @required @try
INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type) VALUES (?1, ?3, ?2, ?4);
SELECT true
