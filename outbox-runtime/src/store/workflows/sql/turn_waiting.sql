-- $1 ids of parked messages. Returns those that wait for the turn of their call.

-- on postgres, sqlite, mysql
SELECT parked.id
FROM outbox_parked_message AS parked
JOIN outbox_parked_lane AS lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane
JOIN inbox_call AS made ON made.id = parked.call_id
WHERE parked.id = ANY ($1::bigint[]) AND lane.next_attempt_at > clock_timestamp() -- only postgres
WHERE parked.id IN (SELECT value FROM json_each(?1)) AND lane.next_attempt_at > CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
WHERE parked.id IN (?1) AND lane.next_attempt_at > utc_timestamp(6) -- only mysql
    AND EXISTS (
        SELECT 1 FROM outbox_parked_message AS same JOIN inbox_rate_turn AS turn ON turn.parked_id = same.id
        WHERE same.call_id = made.id AND turn.attempts = made.attempts
    )
