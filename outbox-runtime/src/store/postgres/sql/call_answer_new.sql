-- Arrays with one element for each call: $1 ids, $2 keys for the provider, $3 answers to their first requests. Does the
-- work of `call_update.sql` and `call_wake.sql`. Leaves out a call that is locked or changed, or that does not have
-- exactly one message. Returns the index of each other one.
WITH given AS MATERIALIZED (
    SELECT
        given.*,
        (SELECT changed_at FROM inbox_call WHERE id = given.id) AS changed_at,
        ARRAY(SELECT id FROM outbox_parked_message WHERE call_id = given.id) AS messages
    FROM unnest((SELECT $1::bigint[]), (SELECT $2::uuid[]), (SELECT $3::text[]))
        WITH ORDINALITY AS given (id, call_key, answer, place)
    -- The planner then expects one row, and uses the indexes even while the tables are small.
    LIMIT (SELECT cardinality($1::bigint[]))
),
locked AS MATERIALIZED (
    SELECT given.id, given.answer, given.place, lane.consumer, lane.lane
    FROM given
    JOIN inbox_call AS made ON made.id = given.id
    JOIN outbox_parked_message AS parked ON parked.id = given.messages[1]
    JOIN outbox_parked_lane AS lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane
    WHERE cardinality(given.messages) = 1
        -- The time differs if another message was linked after this statement began.
        AND (made.call_key, made.state, made.attempts, made.changed_at)
            IS NOT DISTINCT FROM (given.call_key, 'running', 1, given.changed_at)
    FOR NO KEY UPDATE OF made, lane, parked SKIP LOCKED
),
answered AS (
    UPDATE inbox_call AS made
    SET state = 'answered', lease_until = NULL, answer = locked.answer, changed_at = clock_timestamp()
    FROM locked
    WHERE made.id = locked.id
),
woken AS (
    UPDATE outbox_parked_lane AS lane
    SET waits_for = 'retry', next_attempt_at = clock_timestamp(), attempts = 0, failing_since = NULL, failed_release = NULL
    FROM locked
    WHERE lane.consumer = locked.consumer AND lane.lane = locked.lane
)
SELECT place - 1 FROM locked
