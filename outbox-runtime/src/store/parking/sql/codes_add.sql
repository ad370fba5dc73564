-- Stores the result of `codes_missing.sql`. It skips the attempts of a message whose handler is running.

-- on postgres
WITH given AS MATERIALIZED (
    SELECT given.*
    FROM unnest($1::bigint[], $2::text[], $3::text[]) AS given (id, code, replay_id)
    JOIN outbox_parked_attempt AS attempt ON attempt.id = given.id
    FOR NO KEY UPDATE OF attempt SKIP LOCKED
)
UPDATE outbox_parked_attempt AS attempt
SET code = given.code, replay_id = given.replay_id
FROM given
WHERE attempt.id = given.id

-- on sqlite
UPDATE outbox_parked_attempt AS attempt
SET code = given.value ->> 'code', replay_id = given.value ->> 'replay_id'
FROM json_each(?1) AS given
WHERE attempt.id = given.value ->> 'id'

-- on mysql
SELECT attempt.id, given.code, coalesce(given.replay_id, '') AS replay_id
FROM rows_of(?1) AS given
STRAIGHT_JOIN outbox_parked_attempt AS attempt FORCE INDEX (PRIMARY) ON attempt.id = given.id
FOR UPDATE /*!80000 OF attempt */ SKIP LOCKED;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_attempt AS attempt FORCE INDEX (PRIMARY) ON attempt.id = found.id
SET attempt.code = found.code, attempt.replay_id = nullif(found.replay_id, '')
