-- $1 id of a call, $2 its number of claims, $3 its key for the provider, $4 milliseconds until the claim ends and its
-- messages are due. Returns no row unless that claim is still the last one, and has no result.

-- on postgres
WITH renewed AS (
    UPDATE inbox_call SET lease_until = clock_timestamp() + $4::bigint * interval '1 millisecond'
    WHERE id = $1 AND attempts = $2 AND call_key = $3 AND state = 'running'
    RETURNING lease_until
),
delayed AS (
    UPDATE outbox_parked_lane AS lane SET next_attempt_at = renewed.lease_until
    FROM renewed, outbox_parked_message AS parked
    WHERE parked.call_id = $1 AND lane.consumer = parked.consumer AND lane.lane = parked.lane AND lane.waits_for = 'retry'
)
SELECT true FROM renewed

-- on sqlite
UPDATE outbox_parked_lane SET next_attempt_at = CAST(unixepoch('subsec') * 1000 AS INTEGER) + ?4
WHERE waits_for = 'retry' AND (consumer, lane) IN (
    SELECT parked.consumer, parked.lane
    FROM inbox_call AS made JOIN outbox_parked_message AS parked ON parked.call_id = made.id
    WHERE made.id = ?1 AND made.attempts = ?2 AND made.call_key = ?3 AND made.state = 'running'
);

UPDATE inbox_call SET lease_until = CAST(unixepoch('subsec') * 1000 AS INTEGER) + ?4
WHERE id = ?1 AND attempts = ?2 AND call_key = ?3 AND state = 'running'
RETURNING true

-- on mysql
-- @required
UPDATE inbox_call FORCE INDEX (PRIMARY) SET lease_until = utc_timestamp(6) + INTERVAL ?4 * 1000 MICROSECOND
WHERE id = ?1 AND attempts = ?2 AND call_key = ?3 AND state = 'running';
SELECT DISTINCT consumer, lane FROM outbox_parked_message WHERE call_id = ?1 AND lane IS NOT NULL ORDER BY 1, 2;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
SET lane.next_attempt_at = utc_timestamp(6) + INTERVAL ?4 * 1000 MICROSECOND
WHERE lane.waits_for = 'retry';
SELECT true
