-- $1 id of a dead message that is the first of its lane, $2 name of a new lane for it. The next message of the old lane
-- is due.

-- not on postgres

-- on sqlite
INSERT INTO outbox_parked_lane (
    consumer, lane, shard, waits_for, attempts, failing_since, event_type, schema_version, failed_release
)
SELECT
    lane.consumer, ?2, lane.shard, lane.waits_for, lane.attempts, lane.failing_since, lane.event_type,
    lane.schema_version, lane.failed_release
FROM outbox_parked_message AS parked
JOIN outbox_parked_lane AS lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane
WHERE parked.id = ?1;

UPDATE outbox_parked_lane
SET waits_for = 'retry',
    next_attempt_at = CAST(unixepoch('subsec') * 1000 AS INTEGER),
    attempts = 0,
    failing_since = NULL,
    failed_release = NULL
WHERE (consumer, lane) = (SELECT parked.consumer, parked.lane FROM outbox_parked_message AS parked WHERE parked.id = ?1);

UPDATE outbox_parked_message SET lane = ?2 WHERE id = ?1

-- on mysql
INSERT INTO outbox_parked_lane (
    consumer, lane, shard, waits_for, attempts, failing_since, event_type, schema_version, failed_release, failed_id,
    cause_id
)
SELECT
    lane.consumer, ?2, lane.shard, lane.waits_for, lane.attempts, lane.failing_since, lane.event_type,
    lane.schema_version, lane.failed_release, lane.failed_id, lane.cause_id
FROM outbox_parked_message AS parked
JOIN outbox_parked_lane AS lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane
WHERE parked.id = ?1;
SELECT consumer, lane FROM outbox_parked_message WHERE id = ?1;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
SET lane.waits_for = 'retry', lane.next_attempt_at = utc_timestamp(6), lane.attempts = 0, lane.failing_since = NULL,
    lane.failed_release = NULL;
UPDATE outbox_parked_message SET lane = ?2 WHERE id = ?1
