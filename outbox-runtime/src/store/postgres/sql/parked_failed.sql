-- Records failed retries: $1 ids, $2 numbers of earlier failed attempts, $3 seconds until the next retry, or NULL for
-- dead messages, $4 causes, $5 lanes to which messages move, or NULL, $6 releases that could not decode the messages,
-- or NULL, $7 cause ids, $8 number of attempts to keep, $9 codes, $10 replays, $11 numbers of these attempts. Returns the
-- recorded ids. Messages that are no longer the first of their lane, or were requeued, are left out.
WITH given AS MATERIALIZED (
    SELECT given.*
    FROM unnest(
        $1::bigint[], $2::integer[], $3::float8[], $4::text[], $5::text[], $6::text[], $7::bigint[], $9::text[], $10::text[],
        $11::integer[]
    ) AS given (id, attempts, delay, cause, own_lane, failed_release, cause_id, code, replay_id, attempt)
),
lane_of AS MATERIALIZED (
    -- Locks the lane before its messages, like operators do.
    SELECT given.*, lane.consumer, lane.lane, lane.shard, lane.failing_since
    FROM given
    JOIN outbox_parked_message AS parked ON parked.id = given.id
    JOIN outbox_parked_lane AS lane
        ON lane.consumer = parked.consumer AND lane.lane = parked.lane AND lane.attempts = given.attempts
    FOR NO KEY UPDATE OF lane
),
failed AS MATERIALIZED (
    SELECT
        lane_of.id,
        lane_of.consumer,
        lane_of.lane,
        lane_of.shard,
        lane_of.attempt AS attempts,
        coalesce(lane_of.failing_since, clock_timestamp()) AS failing_since,
        lane_of.delay,
        lane_of.cause,
        lane_of.cause_id,
        lane_of.code,
        lane_of.replay_id,
        lane_of.own_lane,
        lane_of.failed_release,
        parked.event_type,
        parked.schema_version
    FROM lane_of
    JOIN outbox_parked_message AS parked ON parked.id = lane_of.id AND parked.lane = lane_of.lane
    WHERE NOT EXISTS (
        SELECT FROM outbox_parked_message AS ahead
        WHERE ahead.consumer = parked.consumer AND ahead.lane = parked.lane AND ahead.id < parked.id
    )
    FOR NO KEY UPDATE OF parked
),
own_lane AS (
    INSERT INTO outbox_parked_lane (
        consumer, lane, shard, waits_for, attempts, failing_since, event_type, schema_version, failed_release,
        failed_id, cause_id
    )
    SELECT
        failed.consumer,
        failed.own_lane,
        failed.shard,
        CASE WHEN failed.failed_release IS NULL THEN 'operator' ELSE 'other_release' END,
        failed.attempts,
        failed.failing_since,
        failed.event_type,
        failed.schema_version,
        failed.failed_release,
        failed.id,
        failed.cause_id
    FROM failed
    WHERE failed.own_lane IS NOT NULL
),
moved AS (
    UPDATE outbox_parked_message AS parked
    SET lane = failed.own_lane
    FROM failed
    WHERE parked.id = failed.id AND failed.own_lane IS NOT NULL
),
lane AS (
    UPDATE outbox_parked_lane AS lane
    SET waits_for = CASE
            WHEN failed.own_lane IS NOT NULL OR failed.delay IS NOT NULL THEN 'retry'
            WHEN failed.failed_release IS NULL THEN 'operator'
            ELSE 'other_release'
        END,
        next_attempt_at = CASE
            WHEN failed.own_lane IS NOT NULL THEN clock_timestamp()
            ELSE clock_timestamp() + failed.delay * interval '1 second'
        END,
        attempts = CASE WHEN failed.own_lane IS NULL THEN failed.attempts ELSE 0 END,
        failing_since = CASE WHEN failed.own_lane IS NULL THEN failed.failing_since END,
        failed_id = failed.id,
        cause_id = failed.cause_id,
        event_type = failed.event_type,
        schema_version = failed.schema_version,
        failed_release = CASE WHEN failed.own_lane IS NULL THEN failed.failed_release END
    FROM failed
    WHERE lane.consumer = failed.consumer AND lane.lane = failed.lane
),
attempt AS (
    INSERT INTO outbox_parked_attempt (parked_id, attempt, cause, code, replay_id)
    SELECT failed.id, failed.attempts, failed.cause, failed.code, failed.replay_id FROM failed
),
forgotten AS (
    DELETE FROM outbox_parked_attempt AS attempt
    USING failed
    CROSS JOIN LATERAL (
        SELECT old.id
        FROM outbox_parked_attempt AS old
        WHERE old.parked_id = failed.id
        ORDER BY old.id DESC
        OFFSET $8::bigint - 1
    ) AS old
    WHERE attempt.id = old.id
)
SELECT failed.id FROM failed
