-- $1 jobs: the stored name of a consumer, a message id, and a key that makes the message a duplicate, or NULL. A duplicate
-- has the state of the message that owns its key. Returns for each, in order:
--
-- 1. its state, or NULL if its consumer has stored nothing about it
-- 2. its failed attempts, and 3. the last error
-- 4. if it was cancelled, whether it had begun
-- 5. whether it is handled or discarded
-- 6. the id of its external call
-- 7. whether its consumer is absent: the service has registered consumers, and this one is unknown, ended or moved
-- 8. why it was parked, while it is

-- on postgres, sqlite
WITH given AS MATERIALIZED (
    SELECT place, consumer, coalesce(
        (SELECT message_id FROM inbox_message WHERE consumer = job.consumer AND idempotency_key = job.key), id
    ) AS id
    FROM unnest($1::text[], $2::uuid[], $3::text[]) WITH ORDINALITY AS job (consumer, id, key, place) -- only postgres
    FROM ( -- only sqlite
        SELECT list.key AS place, value ->> 'consumer' AS consumer, unhex(value ->> 'id', '-') AS id, value ->> 'key' AS key -- only sqlite
        FROM json_each(?1) AS list -- only sqlite
    ) AS job -- only sqlite
),
job AS MATERIALIZED (
    SELECT
        given.*,
        (SELECT true FROM inbox_message WHERE message_id = given.id AND consumer || '' = given.consumer LIMIT 1) AS has_key,
        (
            SELECT max(id + 0) FROM outbox_parked_message
            WHERE message_id = given.id AND consumer || '' IN (given.consumer, '@relay', '')
        ) AS parked_id,
        (SELECT max(id + 0) FROM inbox_call WHERE message_id = given.id AND consumer = given.consumer) AS call_id,
        EXISTS (SELECT 1 FROM inbox_consumer WHERE oldest_version > 0) AND NOT EXISTS (
            SELECT 1 FROM inbox_consumer
            WHERE consumer = given.consumer AND ended_at IS NULL AND (moved_at IS NULL OR seen_at > moved_at)
        ) AS is_absent
    FROM given
)
SELECT
    CASE
        WHEN cancelled.has_begun IS NOT NULL THEN 'cancelled'
        WHEN failure.is_final THEN 'failed'
        WHEN job.has_key THEN 'done'
        -- It has reached no handler here, and another service may have run it.
        WHEN job.is_absent AND parked.idempotency_key IS NULL THEN NULL
        WHEN parked.discarded_at IS NOT NULL THEN CASE WHEN attempt.id IS NULL THEN 'cancelled' ELSE 'failed' END
        WHEN lane.waits_for IN ('operator', 'other_release') THEN 'failed'
        WHEN made.state = 'running' AND made.lease_until > statement_timestamp() THEN 'running' -- only postgres
        WHEN made.state = 'running' AND made.lease_until > CAST(unixepoch('subsec') * 1000 AS INTEGER) THEN 'running' -- only sqlite
        WHEN EXISTS (
            SELECT 1 FROM inbox_running AS run JOIN outbox_lease AS lease ON lease.owner = run.instance
            WHERE run.consumer = job.consumer AND run.message_id = job.id AND run.call_name IS NULL
                AND lease.ends_at > statement_timestamp() -- only postgres
                AND lease.ends_at > CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
        ) THEN 'running'
        WHEN lane.attempts > 0 THEN 'retrying'
        WHEN made.answer IS NOT NULL THEN 'running'
        WHEN parked.id IS NOT NULL OR made.id IS NOT NULL THEN 'waiting'
    END,
    CAST(coalesce(attempt.attempt, 0) AS bigint),
    attempt.cause,
    cancelled.has_begun,
    job.has_key IS NOT NULL OR parked.discarded_at IS NOT NULL,
    made.id,
    job.is_absent,
    CASE WHEN parked.discarded_at IS NULL THEN parked.reason END
FROM job
LEFT JOIN inbox_cancellation AS cancelled ON cancelled.message_id = job.id AND cancelled.consumer = job.consumer
LEFT JOIN outbox_parked_message AS parked ON parked.id = job.parked_id
LEFT JOIN outbox_parked_lane AS lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane AND NOT EXISTS (
    SELECT 1 FROM outbox_parked_message AS ahead
    WHERE ahead.consumer = parked.consumer AND ahead.lane = parked.lane AND ahead.id < parked.id
)
LEFT JOIN outbox_parked_attempt AS attempt
    ON attempt.id = (SELECT max(id + 0) FROM outbox_parked_attempt WHERE parked_id = job.parked_id)
