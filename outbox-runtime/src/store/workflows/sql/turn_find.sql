-- $1 id of a call, $2 its number of claims. Returns the last turn of its messages: the message's id, and the time.
-- With a join and no statistics, PostgreSQL would read all turns.

-- on postgres, sqlite, mysql
SELECT id, turn_at FROM (
    SELECT parked.id, (
        SELECT turn.turn_at FROM inbox_rate_turn AS turn WHERE turn.parked_id = parked.id AND turn.attempts = $2
    ) AS turn_at
    FROM outbox_parked_message AS parked WHERE parked.call_id = $1 AND parked.lane IS NOT NULL
) AS own
WHERE turn_at IS NOT NULL ORDER BY turn_at DESC LIMIT 1
