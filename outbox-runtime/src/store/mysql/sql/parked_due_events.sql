-- Returns the parked events that are due, with their size instead of their content. ?1 shards as bits, ?2 maximum
-- number of lanes, ?3 maximum number of events behind the first one of a lane that has not failed, ?4 maximum number of
-- events. A lane without events returns one row, so that it can be deleted.
-- @primary
SELECT event.log_id, due.shard, due.lane, event.id, due.attempts,
    greatest(timestampdiff(MICROSECOND, due.failing_since, utc_timestamp(6)) DIV 1000, 0),
    coalesce(length(payload) + coalesce(length(headers), 0), 0)
FROM (
    SELECT lane.*, if(lane.attempts > 0, (
        SELECT head.id FROM outbox_parked_message AS head FORCE INDEX (outbox_parked_message_lane)
        WHERE head.consumer = '@relay' AND head.lane = lane.lane ORDER BY head.id LIMIT 1
    ), (
        SELECT head.id FROM outbox_parked_message AS head FORCE INDEX (outbox_parked_message_lane)
        WHERE head.consumer = '@relay' AND head.lane = lane.lane ORDER BY head.id LIMIT 1 OFFSET ?3
    )) AS last_id
    FROM outbox_parked_lane AS lane
    WHERE consumer = '@relay' AND waits_for = 'retry' AND next_attempt_at <= utc_timestamp(6) AND (?1 >> shard) & 1
    ORDER BY next_attempt_at LIMIT ?2
) AS due
LEFT JOIN outbox_parked_message AS event FORCE INDEX (outbox_parked_message_lane)
    ON event.consumer = '@relay' AND event.lane = due.lane AND event.id <= coalesce(due.last_id, event.id)
ORDER BY due.next_attempt_at, due.lane, event.id
LIMIT ?4
