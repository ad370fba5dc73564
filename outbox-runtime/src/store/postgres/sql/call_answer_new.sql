-- Arrays with one element for each call: $1 ids, $2 keys for the provider, $3 answers to their first requests, $4 whether
-- the handler is empty, $5 the id of its message if that is parked. Does the work of `call_update.sql` and
-- `call_wake.sql`. For an empty handler, it also inserts the key and removes the parked message. Leaves out a call that is
-- locked or changed, or that has several messages. Returns the index of each other one, and whether its key was inserted.
WITH given AS MATERIALIZED (
    SELECT
        given.*,
        (SELECT changed_at FROM inbox_call WHERE id = given.id) AS changed_at,
        ARRAY(SELECT id FROM outbox_parked_message WHERE call_id = given.id) AS messages,
        -- The insert can wait for a handler with the same key.
        set_config('lock_timeout', '100ms', true)
    FROM unnest(
        (SELECT $1::bigint[]), (SELECT $2::uuid[]), (SELECT $3::text[]), (SELECT $4::boolean[]), (SELECT $5::bigint[])
    ) WITH ORDINALITY AS given (id, call_key, answer, finishes, parked_id, place)
    -- The planner then expects one row, and uses the indexes even while the tables are small.
    LIMIT (SELECT cardinality($1::bigint[]))
),
locked AS MATERIALIZED (
    SELECT
        given.id, given.answer, given.place, given.parked_id, made.consumer, made.idempotency_key, made.message_id,
        made.event_type, lane.consumer AS lane_consumer, lane.lane,
        given.finishes AND given.messages[1] IS NOT DISTINCT FROM given.parked_id AS finishes
    FROM given
    CROSS JOIN LATERAL (SELECT * FROM inbox_call WHERE id = given.id FOR NO KEY UPDATE SKIP LOCKED) AS made
    LEFT JOIN LATERAL (
        SELECT lane.consumer, lane.lane
        FROM outbox_parked_message AS parked
        JOIN outbox_parked_lane AS lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane
        WHERE parked.id = given.messages[1] AND given.messages[1] IS NOT NULL
        FOR NO KEY UPDATE SKIP LOCKED
    ) AS lane ON true
    WHERE cardinality(given.messages) = (lane.lane IS NOT NULL)::integer
        AND (given.parked_id IS NULL OR lane.lane IS NOT NULL)
        -- The time differs if another message was linked after this statement began.
        AND (made.call_key, made.state, made.attempts, made.changed_at)
            IS NOT DISTINCT FROM (given.call_key, 'running', 1, given.changed_at)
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
    WHERE lane.consumer = locked.lane_consumer AND lane.lane = locked.lane
),
handled AS (
    INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type)
    SELECT consumer, idempotency_key, message_id, event_type FROM locked WHERE finishes ORDER BY consumer, idempotency_key
    ON CONFLICT DO NOTHING
    RETURNING consumer, message_id
),
ended AS MATERIALIZED (
    SELECT place, parked_id, (consumer, message_id) IN (SELECT consumer, message_id FROM handled) AS is_handled FROM locked
),
removed AS (
    DELETE FROM outbox_parked_message AS parked USING ended WHERE parked.id = ended.parked_id AND ended.is_handled
)
SELECT place - 1, is_handled FROM ended
