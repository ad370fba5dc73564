-- Stores the answers to first requests, and claims new calls. Returns a row for each step that it has made: its place, the
-- id of its call, and whether its key was inserted.
--
-- Arrays with one element for each answer: $1 its place, $2 the call's id, $3 the key for the provider, $4 the answer, $5
-- whether the handler is empty, $6 the id of its message if that is parked. This half does the work of `call_update.sql`
-- and `call_wake.sql`. For an empty handler, it also inserts the key and removes the parked message. It leaves out a call
-- that is locked or changed, or that has several messages.
WITH answers AS MATERIALIZED (
    SELECT
        given.*,
        (SELECT changed_at FROM inbox_call WHERE id = given.id) AS changed_at,
        ARRAY(SELECT id FROM outbox_parked_message WHERE call_id = given.id) AS messages,
        -- The insert can wait for a handler with the same key.
        (SELECT set_config('lock_timeout', '100ms', true))
    FROM unnest(
        (SELECT $1::bigint[]), (SELECT $2::bigint[]), (SELECT $3::uuid[]), (SELECT $4::text[]), (SELECT $5::boolean[]),
        (SELECT $6::bigint[])
    ) AS given (place, id, call_key, answer, finishes, parked_id)
    -- The planner then expects one row, and uses the indexes even while the tables are small.
    LIMIT (SELECT cardinality($1::bigint[]))
),
locked AS MATERIALIZED (
    SELECT
        given.id, given.answer, given.place, given.parked_id, made.consumer, made.idempotency_key, made.message_id,
        made.event_type, made.content, lane.consumer AS lane_consumer, lane.lane,
        given.finishes AND given.messages[1] IS NOT DISTINCT FROM given.parked_id AS finishes
    FROM answers AS given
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
    INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type, content)
    SELECT consumer, idempotency_key, message_id, event_type, content FROM locked WHERE finishes
    ORDER BY consumer, idempotency_key
    ON CONFLICT DO NOTHING
    RETURNING consumer, idempotency_key, message_id
),
ended AS MATERIALIZED (
    SELECT place, id, parked_id, (consumer, message_id) IN (SELECT consumer, message_id FROM handled) AS is_handled
    FROM locked
),
removed AS (
    DELETE FROM outbox_parked_message AS parked USING ended WHERE parked.id = ended.parked_id AND ended.is_handled
),
-- Arrays with one element for each claim: $7 its place, $8 the id of its message if that is parked, $9 the message id, $10
-- the call's name, $11 the idempotency key, $12 the former key, $13 the key for the provider, $14 the lease in
-- milliseconds, $15 the consumer, $16 the lane, $17 the event type, $18 the call whose slot it has taken over, $19 the
-- content. This half does the work of `call_add.sql`, `call_update.sql` and `call_wait.sql`. It leaves out a message that is handled or whose
-- call exists, a parked one that is locked or changed, a delivered one that would pass a parked one, and one whose slot
-- still has a call without a stored answer.
claims AS MATERIALIZED (
    -- The insert can wait for a transaction that changes the same call.
    SELECT given.*, (SELECT set_config('lock_timeout', '100ms', true))
    FROM unnest(
        (SELECT $7::bigint[]), (SELECT $8::bigint[]), (SELECT $9::uuid[]), (SELECT $10::text[]), (SELECT $11::text[]),
        (SELECT $12::text[]), (SELECT $13::uuid[]), (SELECT $14::bigint[]), (SELECT $15::text[]), (SELECT $16::text[]),
        (SELECT $17::text[]), (SELECT $18::bigint[]), (SELECT $19::text[])
    ) AS given (place, id, message_id, name, key, former_key, call_key, lease, consumer, lane, event_type, slot_of, content)
    LIMIT (SELECT cardinality($7::bigint[]))
),
due AS MATERIALIZED (
    SELECT given.*
    FROM claims AS given
    WHERE CASE
        WHEN given.id IS NULL THEN
            (SELECT true FROM outbox_parked_lane WHERE consumer = given.consumer AND lane = given.lane) IS NULL
            AND (SELECT true FROM inbox_cancellation WHERE message_id = given.message_id AND consumer = given.consumer) IS NULL
            -- It can have a lane of its own, or be discarded.
            AND (
                SELECT bool_or(consumer = given.consumer OR lane IS NULL AND consumer IN ('', '@relay'))
                FROM outbox_parked_message
                WHERE message_id = given.message_id
            ) IS NOT TRUE
        ELSE (
            SELECT message_id = given.message_id AND lane = given.lane AND call_id IS NULL FROM outbox_parked_message
            WHERE id = given.id
            FOR NO KEY UPDATE SKIP LOCKED
        ) AND (
            SELECT attempts = 0 AND next_attempt_at <= clock_timestamp() FROM outbox_parked_lane
            WHERE consumer = given.consumer AND lane = given.lane
            FOR NO KEY UPDATE SKIP LOCKED
        )
    END
        AND (
            given.slot_of IS NULL
            OR given.slot_of IN (SELECT id FROM ended)
            OR (SELECT state = 'answered' FROM inbox_call WHERE id = given.slot_of)
        )
        -- The statement's snapshot lacks the keys that it has inserted.
        AND (given.consumer, given.key) NOT IN (SELECT consumer, idempotency_key FROM handled)
        AND (given.consumer, coalesce(given.former_key, given.key)) NOT IN (SELECT consumer, idempotency_key FROM handled)
        AND (SELECT true FROM inbox_message WHERE consumer = given.consumer AND idempotency_key = given.key) IS NULL
        AND (SELECT true FROM inbox_message WHERE consumer = given.consumer AND idempotency_key = given.former_key) IS NULL
),
added AS (
    INSERT INTO inbox_call (
        name, consumer, idempotency_key, message_id, event_type, call_key, state, attempts, first_sent_at, lease_until,
        content
    )
    SELECT
        name, consumer, key, message_id, event_type, call_key, 'running', 1, clock_timestamp(),
        clock_timestamp() + lease * interval '1 millisecond', content
    FROM due
    ORDER BY name, key, place
    ON CONFLICT DO NOTHING
    RETURNING id, consumer, message_id, lease_until
),
claimed AS MATERIALIZED (
    -- Two subscriptions can deliver the same message at once.
    SELECT DISTINCT ON (added.id) due.id, due.consumer, due.lane, due.place, added.id AS call_id, added.lease_until
    FROM due
    JOIN added ON added.consumer = due.consumer AND added.message_id = due.message_id
),
linked AS (
    UPDATE outbox_parked_message AS parked SET call_id = claimed.call_id FROM claimed WHERE parked.id = claimed.id
),
delayed AS (
    UPDATE outbox_parked_lane AS lane
    SET next_attempt_at = claimed.lease_until, failed_release = NULL
    FROM claimed
    WHERE claimed.id IS NOT NULL AND lane.consumer = claimed.consumer AND lane.lane = claimed.lane
)
SELECT place, id, is_handled FROM ended
UNION ALL
SELECT place, call_id, false FROM claimed
