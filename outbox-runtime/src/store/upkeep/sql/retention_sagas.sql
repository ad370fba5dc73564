-- on postgres
-- The arguments and the result are those of retention_discarded.sql.
-- A saga stays while it runs, and as long as one of its inbox rows or parked messages. There is no archive.
WITH old AS MATERIALIZED (
    SELECT ended.key, ended.version, coalesce(ended.ended_at, ended.started_at) AS ended_at
    FROM inbox_saga AS ended
    WHERE ended.status <> 'running'
        AND coalesce(ended.ended_at, ended.started_at) < (SELECT statement_timestamp() - $1 * interval '1 second')
        AND coalesce(ended.ended_at, ended.started_at) >= (
            SELECT CASE WHEN $2::bigint = 0 THEN '-infinity' ELSE timestamptz 'epoch' + $2 * interval '1 millisecond' END
        )
        AND NOT EXISTS (
            SELECT 1 FROM inbox_message AS message
            WHERE message.consumer = ended.saga
                AND message.idempotency_key > ended.key || ':' AND message.idempotency_key < ended.key || ';'
            -- Searches the index for each saga, instead of joining all keys of the consumer.
            OFFSET 0
        )
        AND NOT EXISTS (
            SELECT 1 FROM outbox_parked_message AS parked
            WHERE parked.consumer = ended.saga
                AND parked.idempotency_key > ended.key || ':' AND parked.idempotency_key < ended.key || ';'
                AND parked.lane IS NOT NULL
            OFFSET 0
        )
        -- A message that was not decoded can belong to any saga.
        AND NOT EXISTS (
            SELECT 1 FROM outbox_parked_message AS parked
            WHERE parked.consumer = ended.saga AND parked.idempotency_key IS NULL AND parked.lane IS NOT NULL
        )
    ORDER BY coalesce(ended.ended_at, ended.started_at)
    LIMIT (SELECT $4::bigint)
),
locked AS MATERIALIZED (
    -- With another version, a message has arrived since this statement began.
    SELECT same.key
    FROM old
    CROSS JOIN LATERAL (
        SELECT own.key FROM inbox_saga AS own WHERE own.key = old.key AND own.version = old.version FOR UPDATE SKIP LOCKED
    ) AS same
),
removed AS (
    DELETE FROM inbox_saga WHERE key = ANY (ARRAY(SELECT locked.key FROM locked)) RETURNING key
)
SELECT
    coalesce((SELECT floor(extract(epoch FROM greatest(max(ended_at), 'epoch')) * 1000)::bigint FROM old), $2),
    count(*), count(*)
FROM removed
-- PostgreSQL needs the types of the unused arguments.
CROSS JOIN (SELECT $3::bigint, $5::boolean) AS unused

-- on sqlite
-- ?1 maximum time, ?4 maximum number. Returns the number of deleted rows.
-- A saga stays while it runs, and as long as one of its inbox rows or parked messages. There is no archive.
DELETE FROM inbox_saga
WHERE key IN (
    SELECT ended.key
    FROM inbox_saga AS ended
    WHERE ended.status <> 'running'
        AND coalesce(ended.ended_at, ended.started_at) < ?1
        AND NOT EXISTS (
            SELECT 1 FROM inbox_message AS message
            WHERE message.consumer = ended.saga
                AND message.idempotency_key > ended.key || ':' AND message.idempotency_key < ended.key || ';'
        )
        AND NOT EXISTS (
            SELECT 1 FROM outbox_parked_message AS parked
            WHERE parked.consumer = ended.saga
                AND parked.idempotency_key > ended.key || ':' AND parked.idempotency_key < ended.key || ';'
                AND parked.lane IS NOT NULL
        )
        -- A message that was not decoded can belong to any saga.
        AND NOT EXISTS (
            SELECT 1 FROM outbox_parked_message AS parked
            WHERE parked.consumer = ended.saga AND parked.idempotency_key IS NULL AND parked.lane IS NOT NULL
        )
    ORDER BY coalesce(ended.ended_at, ended.started_at)
    LIMIT ?4
);

SELECT changes()

-- on mysql
-- The arguments are those of retention_outbox.sql. Counts the deleted rows. A saga stays while it runs, and as long as
-- one of its inbox rows or parked messages.
SELECT own.key, own.saga, own.version FROM inbox_saga AS own
WHERE own.idle_since < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
    -- A message that was not decoded can belong to any saga.
    AND NOT EXISTS (
        SELECT 1 FROM outbox_parked_message AS other
        WHERE other.consumer = own.saga AND other.lane IS NOT NULL
            AND coalesce(other.idempotency_key > concat(own.key, ':') AND other.idempotency_key < concat(own.key, ';'),
                true)
    )
ORDER BY own.idle_since LIMIT ?4;
-- With another version, a message has arrived since the first statement.
-- @each
SELECT own.key FROM inbox_saga AS own
WHERE own.key = ?found.key AND own.version = ?found.version AND (
    SELECT 1 FROM inbox_message AS other
    WHERE other.consumer = ?found.saga AND other.idempotency_key > concat(?found.key, ':')
        AND other.idempotency_key < concat(?found.key, ';')
    LIMIT 1
) IS NULL
FOR UPDATE SKIP LOCKED;
DELETE own FROM rows_of(?found) AS found
STRAIGHT_JOIN inbox_saga AS own FORCE INDEX (PRIMARY) ON own.key = found.key
