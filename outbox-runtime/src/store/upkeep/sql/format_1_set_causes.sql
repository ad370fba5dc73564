-- on postgres
-- $1 ids of failed messages, $2 their cause ids.
UPDATE outbox_parked_lane AS lane
SET cause_id = given.cause_id
FROM unnest($1::bigint[], $2::bigint[]) AS given (id, cause_id)
WHERE lane.cause_id = 0 AND lane.attempts > 0 AND lane.failed_id > 0 AND lane.failed_id = given.id

-- on sqlite
-- ?1 failed messages as [{"id", "cause_id"}, ...].
WITH given AS MATERIALIZED (
    SELECT CAST(value ->> 'id' AS INTEGER) AS id, value ->> 'cause_id' AS cause_id FROM json_each(?1)
)
UPDATE outbox_parked_lane AS lane
SET cause_id = given.cause_id
FROM given
JOIN outbox_parked_message AS parked ON parked.id = given.id
WHERE lane.consumer = parked.consumer AND lane.lane = parked.lane AND lane.cause_id = 0 AND lane.failed_id = given.id

-- on mysql
-- Tables of format 1 never existed on MySQL.
DO 0
