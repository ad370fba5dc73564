-- ?1 consumer, ?2 lane. If the lane is due, it waits for a program that can read its first message.
SELECT consumer, lane, event_type, schema_version FROM outbox_parked_message FORCE INDEX (outbox_parked_message_lane)
WHERE consumer = ?1 AND lane = ?2 ORDER BY id LIMIT 1;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
SET lane.waits_for = 'program', lane.next_attempt_at = NULL, lane.event_type = found.event_type,
    lane.schema_version = found.schema_version, lane.failed_release = ''
WHERE lane.waits_for = 'retry' AND lane.next_attempt_at <= utc_timestamp(6)
