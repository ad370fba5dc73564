-- Arrays with one element for each message: $1 its id if it is parked, $2 message ids, $3 names of the calls, $4
-- idempotency keys, $5 former keys, $6 keys for the provider, $7 leases in milliseconds, $8 consumers, $9 lanes, $10 event
-- types. Does the work of `call_add.sql`, `call_update.sql` and `call_wait.sql`. Leaves out a message that is handled or
-- whose call exists, a parked one that is locked or changed, and a delivered one that would pass a parked one. Returns
-- the index of each other one, and the id of its call.
WITH given AS MATERIALIZED (
    -- The insert can wait for a transaction that changes the same call.
    SELECT given.*, set_config('lock_timeout', '100ms', true)
    FROM unnest(
        (SELECT $1::bigint[]), (SELECT $2::uuid[]), (SELECT $3::text[]), (SELECT $4::text[]), (SELECT $5::text[]),
        (SELECT $6::uuid[]), (SELECT $7::bigint[]), (SELECT $8::text[]), (SELECT $9::text[]), (SELECT $10::text[])
    ) WITH ORDINALITY AS given (id, message_id, name, key, former_key, call_key, lease, consumer, lane, event_type, place)
    -- The planner then expects one row, and uses the indexes even while the tables are small.
    LIMIT (SELECT cardinality($1::bigint[]))
),
due AS MATERIALIZED (
    SELECT given.*
    FROM given
    WHERE CASE
        WHEN given.id IS NULL THEN
            (SELECT true FROM outbox_parked_lane WHERE consumer = given.consumer AND lane = given.lane) IS NULL
            -- It can have a lane of its own.
            AND (
                SELECT bool_or(consumer = given.consumer AND lane IS NOT NULL) FROM outbox_parked_message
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
        AND (SELECT true FROM inbox_message WHERE consumer = given.consumer AND idempotency_key = given.key) IS NULL
        AND (SELECT true FROM inbox_message WHERE consumer = given.consumer AND idempotency_key = given.former_key) IS NULL
),
added AS (
    INSERT INTO inbox_call (
        name, consumer, idempotency_key, message_id, event_type, call_key, state, attempts, first_sent_at, lease_until
    )
    SELECT
        name, consumer, key, message_id, event_type, call_key, 'running', 1, clock_timestamp(),
        clock_timestamp() + lease * interval '1 millisecond'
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
SELECT place - 1, call_id FROM claimed
