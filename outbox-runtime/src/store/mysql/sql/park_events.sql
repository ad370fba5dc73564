-- ?1 events as [{"id", "shard", "lane", "delay", "cause", "cause_id"}, ...].
-- `delay` is the milliseconds until the retry. An
-- event without a cause has not failed and waits behind others. One with a cause but without a delay is dead. Has no
-- effect on events that are already parked.
INSERT INTO outbox_parked_lane (consumer, lane, shard, waits_for, next_attempt_at, attempts, failing_since, cause_id)
SELECT
    '@relay',
    given.lane,
    given.shard,
    CASE
        WHEN given.cause IS NOT NULL AND given.delay IS NULL THEN 'operator'
        ELSE 'retry'
    END,
    CASE
        WHEN given.cause IS NULL OR given.delay IS NOT NULL
            THEN utc_timestamp(6) + INTERVAL coalesce(given.delay, 0) * 1000 MICROSECOND
    END,
    given.cause IS NOT NULL,
    CASE WHEN given.cause IS NOT NULL THEN utc_timestamp(6) END,
    given.cause_id
FROM rows_of(?1) AS given
WHERE NOT EXISTS (SELECT 1 FROM outbox_parked_message AS parked WHERE parked.log_id = given.id)
ORDER BY given.id
ON DUPLICATE KEY UPDATE attempts = outbox_parked_lane.attempts;
INSERT INTO outbox_parked_message (
    consumer, lane, log_id, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence,
    correlation_id, causation_id, producer, occurred_at, traceparent, tracestate, headers, business_key,
    payload
)
SELECT
    '@relay', given.lane, event.id, event.message_id, event.event_type, event.schema_version,
    event.aggregate_type, event.aggregate_id, event.sequence, event.correlation_id, event.causation_id,
    event.producer,
    -- The default mode of MySQL refuses to copy a zero date.
    if(concat(event.occurred_at) LIKE '%-00%', TIMESTAMP '1970-01-01 00:00:00', event.occurred_at),
    event.traceparent, event.tracestate, event.headers,
    event.business_key, event.payload
FROM rows_of(?1) AS given
JOIN outbox_message AS event ON event.id = given.id
WHERE NOT EXISTS (SELECT 1 FROM outbox_parked_message AS parked WHERE parked.log_id = given.id)
ORDER BY event.id;
SELECT DISTINCT '@relay' AS consumer, given.lane, (
    SELECT head.id FROM outbox_parked_message AS head FORCE INDEX (outbox_parked_message_lane)
    WHERE head.consumer = '@relay' AND head.lane = given.lane ORDER BY head.id LIMIT 1
) AS id
FROM rows_of(?1) AS given;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
SET lane.failed_id = coalesce(lane.failed_id, found.id);
INSERT INTO outbox_parked_attempt (parked_id, attempt, cause)
SELECT parked.id, 1, given.cause
FROM rows_of(?1) AS given
JOIN outbox_parked_message AS parked ON parked.log_id = given.id
WHERE given.cause IS NOT NULL
    AND NOT EXISTS (SELECT 1 FROM outbox_parked_attempt AS known WHERE known.parked_id = parked.id)
