-- $1 ids of parked messages.

-- on postgres
SELECT parked_id, event_type, is_final, may_repeat FROM inbox_failure WHERE parked_id = ANY ($1::bigint[])

-- on sqlite
SELECT parked_id, event_type, is_final, may_repeat FROM inbox_failure WHERE parked_id IN (SELECT value FROM json_each(?1))

-- on mysql
SELECT parked_id, event_type, is_final, may_repeat FROM inbox_failure WHERE parked_id IN (?1)
