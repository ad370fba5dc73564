-- $1 id of a call, $2 its number of claims. Returns the last turn of its messages: the message's id, and the time.

-- on postgres, sqlite, mysql
SELECT turn.parked_id, turn.turn_at
FROM outbox_parked_message AS parked JOIN inbox_rate_turn AS turn ON turn.parked_id = parked.id
WHERE parked.call_id = $1 AND parked.lane IS NOT NULL AND turn.attempts = $2
ORDER BY turn.turn_at DESC LIMIT 1
