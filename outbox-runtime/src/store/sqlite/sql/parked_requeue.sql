-- ?1 ids as JSON. If a message is the first of its lane, the lane is due, but not before the claim of a running
-- call has ended.
UPDATE outbox_parked_lane
SET waits_for = 'retry',
    next_attempt_at = max(CAST(unixepoch('subsec') * 1000 AS INTEGER), coalesce((
        SELECT made.lease_until FROM inbox_call AS made
        WHERE made.state = 'running' AND made.id = (
            SELECT head.call_id FROM outbox_parked_message AS head
            WHERE head.consumer = outbox_parked_lane.consumer AND head.lane = outbox_parked_lane.lane
            ORDER BY head.id LIMIT 1
        )
    ), 0)),
    attempts = 0,
    failing_since = NULL,
    failed_release = NULL
WHERE (consumer, lane) IN (
    SELECT parked.consumer, parked.lane
    FROM outbox_parked_message AS parked
    WHERE parked.id IN (SELECT value FROM json_each(?1))
        AND NOT EXISTS (
            SELECT 1 FROM outbox_parked_message AS ahead
            WHERE ahead.consumer = parked.consumer AND ahead.lane = parked.lane AND ahead.id < parked.id
        )
)
