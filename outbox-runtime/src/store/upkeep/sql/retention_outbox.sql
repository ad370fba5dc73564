-- on postgres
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

-- on sqlite
-- ?1 maximum time, ?2 only ids above, ?3 only ids up to, ?5 whether to archive the rows. Returns the number of deleted
-- rows.
INSERT INTO outbox_message_archive (
    id, shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id,
    causation_id, producer, occurred_at, traceparent, tracestate, headers, business_key, payload
)
SELECT
    -- An id that was used again may be in the archive. Then the row gets a negative one.
    CASE
        WHEN EXISTS (SELECT 1 FROM outbox_message_archive AS other WHERE other.id = event.id)
        THEN min((SELECT min(id) FROM outbox_message_archive), 0) - (id - ?2)
        ELSE id
    END,
    shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id,
    causation_id, producer, occurred_at, traceparent, tracestate, headers, business_key, payload
FROM outbox_message AS event
WHERE ?5 AND occurred_at < ?1 AND id > ?2 AND id <= ?3;

DELETE FROM outbox_message WHERE occurred_at < ?1 AND id > ?2 AND id <= ?3;

SELECT changes()

-- on mysql
-- ?1 minimum age in milliseconds, ?2 only ids above, ?3 number of newest rows to keep, ?4 maximum number of rows to
-- check, ?5 whether to archive the rows, ?6 only ids up to. Returns the last checked id and the number of checked rows,
-- and counts the deleted rows.
-- @result
SELECT max(id) AS up_to, count(*) FROM (
    SELECT id FROM outbox_message AS own
    WHERE id > ?2 AND id <= (SELECT least(min(position), ?6) FROM outbox_shard)
        AND (?3 = 0 OR own.id < (SELECT min(id)
            FROM (SELECT id FROM outbox_message ORDER BY id DESC LIMIT ?3) AS newest))
    ORDER BY id LIMIT ?4
) AS seen;
SELECT id FROM outbox_message AS own FORCE INDEX (PRIMARY)
WHERE id > ?2 AND id <= ?found.up_to AND occurred_at < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
    -- The newest row is the last one to go. So a position above it shows that rows were lost.
    AND (id < (SELECT max(id) FROM outbox_message) OR ?2 < (SELECT min(id) FROM outbox_message) AND (
        SELECT max(occurred_at) FROM outbox_message
    ) < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND)
ORDER BY id;
SELECT own.id FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_message AS own FORCE INDEX (PRIMARY) ON own.id = found.id
FOR UPDATE /*!80000 OF own */;
INSERT INTO outbox_message_archive (
    id, occurred_at, shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence,
    business_key, payload, correlation_id, causation_id, producer, traceparent, tracestate, headers
)
SELECT
    -- An id that was used again may be in the archive. Then the row gets a negative one.
    CASE
        WHEN EXISTS (SELECT 1 FROM outbox_message_archive AS other WHERE other.id = own.id)
        THEN (SELECT least(min(other.id), 0) FROM outbox_message_archive AS other) - (own.id - ?2)
        ELSE own.id
    END,
    -- The default mode of MySQL refuses to copy a zero date.
    if(concat(occurred_at) LIKE '%-00%', TIMESTAMP '1970-01-01 00:00:00', occurred_at),
    shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, business_key,
    payload, correlation_id, causation_id, producer, traceparent, tracestate, headers
FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_message AS own FORCE INDEX (PRIMARY) ON own.id = found.id
WHERE ?5;
-- @result
DELETE own FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_message AS own FORCE INDEX (PRIMARY) ON own.id = found.id
