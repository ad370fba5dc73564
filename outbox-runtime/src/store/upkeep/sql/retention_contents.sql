-- $1 ids of discarded messages, $2 the text in place of their errors. Removes their payloads and errors. The rows stay:
-- a message makes consumers skip its redelivery, and its attempts tell a failed job from a cancelled one.

-- on postgres
WITH emptied AS (
    UPDATE outbox_parked_message SET payload = '' WHERE id = ANY ($1::bigint[]) RETURNING id, call_id, message_id
),
attempts AS (
    UPDATE outbox_parked_attempt SET cause = $2 WHERE parked_id = ANY (ARRAY(SELECT id FROM emptied))
)
UPDATE inbox_call AS made SET last_cause = $2
FROM emptied
WHERE made.id = emptied.call_id AND made.message_id = emptied.message_id AND made.last_cause IS NOT NULL

-- on sqlite
UPDATE outbox_parked_message SET payload = '' WHERE id IN (SELECT value FROM json_each(?1));
UPDATE outbox_parked_attempt SET cause = ?2 WHERE parked_id IN (SELECT value FROM json_each(?1));
UPDATE inbox_call SET last_cause = ?2
WHERE last_cause IS NOT NULL AND (id, message_id) IN (
    SELECT call_id, message_id FROM outbox_parked_message WHERE id IN (SELECT value FROM json_each(?1))
)

-- on mysql
SELECT id FROM outbox_parked_message WHERE id IN (?1);
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_message AS parked FORCE INDEX (PRIMARY) ON parked.id = found.id
SET parked.payload = '';
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_attempt AS failed FORCE INDEX (outbox_parked_attempt_of) ON failed.parked_id = found.id
SET failed.cause = ?2;
SELECT made.id FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_message AS parked FORCE INDEX (PRIMARY) ON parked.id = found.id
STRAIGHT_JOIN inbox_call AS made FORCE INDEX (PRIMARY) ON made.id = parked.call_id
WHERE made.message_id = parked.message_id AND made.last_cause IS NOT NULL;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN inbox_call AS made FORCE INDEX (PRIMARY) ON made.id = found.id
SET made.last_cause = ?2
