-- ?1 consumer, ?2 [lane, ...]. Returns the lanes that don't exist.
SELECT given.value
FROM rows_of(?2) AS given
WHERE NOT EXISTS (
    SELECT 1 FROM outbox_parked_lane AS lane WHERE lane.consumer = ?1 AND lane.lane = given.value
)
