-- $1 id of a locked call, $2 id of the parked message that asks. Returns the content of the call's event, whether another
-- message still tries the call, and whether the call's own message was discarded.

-- on postgres, sqlite, mysql
SELECT
    made.content,
    EXISTS (
        SELECT 1 FROM outbox_parked_message AS parked
        JOIN outbox_parked_lane AS lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane
        WHERE parked.call_id = $1 AND parked.id <> $2 AND lane.waits_for <> 'operator'
    ),
    EXISTS (
        SELECT 1 FROM outbox_parked_message AS parked
        WHERE parked.call_id = $1 AND parked.message_id = made.message_id AND parked.lane IS NULL
    )
FROM inbox_call AS made
WHERE made.id = $1
