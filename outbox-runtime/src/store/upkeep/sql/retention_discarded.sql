-- on postgres
-- $1 minimum age in seconds, $2 only rows from this Unix millisecond on or 0, $3 number of newest rows to keep, $4 maximum
-- number of rows to delete, $5 whether to archive them. Returns $2 for the next step, and twice the number of deleted
-- rows. Without $2, each step would pass all index entries that were deleted since the last vacuum. The bounds are
-- subqueries, because the planner would do the same to estimate them. With a known limit, it could read and sort
-- the whole range.
WITH old AS MATERIALIZED (
    SELECT parked.id, parked.discarded_at
    FROM outbox_parked_message AS parked
    WHERE parked.discarded_at < (SELECT statement_timestamp() - $1 * interval '1 second')
        AND parked.discarded_at >= (
            SELECT CASE WHEN $2::bigint = 0 THEN '-infinity' ELSE timestamptz 'epoch' + $2 * interval '1 millisecond' END
        )
        AND ($3 = 0 OR parked.discarded_at < (
            SELECT newest.discarded_at
            FROM outbox_parked_message AS newest
            WHERE newest.discarded_at IS NOT NULL
            ORDER BY newest.discarded_at DESC
            OFFSET greatest($3 - 1, 0)
            LIMIT 1
        ))
    ORDER BY parked.discarded_at
    LIMIT (SELECT $4::bigint)
    FOR UPDATE OF parked SKIP LOCKED
),
archived AS (
    INSERT INTO outbox_discarded_archive (
        id, consumer, log_id, idempotency_key, causes, parked_at, discarded_at, message_id, event_type,
        schema_version, aggregate_type, aggregate_id, sequence, correlation_id, causation_id, producer,
        occurred_at, occurred_nanos, traceparent, tracestate, headers, business_key, payload
    )
    SELECT
        parked.id, parked.consumer, parked.log_id, parked.idempotency_key,
        (
            SELECT coalesce(json_agg(json_build_object(
                'attempt', attempt.attempt,
                'failed_at', to_char(attempt.failed_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"'),
                'cause', attempt.cause
            ) ORDER BY attempt.id), '[]')
            FROM outbox_parked_attempt AS attempt
            WHERE attempt.parked_id = parked.id
        ),
        parked.parked_at, parked.discarded_at, parked.message_id, parked.event_type, parked.schema_version,
        parked.aggregate_type, parked.aggregate_id, parked.sequence, parked.correlation_id,
        parked.causation_id, parked.producer, parked.occurred_at, parked.occurred_nanos, parked.traceparent,
        parked.tracestate, parked.headers, parked.business_key, parked.payload
    FROM outbox_parked_message AS parked
    JOIN old ON old.id = parked.id
    WHERE $5::boolean
),
removed AS (
    DELETE FROM outbox_parked_message AS parked USING old WHERE parked.id = old.id RETURNING parked.id
)
SELECT
    coalesce((SELECT floor(extract(epoch FROM greatest(max(discarded_at), 'epoch')) * 1000)::bigint FROM old), $2),
    (SELECT count(*) FROM removed), (SELECT count(*) FROM removed)

-- on sqlite
-- ?1 maximum time, ?4 maximum number, ?5 whether to archive the messages. Returns the number of deleted messages.
INSERT INTO outbox_discarded_archive (
    id, consumer, log_id, idempotency_key, causes, parked_at, discarded_at, message_id, event_type,
    schema_version, aggregate_type, aggregate_id, sequence, correlation_id, causation_id, producer,
    occurred_at, occurred_nanos, traceparent, tracestate, headers, business_key, payload
)
SELECT
    parked.id, parked.consumer, parked.log_id, parked.idempotency_key,
    (
        SELECT json_group_array(json_object(
            'attempt', attempt.attempt,
            'failed_at',
            strftime('%Y-%m-%dT%H:%M:%S', attempt.failed_at / 1000, 'unixepoch')
                || printf('.%03dZ', attempt.failed_at % 1000),
            'cause', attempt.cause
        ))
        FROM (SELECT * FROM outbox_parked_attempt AS kept WHERE kept.parked_id = parked.id ORDER BY kept.id) AS attempt
    ),
    parked.parked_at, parked.discarded_at, parked.message_id, parked.event_type, parked.schema_version,
    parked.aggregate_type, parked.aggregate_id, parked.sequence, parked.correlation_id, parked.causation_id,
    parked.producer, parked.occurred_at, parked.occurred_nanos, parked.traceparent, parked.tracestate,
    parked.headers, parked.business_key, parked.payload
FROM outbox_parked_message AS parked
WHERE ?5 AND parked.id IN (
    SELECT old.id FROM outbox_parked_message AS old
    WHERE old.discarded_at < ?1 ORDER BY old.discarded_at, old.id LIMIT ?4
);

DELETE FROM outbox_parked_message
WHERE id IN (
    SELECT old.id FROM outbox_parked_message AS old
    WHERE old.discarded_at < ?1 ORDER BY old.discarded_at, old.id LIMIT ?4
);

SELECT changes()

-- on mysql
-- The arguments are those of retention_outbox.sql. Counts the deleted rows.
SELECT own.id FROM outbox_parked_message AS own
WHERE own.discarded_at < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
    AND (?3 = 0 OR own.discarded_at < (SELECT min(discarded_at)
        FROM (SELECT discarded_at FROM outbox_parked_message WHERE discarded_at IS NOT NULL
        ORDER BY discarded_at DESC LIMIT ?3) AS newest))
ORDER BY own.discarded_at LIMIT ?4;
SELECT own.id FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_message AS own FORCE INDEX (PRIMARY) ON own.id = found.id
WHERE own.discarded_at < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
FOR UPDATE /*!80000 OF own */ SKIP LOCKED;
INSERT INTO outbox_discarded_archive (
    id, causes, consumer, log_id, idempotency_key, parked_at, discarded_at, occurred_at, occurred_nanos, message_id,
    event_type, schema_version, aggregate_type, aggregate_id, sequence, business_key, payload, correlation_id,
    causation_id, producer, traceparent, tracestate, headers
)
SELECT
    own.id,
    (
        SELECT coalesce(json_arrayagg(json_object(
            'attempt', attempt, 'failed_at', date_format(failed_at, '%Y-%m-%dT%H:%i:%s.%fZ'), 'cause', cause
        )), '[]')
        FROM outbox_parked_attempt FORCE INDEX (outbox_parked_attempt_of) WHERE parked_id = own.id
    ),
    consumer, log_id, idempotency_key, parked_at, discarded_at, occurred_at, occurred_nanos, message_id, event_type,
    schema_version, aggregate_type, aggregate_id, sequence, business_key, payload, correlation_id, causation_id,
    producer, traceparent, tracestate, headers
FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_message AS own FORCE INDEX (PRIMARY) ON own.id = found.id
WHERE ?5;
DELETE failed FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_attempt AS failed FORCE INDEX (outbox_parked_attempt_of) ON failed.parked_id = found.id;
DELETE own FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_message AS own FORCE INDEX (PRIMARY) ON own.id = found.id
