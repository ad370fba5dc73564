-- Arrays with one element for each parked message: $1 ids, $2 message ids, $3 names of the calls, $4 idempotency keys,
-- $5 former keys, $6 keys for the provider, $7 leases in milliseconds. Does the work of `call_add.sql`, `call_update.sql`
-- and `call_wait.sql`. Leaves out a message that is locked, changed or handled, or whose call exists. Returns the index
-- of each other one, and the id of its call.
WITH given AS MATERIALIZED (
    -- The insert can wait for a transaction that changes the same call.
    SELECT given.*, set_config('lock_timeout', '100ms', true)
    FROM unnest(
        (SELECT $1::bigint[]), (SELECT $2::uuid[]), (SELECT $3::text[]), (SELECT $4::text[]), (SELECT $5::text[]),
        (SELECT $6::uuid[]), (SELECT $7::bigint[])
    ) WITH ORDINALITY AS given (id, message_id, name, key, former_key, call_key, lease, place)
    -- The planner then expects one row, and uses the indexes even while the tables are small.
    LIMIT (SELECT cardinality($1::bigint[]))
),
due AS MATERIALIZED (
    SELECT given.*, parked.consumer, parked.lane, parked.event_type
    FROM given
    CROSS JOIN LATERAL (
        SELECT consumer, lane, event_type, message_id, call_id FROM outbox_parked_message
        WHERE id = given.id
        FOR NO KEY UPDATE SKIP LOCKED
    ) AS parked
    CROSS JOIN LATERAL (
        SELECT attempts, next_attempt_at FROM outbox_parked_lane
        WHERE consumer = parked.consumer AND lane = parked.lane
        FOR NO KEY UPDATE SKIP LOCKED
    ) AS lane
    WHERE parked.message_id = given.message_id
        AND parked.call_id IS NULL
        AND lane.attempts = 0
        AND lane.next_attempt_at <= clock_timestamp()
        AND (SELECT true FROM inbox_message WHERE consumer = parked.consumer AND idempotency_key = given.key) IS NULL
        AND (SELECT true FROM inbox_message WHERE consumer = parked.consumer AND idempotency_key = given.former_key) IS NULL
),
added AS (
    INSERT INTO inbox_call (
        name, consumer, idempotency_key, message_id, event_type, call_key, state, attempts, first_sent_at, lease_until
    )
    SELECT
        name, consumer, key, message_id, event_type, call_key, 'running', 1, clock_timestamp(),
        clock_timestamp() + lease * interval '1 millisecond'
    FROM due
    ORDER BY name, key, id
    ON CONFLICT DO NOTHING
    RETURNING id, consumer, message_id, lease_until
),
claimed AS MATERIALIZED (
    SELECT due.id, due.consumer, due.lane, due.place, added.id AS call_id, added.lease_until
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
    WHERE lane.consumer = claimed.consumer AND lane.lane = claimed.lane
)
SELECT place - 1, call_id FROM claimed
