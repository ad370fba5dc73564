-- $1 id of a parked message, $2 its failed attempts, $3 id of its call, $4 milliseconds until its lane is due again.
-- Returns no row if the message was changed or is no longer due.

-- on postgres
WITH due AS MATERIALIZED (
    SELECT lane.consumer, lane.lane
    FROM outbox_parked_message AS parked
    JOIN outbox_parked_lane AS lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane
    WHERE parked.id = $1
        AND lane.attempts = $2::bigint
        AND (lane.next_attempt_at <= clock_timestamp() OR lane.waits_for IN ('program', 'other_release'))
    FOR NO KEY UPDATE OF lane SKIP LOCKED
),
linked AS (
    UPDATE outbox_parked_message AS parked
    SET call_id = $3
    FROM due
    WHERE parked.id = $1 AND parked.lane = due.lane
    RETURNING parked.consumer, parked.lane
)
UPDATE outbox_parked_lane AS lane
SET waits_for = 'retry', next_attempt_at = clock_timestamp() + $4::bigint * interval '1 millisecond', failed_release = NULL
FROM linked
WHERE lane.consumer = linked.consumer AND lane.lane = linked.lane
RETURNING true

-- on sqlite
UPDATE outbox_parked_message SET call_id = ?3 WHERE id = ?1;

UPDATE outbox_parked_lane
SET waits_for = 'retry', next_attempt_at = CAST(unixepoch('subsec') * 1000 AS INTEGER) + ?4, failed_release = NULL
WHERE (consumer, lane) = (SELECT parked.consumer, parked.lane FROM outbox_parked_message AS parked WHERE parked.id = ?1)
    AND attempts = ?2
    AND (next_attempt_at <= CAST(unixepoch('subsec') * 1000 AS INTEGER) OR waits_for IN ('program', 'other_release'))
RETURNING true

-- on mysql
SELECT consumer, lane FROM outbox_parked_message WHERE id = ?1;
SELECT lane.consumer, lane.lane
FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
WHERE lane.attempts = ?2
    AND (lane.next_attempt_at <= utc_timestamp(6) OR lane.waits_for IN ('program', 'other_release'))
FOR UPDATE /*!80000 OF lane */ SKIP LOCKED;
-- @required
UPDATE outbox_parked_message SET call_id = ?3 WHERE id = ?1 AND lane = ?found.lane;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
SET lane.waits_for = 'retry', lane.next_attempt_at = utc_timestamp(6) + INTERVAL ?4 * 1000 MICROSECOND,
    lane.failed_release = NULL;
SELECT true
