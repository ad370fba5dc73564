-- $1 id of a call, $2 its number of claims, $3 its key for the provider, $4 milliseconds until the claim ends and its
-- messages are due, $5 its progress. Returns no row if the request must stop: the claim is not the last one, the call has a
-- result or was cancelled, or all of its messages were discarded. Otherwise, returns whether the claim was renewed. A user's
-- transaction that cancels the job can lock the call for long, and must not delay the other claims.

-- on postgres
WITH own AS MATERIALIZED (
    SELECT id FROM inbox_call
    WHERE id = $1 AND attempts = $2 AND call_key = $3 AND state = 'running'
        AND (SELECT bool_or(lane IS NOT NULL) FROM outbox_parked_message WHERE call_id = $1) IS NOT FALSE
),
renewed AS (
    UPDATE inbox_call SET lease_until = clock_timestamp() + $4::bigint * interval '1 millisecond', progress = $5
    WHERE id = (
        SELECT id FROM inbox_call WHERE id = (SELECT id FROM own) AND attempts = $2 AND state = 'running'
        FOR NO KEY UPDATE SKIP LOCKED
    )
    RETURNING lease_until
),
delayed AS (
    UPDATE outbox_parked_lane AS lane SET next_attempt_at = renewed.lease_until
    FROM renewed, outbox_parked_message AS parked
    WHERE parked.call_id = $1 AND lane.consumer = parked.consumer AND lane.lane = parked.lane AND lane.waits_for = 'retry'
)
SELECT EXISTS (SELECT FROM renewed) FROM own

-- on sqlite
UPDATE outbox_parked_lane SET next_attempt_at = CAST(unixepoch('subsec') * 1000 AS INTEGER) + ?4
WHERE waits_for = 'retry' AND (consumer, lane) IN (
    SELECT parked.consumer, parked.lane
    FROM inbox_call AS made JOIN outbox_parked_message AS parked ON parked.call_id = made.id
    WHERE made.id = ?1 AND made.attempts = ?2 AND made.call_key = ?3 AND made.state = 'running'
);

UPDATE inbox_call SET lease_until = CAST(unixepoch('subsec') * 1000 AS INTEGER) + ?4, progress = ?5
WHERE id = ?1 AND attempts = ?2 AND call_key = ?3 AND state = 'running'
    AND (SELECT max(lane IS NOT NULL) FROM outbox_parked_message WHERE call_id = ?1) IS NOT FALSE
RETURNING true

-- on mysql
SELECT id FROM inbox_call FORCE INDEX (PRIMARY)
WHERE id = ?1 AND attempts = ?2 AND call_key = ?3 AND state = 'running'
    AND (SELECT max(lane IS NOT NULL) FROM outbox_parked_message WHERE call_id = ?1) IS NOT FALSE
FOR UPDATE SKIP LOCKED;
UPDATE inbox_call FORCE INDEX (PRIMARY) SET lease_until = utc_timestamp(6) + INTERVAL ?4 * 1000 MICROSECOND, progress = ?5
WHERE id = ?found.id;
-- It has a row if the claim was renewed.
SELECT DISTINCT parked.consumer, parked.lane
FROM rows_of(?found) AS found LEFT JOIN outbox_parked_message AS parked ON parked.call_id = found.id
ORDER BY 1, 2;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
SET lane.next_attempt_at = utc_timestamp(6) + INTERVAL ?4 * 1000 MICROSECOND
WHERE lane.waits_for = 'retry';
SELECT ?count > 0 FROM inbox_call
WHERE id = ?1 AND attempts = ?2 AND call_key = ?3 AND state = 'running'
    AND (SELECT max(lane IS NOT NULL) FROM outbox_parked_message WHERE call_id = ?1) IS NOT FALSE
