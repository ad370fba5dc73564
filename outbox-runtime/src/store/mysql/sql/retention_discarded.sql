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
