-- $1 minimum age in seconds, $2 only ids above, $3 number of newest rows to keep, $4 maximum number of rows to check,
-- $5 whether to archive the rows, $6 only ids up to. Returns the last checked id, the number of checked rows, and the
-- number of deleted rows.
WITH seen AS MATERIALIZED (
    SELECT log.id, log.occurred_at < statement_timestamp() - $1 * interval '1 second' AS is_old
    FROM outbox_message AS log
    WHERE log.id > $2
        AND log.id <= (SELECT least(min(shard.position), $6::bigint) FROM outbox_shard AS shard)
        AND ($3 = 0 OR log.id < (
            SELECT newest.id FROM outbox_message AS newest ORDER BY newest.id DESC OFFSET greatest($3 - 1, 0) LIMIT 1
        ))
    ORDER BY log.id
    LIMIT $4
),
old AS MATERIALIZED (
    SELECT log.id
    FROM outbox_message AS log
    JOIN seen ON seen.id = log.id
    WHERE seen.is_old
    ORDER BY log.id
    FOR UPDATE OF log SKIP LOCKED
),
removed AS (
    DELETE FROM outbox_message AS log USING old WHERE log.id = old.id RETURNING log.*
),
archived AS (
    INSERT INTO outbox_message_archive (
        id, shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id,
        causation_id, producer, occurred_at, traceparent, tracestate, headers, business_key, payload
    )
    SELECT
        -- An id that was used again may be in the archive. Then the row gets a negative one.
        CASE
            WHEN EXISTS (SELECT FROM outbox_message_archive AS other WHERE other.id = removed.id OFFSET 0)
            THEN (SELECT least(min(id), 0) FROM outbox_message_archive) - row_number() OVER ()
            ELSE id
        END,
        shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id,
        causation_id, producer, occurred_at, traceparent, tracestate, headers, business_key, payload
    FROM removed
    WHERE $5::boolean
)
SELECT (SELECT max(id) FROM seen), (SELECT count(*) FROM seen), (SELECT count(*) FROM removed)
