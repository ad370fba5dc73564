-- $1 cause id, $2 consumer, $3 `waits_for`. Returns the first and the last failure of the 100 oldest and the 100 newest
-- messages of that group.

-- on postgres, sqlite, mysql
SELECT
    min(lane.failing_since),
    max((SELECT failed_at FROM outbox_parked_attempt WHERE parked_id = lane.failed_id ORDER BY id DESC LIMIT 1))
FROM (
    SELECT * FROM (
        SELECT failed_id, failing_since FROM outbox_parked_lane
        WHERE attempts > 0 AND cause_id = $1 AND consumer = $2 AND waits_for = $3
        ORDER BY failed_id LIMIT 100
    ) AS oldest
    UNION
    SELECT * FROM (
        SELECT failed_id, failing_since FROM outbox_parked_lane
        WHERE attempts > 0 AND cause_id = $1 AND consumer = $2 AND waits_for = $3
        ORDER BY failed_id DESC LIMIT 100
    ) AS newest
) AS lane
