-- $1 consumer, $2 locked lane, $3 id of the message that was taken from it. If a successful run has covered that message,
-- returns the ids of up to 1,000 further ones that it has covered, or one NULL. A cancelled job has no answer of its own,
-- and one that has failed for good is still parked.

-- on postgres, sqlite, mysql
SELECT later.id
FROM outbox_parked_lane AS lane
LEFT JOIN (
    SELECT id, call_id, idempotency_key FROM outbox_parked_message
    FORCE INDEX (outbox_parked_message_lane) -- only mysql
    WHERE consumer = $1 AND lane = $2 ORDER BY id LIMIT 1000
) AS later ON later.id <= lane.covered_id AND later.call_id IS NULL AND later.idempotency_key IS NOT NULL
WHERE lane.consumer = $1 AND lane.lane = $2 AND lane.covered_id >= $3
    AND (SELECT max(state) FROM inbox_call WHERE message_id = lane.covered_by AND consumer = $1) = 'answered'
    AND NOT EXISTS (
        SELECT 1 FROM outbox_parked_message AS run
        WHERE run.message_id = lane.covered_by AND run.consumer || '' = $1 -- only postgres, sqlite
        FORCE INDEX (outbox_parked_message_id) WHERE run.message_id = lane.covered_by AND run.consumer = ?1 -- only mysql
    )
