-- The arguments and the result are those of retention_inbox.sql.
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
