-- on postgres, sqlite
-- Returns the id and the last error of up to 1,000 failed messages whose lanes have no `cause_id` after an upgrade.
SELECT lane.failed_id, (
    SELECT failed.cause FROM outbox_parked_attempt AS failed WHERE failed.parked_id = lane.failed_id
    ORDER BY failed.id DESC LIMIT 1
)
FROM outbox_parked_lane AS lane
WHERE lane.cause_id = 0 AND lane.attempts > 0 AND lane.failed_id > 0
LIMIT 1000

-- on mysql
-- Tables of format 1 never existed on MySQL.
SELECT 0, NULL LIMIT 0
