-- ?1 maximum number of events. Returns a row for each due event, and counts the stored ones. Skips an event that is
-- being cancelled. Drops an event whose business key is already stored, which is possible if both were committed at the
-- same time.
SELECT row_key FROM outbox_scheduled WHERE due_at <= utc_timestamp(6) ORDER BY due_at, id LIMIT ?1;
-- @result
SELECT own.row_key, (SELECT slot FROM outbox_slot
    WHERE slot = timestampdiff(MICROSECOND, '2000-01-01', utc_timestamp(6)) DIV 100000 % 256 LOCK IN SHARE MODE) AS slot
FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_scheduled AS own FORCE INDEX (PRIMARY) ON own.row_key = unhex(found.row_key)
WHERE own.due_at <= utc_timestamp(6)
FOR UPDATE /*!80000 OF own */ SKIP LOCKED;
-- @result
INSERT INTO outbox_message (
    writer_slot, occurred_at, business_key, shard, message_id, event_type, schema_version, aggregate_type,
    aggregate_id, sequence, payload, correlation_id, causation_id, producer, traceparent, tracestate, headers
)
SELECT
    found.slot, greatest(due_at, occurred_at),
    -- The suffix `REPEATED_KEY` marks an event that was rescheduled after it had been published.
    CASE WHEN right(business_key, 6) <> concat(char(9), 'again') THEN business_key END,
    shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, payload, correlation_id,
    causation_id, producer, traceparent, tracestate, headers
FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_scheduled AS own FORCE INDEX (PRIMARY) ON own.row_key = unhex(found.row_key)
WHERE (SELECT 1 FROM outbox_message AS other WHERE other.event_type = own.event_type
    AND other.business_key = own.business_key) IS NULL
ORDER BY own.due_at, own.id;
DELETE own FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_scheduled AS own FORCE INDEX (PRIMARY) ON own.row_key = unhex(found.row_key)
