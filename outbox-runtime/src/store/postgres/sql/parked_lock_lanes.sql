-- $1 consumers, $2 lanes. Locks and returns the lanes that are not in use.
SELECT lane.lane
FROM unnest($1::text[], $2::text[]) AS given (consumer, lane)
JOIN outbox_parked_lane AS lane ON lane.consumer = given.consumer AND lane.lane = given.lane
ORDER BY lane.consumer, lane.lane
FOR UPDATE OF lane SKIP LOCKED
