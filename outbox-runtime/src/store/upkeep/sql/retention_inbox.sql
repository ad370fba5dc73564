-- on postgres
-- $1 minimum age in seconds, $2 only rows from this Unix millisecond on or 0, $3 number of newest rows to keep, $4 maximum
-- number of rows to delete, $5 whether to archive them. Returns $2 for the next step, and twice the number of deleted
-- rows. Without $2, each step would pass all index entries that were deleted since the last vacuum. The bounds are
-- subqueries, because the planner would do the same to estimate them. With a known limit, it could read and sort
-- the whole range. The keys of the consumers $7 stay, and those of the cancelled jobs of `cancel_kept.sql`.
WITH old AS MATERIALIZED (
    SELECT message.ctid AS place, message.tableoid AS source, message.processed_at
    FROM inbox_message AS message
    WHERE message.processed_at < (SELECT statement_timestamp() - $1 * interval '1 second')
        AND message.processed_at >= (
            SELECT CASE
                WHEN $2::bigint <> 0 THEN timestamptz 'epoch' + $2 * interval '1 millisecond'
                -- The keys that earlier passes had to keep wait for the next vacuum.
                WHEN pg_stat_get_dead_tuples(pg_typeof(NULL::inbox_message)::text::regclass) > 50000
                    THEN coalesce((SELECT removed_until FROM inbox_retention), '-infinity')
                ELSE '-infinity'
            END
        )
        AND message.consumer <> ALL ($7::text[])
        AND ($3 = 0 OR message.processed_at < (
            SELECT newest.processed_at
            FROM inbox_message AS newest
            ORDER BY newest.processed_at DESC
            OFFSET greatest($3 - 1, 0)
            LIMIT 1
        ))
        -- Parked messages can be retried at any time. Their keys are kept, so that a retry has no second effect.
        AND NOT EXISTS (
            SELECT FROM outbox_parked_message AS parked
            WHERE parked.consumer = message.consumer
                AND parked.idempotency_key = message.idempotency_key
                AND parked.lane IS NOT NULL
        )
        AND NOT EXISTS (
            SELECT FROM outbox_parked_message AS parked
            WHERE parked.message_id = message.message_id
                AND parked.consumer IN (message.consumer, '', '@relay')
                AND parked.lane IS NOT NULL
        )
        AND NOT EXISTS (
            SELECT 1 FROM (
{rows}
            ) AS kept WHERE kept.message_id = message.message_id AND kept.consumer = message.consumer
        )
    ORDER BY message.processed_at
    LIMIT (SELECT $4::bigint)
    FOR UPDATE OF message SKIP LOCKED
),
removed AS (
    DELETE FROM inbox_message AS message
    WHERE message.ctid = ANY (ARRAY(SELECT place FROM old))
        -- In a partitioned table, a place is not unique. `IS TRUE` makes it a lookup in a hash table.
        AND ((message.ctid, message.tableoid) IN (SELECT place, source FROM old)) IS TRUE
    RETURNING message.*
),
remembered AS (
    INSERT INTO inbox_retention AS known (removed_until)
    SELECT max(removed.processed_at) FROM removed HAVING count(*) > 0
    ON CONFLICT (only_row) DO UPDATE SET removed_until = greatest(known.removed_until, excluded.removed_until)
),
archived AS (
    INSERT INTO inbox_message_archive (consumer, idempotency_key, message_id, event_type, processed_at)
    SELECT consumer, idempotency_key, message_id, event_type, processed_at FROM removed WHERE $5::boolean
)
SELECT
    coalesce((SELECT floor(extract(epoch FROM greatest(max(processed_at), 'epoch')) * 1000)::bigint FROM old), $2),
    (SELECT count(*) FROM removed),
    (SELECT count(*) FROM removed)
-- PostgreSQL needs the type of the unused argument.
FROM (SELECT $6::bigint) AS unused

-- on sqlite
-- ?1 maximum time, ?2 minimum time, ?4 maximum number, ?5 whether to archive the rows, ?6 consumers whose keys stay.
-- Returns the number of deleted rows.
INSERT INTO inbox_message_archive (consumer, idempotency_key, message_id, event_type, processed_at)
SELECT consumer, idempotency_key, message_id, event_type, processed_at
FROM inbox_message
WHERE ?5 AND (consumer, idempotency_key) IN (
    SELECT message.consumer, message.idempotency_key
    FROM inbox_message AS message
    WHERE message.processed_at < ?1 AND message.processed_at >= ?2
        AND message.consumer NOT IN (SELECT value FROM json_each(?6))
        -- Parked messages can be retried at any time. Their keys are kept, so that a retry has no second effect.
        AND NOT EXISTS (
            SELECT 1 FROM outbox_parked_message AS parked
            WHERE parked.consumer = message.consumer
                AND parked.idempotency_key = message.idempotency_key
                AND parked.lane IS NOT NULL
        )
        AND NOT EXISTS (
            SELECT 1 FROM outbox_parked_message AS parked
            WHERE parked.message_id = message.message_id
                AND parked.consumer IN (message.consumer, '', '@relay')
                AND parked.lane IS NOT NULL
        )
        AND NOT EXISTS (
            SELECT 1 FROM (
{rows}
            ) AS kept WHERE kept.message_id = message.message_id AND kept.consumer = message.consumer
        )
    ORDER BY message.processed_at, message.consumer, message.idempotency_key
    LIMIT ?4
);

