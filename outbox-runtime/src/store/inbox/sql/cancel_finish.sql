-- $1 consumer, $2 message id, $3 the same as text, $4 event type, $5 whether the job has begun, $6 the id of its parked
-- message if that must be retried now. The retry finds the key, removes the message, and continues its lane. Returns no
-- row if the job has been handled.

-- on postgres, sqlite
UPDATE outbox_parked_lane
SET waits_for = 'retry', failed_release = NULL,
    next_attempt_at = clock_timestamp() -- only postgres
    next_attempt_at = CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
WHERE (consumer, lane) = (SELECT parked.consumer, parked.lane FROM outbox_parked_message AS parked WHERE parked.id = $6);
UPDATE inbox_cancellation SET has_begun = $5 WHERE message_id = $2 AND consumer = $1;
INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type) VALUES ($1, $3, $2, $4)
ON CONFLICT (consumer, idempotency_key) DO NOTHING
RETURNING true

-- on mysql
SELECT consumer, lane FROM outbox_parked_message WHERE id = ?6 AND lane IS NOT NULL;
UPDATE outbox_parked_lane FORCE INDEX (PRIMARY)
SET waits_for = 'retry', failed_release = NULL, next_attempt_at = utc_timestamp(6)
WHERE consumer = ?found.consumer AND lane = ?found.lane;
UPDATE inbox_cancellation FORCE INDEX (PRIMARY) SET has_begun = ?5 WHERE message_id = ?2 AND consumer = ?1;
-- @required @try
INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type) VALUES (?1, ?3, ?2, ?4);
SELECT true
