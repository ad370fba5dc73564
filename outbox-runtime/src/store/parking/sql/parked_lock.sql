-- $1 ids of parked messages. Locks their lanes, and returns the messages whose lanes could be locked and that have no
-- running external call. Does not wait for consumers and other operators.

-- on postgres
WITH lane AS MATERIALIZED (
    SELECT lane.consumer, lane.lane
    FROM outbox_parked_lane AS lane
    WHERE EXISTS (
        SELECT FROM outbox_parked_message AS parked
        WHERE parked.id = ANY ($1::bigint[]) AND parked.consumer = lane.consumer AND parked.lane = lane.lane
    )
    ORDER BY lane.consumer, lane.lane
    FOR NO KEY UPDATE SKIP LOCKED
)
SELECT parked.id
FROM outbox_parked_message AS parked
JOIN lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane
WHERE parked.id = ANY ($1::bigint[])
    -- A running external call holds a lease instead of a lock.
    AND NOT EXISTS (
        SELECT FROM inbox_call AS made
        WHERE made.id = parked.call_id AND made.state = 'running' AND made.lease_until > clock_timestamp()
    )

-- on sqlite
-- The transaction is the lock.
SELECT given.value
FROM json_each(?1) AS given
WHERE NOT EXISTS (
    SELECT 1
    FROM outbox_parked_message AS parked
    JOIN inbox_call AS made ON made.id = parked.call_id
    WHERE parked.id = given.value
        AND made.state = 'running'
        AND made.lease_until > CAST(unixepoch('subsec') * 1000 AS INTEGER)
)

-- on mysql
-- It first locks their shards, in the order of relays.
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
