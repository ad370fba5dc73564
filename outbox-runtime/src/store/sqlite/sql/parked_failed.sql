-- Records a failed retry: ?1 id, ?2 number of earlier failed attempts, ?3 milliseconds until the next retry, or NULL
-- for a dead message, ?4 the release that could not decode it, or NULL, ?5 number of this attempt. Has no effect if the
-- message is no longer the first of its lane, or was requeued.
UPDATE outbox_parked_lane
SET waits_for = CASE
        WHEN ?3 IS NOT NULL THEN 'retry'
        WHEN ?4 IS NULL THEN 'operator'
        ELSE 'other_release'
    END,
    next_attempt_at = CAST(unixepoch('subsec') * 1000 AS INTEGER) + ?3,
    attempts = ?5,
    failing_since = coalesce(failing_since, CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    event_type = (SELECT failed.event_type FROM outbox_parked_message AS failed WHERE failed.id = ?1),
    schema_version = (SELECT failed.schema_version FROM outbox_parked_message AS failed WHERE failed.id = ?1),
    failed_release = ?4
WHERE attempts = ?2
    AND (consumer, lane) = (
        SELECT parked.consumer, parked.lane
        FROM outbox_parked_message AS parked
        WHERE parked.id = ?1
            AND NOT EXISTS (
                SELECT 1 FROM outbox_parked_message AS ahead
                WHERE ahead.consumer = parked.consumer AND ahead.lane = parked.lane AND ahead.id < parked.id
            )
    )
