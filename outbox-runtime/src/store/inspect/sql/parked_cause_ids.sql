-- $1 cause id, $2 consumer, $3 `waits_for`. Returns the 100 oldest and the 100 newest messages of that group.

-- on postgres, sqlite, mysql
SELECT failed_id FROM (
    SELECT failed_id FROM outbox_parked_lane
    WHERE attempts > 0 AND cause_id = $1 AND consumer = $2 AND waits_for = $3
    ORDER BY failed_id LIMIT 100
) AS oldest
UNION
SELECT failed_id FROM (
    SELECT failed_id FROM outbox_parked_lane
    WHERE attempts > 0 AND cause_id = $1 AND consumer = $2 AND waits_for = $3
    ORDER BY failed_id DESC LIMIT 100
) AS newest
