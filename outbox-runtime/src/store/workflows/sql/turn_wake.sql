-- $1 name of a call, $2 microseconds between its requests. Ends the wait of `rate_wait.sql` for turns of a lower rate.

-- on postgres
UPDATE outbox_parked_lane
SET failing_since = failing_since - (next_attempt_at - statement_timestamp()),
    next_attempt_at = statement_timestamp()
WHERE next_attempt_at > statement_timestamp() AND (consumer, lane) IN (
    SELECT parked.consumer, parked.lane
    FROM inbox_rate_turn AS turn
    JOIN outbox_parked_message AS parked ON parked.id = turn.parked_id
    JOIN inbox_call AS made ON made.id = parked.call_id AND made.attempts = turn.attempts
    WHERE turn.name = $1 AND turn.spacing > $2
)

-- on sqlite
UPDATE outbox_parked_lane
SET failing_since = failing_since - (next_attempt_at - CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    next_attempt_at = CAST(unixepoch('subsec') * 1000 AS INTEGER)
WHERE next_attempt_at > CAST(unixepoch('subsec') * 1000 AS INTEGER) AND (consumer, lane) IN (
    SELECT parked.consumer, parked.lane
    FROM inbox_rate_turn AS turn
    JOIN outbox_parked_message AS parked ON parked.id = turn.parked_id
    JOIN inbox_call AS made ON made.id = parked.call_id AND made.attempts = turn.attempts
    WHERE turn.name = ?1 AND turn.spacing > ?2
)

-- on mysql
SELECT parked.consumer, parked.lane
FROM inbox_rate_turn AS turn
JOIN outbox_parked_message AS parked ON parked.id = turn.parked_id
JOIN inbox_call AS made ON made.id = parked.call_id AND made.attempts = turn.attempts
WHERE turn.name = ?1 AND turn.spacing > ?2 AND parked.lane IS NOT NULL
ORDER BY turn.turn_at LIMIT 10000;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
SET lane.failing_since = least(lane.failing_since, utc_timestamp(6)), lane.next_attempt_at = utc_timestamp(6)
WHERE lane.next_attempt_at > utc_timestamp(6)
