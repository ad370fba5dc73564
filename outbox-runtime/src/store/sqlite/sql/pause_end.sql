-- Ends a pause: ?1 its id, ?2 its consumer, ?3 its start, ?4 the prefix of a saga's own lane. The paused time counts
-- neither for the age of failed messages, nor for the time that early messages wait for the start of their saga.
DELETE FROM inbox_consumer WHERE id = ?1;

UPDATE outbox_parked_lane AS lane
SET failing_since = failing_since + max(CAST(unixepoch('subsec') * 1000 AS INTEGER) - max(failing_since, ?3), 0),
    next_attempt_at = next_attempt_at + iif(
        attempts = 1 AND substr(lane.lane, 1, length(?4)) = ?4 AND EXISTS (
            SELECT 1 FROM inbox_saga AS own
            WHERE own.key = substr(lane.lane, length(?4) + 1) AND own.status = 'not_started'
        ),
        max(CAST(unixepoch('subsec') * 1000 AS INTEGER) - max(coalesce(failing_since, ?3), ?3), 0),
        0
    )
WHERE consumer = ?2 AND failed_id IS NOT NULL AND waits_for = 'retry' AND attempts > 0
