-- $1 ids of failed messages, $2 their cause ids.
UPDATE outbox_parked_lane AS lane
SET cause_id = given.cause_id
FROM unnest($1::bigint[], $2::bigint[]) AS given (id, cause_id)
WHERE lane.cause_id = 0 AND lane.attempts > 0 AND lane.failed_id > 0 AND lane.failed_id = given.id
