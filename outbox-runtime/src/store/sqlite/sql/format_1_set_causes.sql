-- ?1 failed messages as [{"id", "cause_id"}, ...].
WITH given AS MATERIALIZED (
    SELECT CAST(value ->> 'id' AS INTEGER) AS id, value ->> 'cause_id' AS cause_id FROM json_each(?1)
)
UPDATE outbox_parked_lane AS lane
SET cause_id = given.cause_id
FROM given
JOIN outbox_parked_message AS parked ON parked.id = given.id
WHERE lane.consumer = parked.consumer AND lane.lane = parked.lane AND lane.cause_id = 0 AND lane.failed_id = given.id
