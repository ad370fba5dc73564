-- on postgres
-- $1 consumer, $2 lane, locked by an earlier statement. If the lane is due, it waits for a program that can read its
-- first message.
UPDATE outbox_parked_lane AS lane
SET waits_for = 'program',
    next_attempt_at = NULL,
    event_type = first.event_type,
    schema_version = first.schema_version,
    failed_release = ''
FROM (
    SELECT parked.event_type, parked.schema_version
    FROM outbox_parked_message AS parked
    WHERE parked.consumer = $1 AND parked.lane = $2
    ORDER BY parked.id
    LIMIT 1
) AS first
WHERE lane.consumer = $1
    AND lane.lane = $2
    AND lane.waits_for = 'retry'
    AND lane.next_attempt_at <= clock_timestamp()

-- on sqlite
-- ?1 consumer, ?2 lane. If the lane is due, it waits for a program that can read its first message.
UPDATE outbox_parked_lane
SET waits_for = 'program',
    next_attempt_at = NULL,
    event_type = first.event_type,
    schema_version = first.schema_version,
    failed_release = ''
FROM (
    SELECT parked.event_type, parked.schema_version
    FROM outbox_parked_message AS parked
    WHERE parked.consumer = ?1 AND parked.lane = ?2
    ORDER BY parked.id
    LIMIT 1
) AS first
WHERE consumer = ?1
    AND lane = ?2
    AND waits_for = 'retry'
    AND next_attempt_at <= CAST(unixepoch('subsec') * 1000 AS INTEGER)

-- on mysql
-- ?1 consumer, ?2 lane. If the lane is due, it waits for a program that can read its first message.
SELECT consumer, lane, event_type, schema_version FROM outbox_parked_message FORCE INDEX (outbox_parked_message_lane)
WHERE consumer = ?1 AND lane = ?2 ORDER BY id LIMIT 1;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
SET lane.waits_for = 'program', lane.next_attempt_at = NULL, lane.event_type = found.event_type,
    lane.schema_version = found.schema_version, lane.failed_release = ''
WHERE lane.waits_for = 'retry' AND lane.next_attempt_at <= utc_timestamp(6)
