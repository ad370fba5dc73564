-- $1 consumers, $2 lanes. Locks and returns the lanes that are not in use.
SELECT lane.lane
FROM unnest($1::text[], $2::text[]) AS given (consumer, lane)
CROSS JOIN LATERAL (
    SELECT consumer, lane FROM outbox_parked_lane
    WHERE consumer = given.consumer AND lane = given.lane
    FOR UPDATE SKIP LOCKED
) AS lane
ORDER BY lane.consumer, lane.lane
