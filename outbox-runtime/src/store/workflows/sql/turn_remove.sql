-- Removes the turns of finished and discarded messages.

-- on postgres
DELETE FROM inbox_rate_turn WHERE parked_id IN (
    SELECT parked_id FROM inbox_rate_turn AS turn
    WHERE NOT EXISTS (SELECT 1 FROM outbox_parked_message AS parked WHERE parked.id = turn.parked_id AND parked.lane IS NOT NULL)
    FOR UPDATE SKIP LOCKED
)

-- on sqlite
DELETE FROM inbox_rate_turn AS turn
WHERE NOT EXISTS (SELECT 1 FROM outbox_parked_message AS parked WHERE parked.id = turn.parked_id AND parked.lane IS NOT NULL)

-- on mysql
SELECT parked_id FROM inbox_rate_turn AS turn
WHERE NOT EXISTS (SELECT 1 FROM outbox_parked_message AS parked WHERE parked.id = turn.parked_id AND parked.lane IS NOT NULL)
ORDER BY parked_id LIMIT 50000;
DELETE turn FROM rows_of(?found) AS found
STRAIGHT_JOIN inbox_rate_turn AS turn FORCE INDEX (PRIMARY) ON turn.parked_id = found.parked_id
