-- Returns the lanes that don't exist.

-- on postgres
-- $1 consumer, $2 lanes. Unlike EXISTS, this subquery can't become a scan of all lanes.
SELECT given.lane
FROM unnest($2::text[]) AS given (lane)
WHERE (SELECT true FROM outbox_parked_lane AS lane WHERE lane.consumer = $1 AND lane.lane = given.lane) IS NULL

-- on sqlite, mysql
-- ?1 consumer, ?2 [lane, ...].
SELECT given.value
FROM json_each(?2) AS given -- only sqlite
FROM rows_of(?2) AS given -- only mysql
WHERE NOT EXISTS (
    SELECT 1 FROM outbox_parked_lane AS lane WHERE lane.consumer = ?1 AND lane.lane = given.value
)
