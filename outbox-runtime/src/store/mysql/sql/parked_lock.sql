-- ?1 ids of parked messages. Locks their shards, in the order of relays, and their lanes. Returns the messages whose
-- lanes could be locked. Does not wait for consumers and other operators.
SELECT DISTINCT lane.shard
FROM outbox_parked_message AS parked
JOIN outbox_parked_lane AS lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane
WHERE parked.id IN (?1) AND lane.shard IS NOT NULL
ORDER BY 1;
SELECT own.shard FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_shard AS own FORCE INDEX (PRIMARY) ON own.shard = found.shard
FOR UPDATE /*!80000 OF own */;
SELECT id, consumer, lane FROM outbox_parked_message WHERE id IN (?1);
SELECT found.id, lane.lane FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
FOR UPDATE /*!80000 OF lane */ SKIP LOCKED;
SELECT parked.id FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_message AS parked FORCE INDEX (PRIMARY) ON parked.id = found.id
-- A running external call holds a lease instead of a lock.
WHERE parked.lane = found.lane AND NOT EXISTS (
    SELECT 1 FROM inbox_call AS made WHERE made.id = parked.call_id AND made.state = 'running'
        AND made.lease_until > utc_timestamp(6)
)
