-- Returns each call that has had a rate limit, and the last turn for which a message waits, or NULL.

-- on postgres, sqlite, mysql
SELECT rate.name, (
    SELECT turn.turn_at
    FROM inbox_rate_turn AS turn
    JOIN outbox_parked_message AS parked ON parked.id = turn.parked_id AND parked.lane IS NOT NULL
    JOIN inbox_call AS made ON made.id = parked.call_id AND made.attempts = turn.attempts
    WHERE turn.name = rate.name
    ORDER BY turn.spacing DESC, turn.turn_at DESC LIMIT 1
)
FROM inbox_rate AS rate
ORDER BY rate.name
