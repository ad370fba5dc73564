-- $1 only ids above, $2 only ids up to, $3 maximum number of rows to check, $4 shards as bits, $5 to $8 the anchor, $9
-- event types or NULL. Like relay_read_on.sql, for some shards and types. One additional row without a message contains
-- the number of checked rows, the last id with its message id, and the ranges of ids without a row. It is one statement
-- with one snapshot.
WITH look AS MATERIALIZED (
    SELECT count(*) AS rows, max(page.id) AS last
    FROM (
        SELECT message.id
        FROM outbox_message AS message
        WHERE message.id > (SELECT $1::bigint) AND message.id <= (SELECT $2::bigint)
            AND (SELECT outbox_require_log($5::text::regclass, $6, $7, $8))
        ORDER BY message.id
        LIMIT (SELECT $3::bigint)
    ) AS page
)
SELECT
    look.last AS id,
    NULL::smallint AS shard,
    (SELECT message.message_id FROM outbox_message AS message WHERE message.id = look.last),
    NULL::text,
    NULL::integer,
    NULL::text,
    NULL::text,
    NULL::bigint,
    NULL::text,
    NULL::text,
    NULL::text,
    NULL::timestamptz,
    NULL::text,
    NULL::text,
    NULL::text,
    NULL::text,
    look.rows,
    CASE WHEN look.rows < look.last - $1 THEN ARRAY(
        SELECT unnest(ARRAY[near.before + 1, near.id - 1])
        FROM (
            SELECT message.id, lag(message.id, 1, $1) OVER (ORDER BY message.id) AS before
            FROM outbox_message AS message
            WHERE message.id > $1 AND message.id <= look.last
        ) AS near
        WHERE near.id > near.before + 1
        ORDER BY near.id
    ) END
FROM look
UNION ALL
(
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
        message.payload::text,
        NULL::bigint,
        NULL::bigint[]
    FROM outbox_message AS message
    WHERE message.id > $1
        AND message.id <= (SELECT look.last FROM look)
        AND (message.shard IS NULL OR ($4::bigint >> message.shard::integer) & 1 = 1)
        AND ((SELECT $9::text[]) IS NULL OR message.event_type = ANY ((SELECT $9::text[])::text[]))
    ORDER BY message.id
)
