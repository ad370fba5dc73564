-- $1 ids of calls. Returns for each that has a parked or discarded message whether one is retried, the id of its
-- aggregate, and whether one is parked.

-- on postgres, sqlite
SELECT parked.call_id, count(*) FILTER (WHERE lane.waits_for = 'retry') > 0, min(parked.aggregate_id),
    count(parked.lane) > 0
FROM outbox_parked_message AS parked
LEFT JOIN outbox_parked_lane AS lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane
WHERE parked.call_id IS NOT NULL AND parked.call_id = ANY ($1::bigint[]) -- only postgres
WHERE parked.call_id IS NOT NULL AND parked.call_id IN (SELECT value FROM json_each(?1)) -- only sqlite
GROUP BY parked.call_id

-- on mysql
SELECT parked.call_id, count(CASE WHEN lane.waits_for = 'retry' THEN 1 END) > 0, min(parked.aggregate_id),
    count(parked.lane) > 0
FROM outbox_parked_message AS parked
LEFT JOIN outbox_parked_lane AS lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane
WHERE parked.call_id IS NOT NULL AND parked.call_id IN (?1)
GROUP BY parked.call_id
