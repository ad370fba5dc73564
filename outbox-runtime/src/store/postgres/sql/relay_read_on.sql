-- $1 only ids above, $2 only ids up to, $3 maximum number of rows, $4 to $7 the anchor. The fastest query, for a relay
-- that owns all shards, if no id is missing.
--
-- Subqueries hide the values from the planner. Without statistics, it would expect fewer rows than the limit, and sort the
-- whole backlog. With an unknown limit, it follows the index.
SELECT
    message.id,
    message.shard,
    message.message_id,
    message.event_type,
    message.schema_version,
    message.aggregate_type,
    message.aggregate_id,
    message.sequence,
    message.correlation_id,
    message.causation_id,
    message.producer,
    CASE
        WHEN message.occurred_at BETWEEN timestamptz '0001-01-01 00:00:00+00' AND timestamptz '9999-12-31 00:00:00+00'
        THEN message.occurred_at
    END,
    message.traceparent,
    message.tracestate,
    message.headers::text,
    message.payload::text
FROM outbox_message AS message
WHERE message.id > (SELECT $1::bigint) AND message.id <= (SELECT $2::bigint)
    AND (SELECT outbox_require_log($4::text::regclass, $5, $6, $7))
ORDER BY message.id
LIMIT (SELECT $3::bigint)