-- Some of these keys may stay. Then, republishing refuses a few more events than necessary.
INSERT INTO inbox_retention AS known (only_row, removed_until)
SELECT 1, ?1
WHERE json_array_length(?6) = 0 AND EXISTS (SELECT 1 FROM inbox_message AS message WHERE message.processed_at < ?1)
UNION ALL
-- With consumers whose keys stay, the next step begins there, so it must be exact.
SELECT 1, max(processed_at) FROM (
    SELECT message.processed_at
    FROM inbox_message AS message
    WHERE json_array_length(?6) > 0 AND message.processed_at < ?1 AND message.processed_at >= ?2
        AND message.consumer NOT IN (SELECT value FROM json_each(?6))
        AND NOT EXISTS (
            SELECT 1 FROM outbox_parked_message AS parked
            WHERE parked.consumer = message.consumer
                AND parked.idempotency_key = message.idempotency_key
                AND parked.lane IS NOT NULL
        )
        AND NOT EXISTS (
            SELECT 1 FROM outbox_parked_message AS parked
            WHERE parked.message_id = message.message_id
                AND parked.consumer IN (message.consumer, '', '@relay')
                AND parked.lane IS NOT NULL
        )
        AND NOT EXISTS (
            SELECT 1 FROM (
{rows}
            ) AS kept WHERE kept.message_id = message.message_id AND kept.consumer = message.consumer
        )
    ORDER BY message.processed_at, message.consumer, message.idempotency_key
    LIMIT ?4
)
HAVING count(*) > 0
ON CONFLICT (only_row) DO UPDATE SET removed_until = max(known.removed_until, excluded.removed_until);

DELETE FROM inbox_message
WHERE (consumer, idempotency_key) IN (
    SELECT message.consumer, message.idempotency_key
    FROM inbox_message AS message
    WHERE message.processed_at < ?1 AND message.processed_at >= ?2
        AND message.consumer NOT IN (SELECT value FROM json_each(?6))
        -- Parked messages can be retried at any time. Their keys are kept, so that a retry has no second effect.
        AND NOT EXISTS (
            SELECT 1 FROM outbox_parked_message AS parked
            WHERE parked.consumer = message.consumer
                AND parked.idempotency_key = message.idempotency_key
                AND parked.lane IS NOT NULL
        )
        AND NOT EXISTS (
            SELECT 1 FROM outbox_parked_message AS parked
            WHERE parked.message_id = message.message_id
                AND parked.consumer IN (message.consumer, '', '@relay')
                AND parked.lane IS NOT NULL
        )
        AND NOT EXISTS (
            SELECT 1 FROM (
{rows}
            ) AS kept WHERE kept.message_id = message.message_id AND kept.consumer = message.consumer
        )
    ORDER BY message.processed_at, message.consumer, message.idempotency_key
    LIMIT ?4
);

SELECT changes()

-- on mysql
-- The arguments are those of retention_outbox.sql. Counts the deleted rows. The keys of parked messages stay, so that a
-- retry has no second effect. So do those of the consumers ?7, and those before the Unix millisecond ?2 unless it is 0.
SELECT own.consumer, own.idempotency_key FROM inbox_message AS own
WHERE own.processed_at < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
    AND (?2 = 0 OR own.processed_at >= TIMESTAMP '1970-01-01 00:00:00' + INTERVAL ?2 * 1000 MICROSECOND)
    AND NOT json_contains(?7, json_quote(own.consumer))
    AND (?3 = 0 OR own.processed_at < (SELECT min(processed_at)
        FROM (SELECT processed_at FROM inbox_message ORDER BY processed_at DESC LIMIT ?3) AS newest))
    AND NOT EXISTS (
        SELECT 1 FROM outbox_parked_message AS other
        WHERE other.consumer = own.consumer AND other.idempotency_key = own.idempotency_key AND other.lane IS NOT NULL
    )
    AND NOT EXISTS (
        SELECT 1 FROM outbox_parked_message AS other
        WHERE other.message_id = own.message_id AND other.consumer IN (own.consumer, '', '@relay')
            AND other.lane IS NOT NULL
    )
    AND NOT EXISTS (
        SELECT 1 FROM (
{rows}
        ) AS kept WHERE kept.message_id = own.message_id AND kept.consumer = own.consumer
    )
ORDER BY own.processed_at LIMIT ?4;
SELECT own.consumer, own.idempotency_key FROM rows_of(?found) AS found
STRAIGHT_JOIN inbox_message AS own FORCE INDEX (PRIMARY) ON own.consumer = found.consumer
    AND own.idempotency_key = found.idempotency_key
WHERE own.processed_at < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
FOR UPDATE /*!80000 OF own */ SKIP LOCKED;
INSERT INTO inbox_message_archive (
    consumer, idempotency_key, message_id, event_type, processed_at
)
SELECT
    own.consumer, own.idempotency_key, own.message_id, own.event_type, own.processed_at
FROM rows_of(?found) AS found
STRAIGHT_JOIN inbox_message AS own FORCE INDEX (PRIMARY) ON own.consumer = found.consumer
    AND own.idempotency_key = found.idempotency_key
WHERE ?5;
INSERT INTO inbox_retention (only_row, removed_until)
SELECT 1, newest FROM (
    SELECT max(own.processed_at) AS newest FROM rows_of(?found) AS found
    STRAIGHT_JOIN inbox_message AS own FORCE INDEX (PRIMARY) ON own.consumer = found.consumer
        AND own.idempotency_key = found.idempotency_key
) AS removed
ON DUPLICATE KEY UPDATE removed_until = greatest(removed_until, removed.newest);
DELETE own FROM rows_of(?found) AS found
STRAIGHT_JOIN inbox_message AS own FORCE INDEX (PRIMARY) ON own.consumer = found.consumer
    AND own.idempotency_key = found.idempotency_key
