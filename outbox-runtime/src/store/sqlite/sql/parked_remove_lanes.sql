-- ?1 [{"consumer", "lane"}, ...]. Removes those without messages.
DELETE FROM outbox_parked_lane
WHERE (consumer, lane) IN (SELECT given.value ->> 'consumer', given.value ->> 'lane' FROM json_each(?1) AS given)
    AND NOT EXISTS (
        SELECT 1 FROM outbox_parked_message AS parked
        WHERE parked.consumer = outbox_parked_lane.consumer AND parked.lane = outbox_parked_lane.lane
    )
