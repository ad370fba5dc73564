-- ?1 ranges of ids, ?2 maximum number of rows, ?3 shards as bits, ?4 maximum size of payload and headers in bytes, ?5
-- to ?7 the anchor. A larger row, or one of another shard, has neither. The row without an id has the columns of
-- log_require.sql. It is one statement with one snapshot, so it has no event without the earlier ones of its aggregate.
(
    SELECT
        id, shard, CASE WHEN coalesce((?3 >> shard) & 1, true) THEN length(payload) + coalesce(length(headers), 0) END,
        message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id, causation_id,
        producer, occurred_at, traceparent, tracestate,
        CASE WHEN coalesce((?3 >> shard) & 1, true) AND length(payload) + coalesce(length(headers), 0) <= ?4
            THEN headers END,
        CASE WHEN coalesce((?3 >> shard) & 1, true) AND length(payload) + coalesce(length(headers), 0) <= ?4
            THEN payload END
    FROM outbox_message FORCE INDEX (PRIMARY)
    WHERE id_in(?1)
    ORDER BY id LIMIT ?2
)
UNION ALL
SELECT NULL, concat(@@read_only) NOT IN ('0', 'OFF'), coalesce((
    SELECT id = ?6 AND coalesce(message_id = ?7, true) FROM outbox_message WHERE id <= ?5 ORDER BY id DESC LIMIT 1
), ?6 = 0, true), NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL
