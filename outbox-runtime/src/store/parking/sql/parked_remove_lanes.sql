-- on postgres
-- $1 consumers, $2 lanes, all locked by an earlier statement. Removes those without messages.
-- Without statistics, EXISTS can read the consumer's whole backlog for each lane.
DELETE FROM outbox_parked_lane AS lane
USING unnest($1::text[], $2::text[]) AS given (consumer, lane)
WHERE lane.consumer = given.consumer
    AND lane.lane = given.lane
    AND (
        SELECT parked.id FROM outbox_parked_message AS parked
        WHERE parked.consumer = given.consumer AND parked.lane = given.lane
        ORDER BY parked.id
        LIMIT 1
    ) IS NULL

-- on sqlite
-- ?1 [{"consumer", "lane"}, ...]. Removes those without messages.
DELETE FROM outbox_parked_lane
WHERE (consumer, lane) IN (SELECT given.value ->> 'consumer', given.value ->> 'lane' FROM json_each(?1) AS given)
    AND NOT EXISTS (
        SELECT 1 FROM outbox_parked_message AS parked
        WHERE parked.consumer = outbox_parked_lane.consumer AND parked.lane = outbox_parked_lane.lane
    )

-- on mysql
-- ?1 [{"consumer", "lane"}, ...]. Removes those without messages.
SELECT given.consumer, given.lane FROM rows_of(?1) AS given WHERE (
    SELECT head.id FROM outbox_parked_message AS head FORCE INDEX (outbox_parked_message_lane)
    WHERE head.consumer = given.consumer AND head.lane = given.lane ORDER BY head.id LIMIT 1
) IS NULL;
DELETE lane FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane;
-- After an update of a lane, MariaDB grants the lock of its index entry although park_hold.sql has it. The delete waits
-- for that transaction, whose message then needs the lane.
INSERT INTO outbox_parked_lane (consumer, lane, waits_for, next_attempt_at)
SELECT DISTINCT parked.consumer, parked.lane, 'retry', utc_timestamp(6)
FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_message AS parked FORCE INDEX (outbox_parked_message_lane)
    ON parked.consumer = found.consumer AND parked.lane = found.lane