LEFT JOIN inbox_failure AS failure ON failure.parked_id = job.parked_id
LEFT JOIN inbox_call AS made ON made.id = coalesce(parked.call_id, job.call_id)
ORDER BY job.place

-- on mysql
SELECT
    CASE
        WHEN cancelled.has_begun IS NOT NULL THEN 'cancelled'
        WHEN failure.is_final THEN 'failed'
        WHEN handled.consumer IS NOT NULL THEN 'done'
        WHEN listed.id IS NULL AND service.has_consumers AND parked.idempotency_key IS NULL THEN NULL
        WHEN parked.discarded_at IS NOT NULL THEN CASE WHEN attempt.id IS NULL THEN 'cancelled' ELSE 'failed' END
        WHEN lane.waits_for IN ('operator', 'other_release') THEN 'failed'
        WHEN made.state = 'running' AND made.lease_until > utc_timestamp(6) THEN 'running'
        WHEN EXISTS (
            SELECT 1 FROM inbox_running AS run JOIN outbox_lease AS lease ON lease.owner = run.instance
            WHERE run.consumer = given.consumer AND run.message_id = unhex(given.id) AND run.call_name IS NULL
                AND lease.ends_at > utc_timestamp(6)
        ) THEN 'running'
        WHEN lane.attempts > 0 THEN 'retrying'
        WHEN made.answer IS NOT NULL THEN 'running'
        WHEN parked.id IS NOT NULL OR made.id IS NOT NULL THEN 'waiting'
    END,
    coalesce(attempt.attempt, 0),
    attempt.cause,
    cancelled.has_begun,
    handled.consumer IS NOT NULL OR parked.discarded_at IS NOT NULL,
    made.id,
    listed.id IS NULL AND service.has_consumers,
    CASE WHEN parked.discarded_at IS NULL THEN parked.reason END
FROM rows_of(?1) AS given
CROSS JOIN (SELECT count(*) > 0 AS has_consumers FROM inbox_consumer WHERE oldest_version > 0) AS service
LEFT JOIN inbox_consumer AS listed ON listed.id = (
    SELECT min(own.id) FROM inbox_consumer AS own
    WHERE own.consumer = given.consumer AND own.ended_at IS NULL AND (own.moved_at IS NULL OR own.seen_at > own.moved_at)
)
LEFT JOIN inbox_message AS handled FORCE INDEX (PRIMARY) ON handled.consumer = given.consumer
    AND handled.idempotency_key = (
        SELECT coalesce(min(own.idempotency_key), given.key) FROM inbox_message AS own FORCE INDEX (inbox_message_id)
        WHERE own.message_id = unhex(given.id) AND own.consumer = given.consumer
    )
LEFT JOIN inbox_cancellation AS cancelled ON cancelled.message_id = unhex(given.id) AND cancelled.consumer = given.consumer
LEFT JOIN outbox_parked_message AS parked FORCE INDEX (PRIMARY) ON parked.id = (
    SELECT max(own.id) FROM outbox_parked_message AS own FORCE INDEX (outbox_parked_message_id)
    WHERE own.message_id = coalesce(handled.message_id, unhex(given.id)) AND own.consumer IN (given.consumer, '@relay', '')
)
LEFT JOIN outbox_parked_lane AS lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane AND NOT EXISTS (
    SELECT 1 FROM outbox_parked_message AS ahead FORCE INDEX (outbox_parked_message_lane)
    WHERE ahead.consumer = parked.consumer AND ahead.lane = parked.lane AND ahead.id < parked.id
)
LEFT JOIN outbox_parked_attempt AS attempt FORCE INDEX (PRIMARY) ON attempt.id = (
    SELECT max(own.id) FROM outbox_parked_attempt AS own FORCE INDEX (outbox_parked_attempt_of) WHERE own.parked_id = parked.id
)
LEFT JOIN inbox_failure AS failure ON failure.parked_id = parked.id
LEFT JOIN inbox_call AS made FORCE INDEX (PRIMARY) ON made.id = coalesce(parked.call_id, (
    SELECT max(own.id) FROM inbox_call AS own WHERE own.message_id = unhex(given.id) AND own.consumer = given.consumer
))
ORDER BY given.place
