-- $1 only ids above, $2 only ids up to, $3 and $4 first and last ids of the gaps, $5 maximum number of rows, $6
-- shards as bits, $7 whether to return the snapshot, $8 maximum size of payloads and headers in bytes, $9 whether the
-- first message may be larger, $10 maximum size of one message, $11 to $14 the anchor. It is one statement with one
-- snapshot, so the events of an aggregate are returned in the order of their commits. Rows of other shards have no
-- content, nor has the last row if it exceeds $8. A row above $10 has its size instead of payload and headers. The size
-- of an uncompressed value is known without reading it. `occurred_at` is NULL if Rust can't represent it, for example
-- for `infinity`. The inner limits are hidden as in relay_read_on.sql, and the outer ones keep the estimated cost low.
SELECT
    log.id,
    log.shard,
    log.wanted,
    log.message_id,
    CASE WHEN log.sent THEN log.event_type END,
    CASE WHEN log.sent THEN log.schema_version END,
    CASE WHEN log.sent THEN log.aggregate_type END,
    CASE WHEN log.sent THEN log.aggregate_id END,
    CASE WHEN log.sent THEN log.sequence END,
    CASE WHEN log.sent THEN log.correlation_id END,
    CASE WHEN log.sent THEN log.causation_id END,
    CASE WHEN log.sent THEN log.producer END,
    CASE
        WHEN log.sent
            AND log.occurred_at BETWEEN timestamptz '0001-01-01 00:00:00+00' AND timestamptz '9999-12-31 00:00:00+00'
        THEN log.occurred_at
    END,
    CASE WHEN log.sent THEN log.traceparent END,
    CASE WHEN log.sent THEN log.tracestate END,
    CASE WHEN log.sent AND log.size <= $10 THEN log.headers::text END,
    CASE WHEN log.sent AND log.size <= $10 THEN log.payload::text END,
    CASE WHEN $7::boolean THEN (SELECT pg_current_snapshot()::text) END,
    log.bytes::bigint,
    log.up_to_here,
    CASE WHEN log.size > $10::bigint THEN log.size::bigint END
FROM (
    SELECT
        counted.*,
        counted.wanted AND (counted.up_to_here <= $8 OR $9 AND counted.up_to_here = counted.bytes) AS sent
    FROM (
        SELECT
            measured.*,
            CASE WHEN measured.size <= $10::bigint THEN measured.size ELSE 0 END AS bytes,
            sum(CASE WHEN measured.size <= $10::bigint THEN measured.size ELSE 0 END)
                OVER (ORDER BY measured.id ROWS UNBOUNDED PRECEDING) AS up_to_here
        FROM (
            SELECT
                log.*,
                CASE
                    WHEN NOT log.wanted THEN 0
                    WHEN pg_column_compression(log.payload) IS NULL THEN pg_column_size(log.payload)
                    ELSE octet_length(log.payload::text)
                END
                + CASE WHEN log.wanted THEN coalesce(octet_length(log.headers::text), 0) ELSE 0 END
                AS size
            FROM (
                SELECT picked.*, picked.shard IS NULL OR ($6::bigint >> picked.shard::integer) & 1 = 1 AS wanted
                FROM (
                    SELECT in_gap.*
                    FROM unnest($3::bigint[], $4::bigint[]) AS gap (first_id, last_id)
                    CROSS JOIN LATERAL (
                        SELECT *
                        FROM (
                            SELECT *
                            FROM outbox_message AS message
                            WHERE message.id BETWEEN gap.first_id AND gap.last_id
                            ORDER BY message.id
                            LIMIT (SELECT $5::bigint)
                        ) AS page
                        LIMIT $5
                    ) AS in_gap
                    UNION ALL
                    (
                        SELECT *
                        FROM (
                            SELECT *
                            FROM outbox_message AS message
                            WHERE message.id > $1 AND message.id <= $2
                            ORDER BY message.id
                            LIMIT (SELECT $5::bigint)
                        ) AS page
                        LIMIT $5
                    )
                ) AS picked
                ORDER BY picked.id
                LIMIT $5
            ) AS log
            -- Computes each size once.
            OFFSET 0
        ) AS measured
    ) AS counted
    WHERE counted.up_to_here - counted.bytes <= $8
) AS log
WHERE (SELECT outbox_require_log($11::text::regclass, $12, $13, $14))
ORDER BY log.id
