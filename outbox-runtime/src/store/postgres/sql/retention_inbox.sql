-- $1 minimum age in seconds, $2 only rows from this Unix millisecond on or 0, $3 number of newest rows to keep, $4 maximum
-- number of rows to delete, $5 whether to archive them. Returns $2 for the next step, and twice the number of deleted
-- rows. Without $2, each step would pass all index entries that were deleted since the last vacuum. The bounds are
-- subqueries, because the planner would do the same to estimate them. With a known limit, it could read and sort
-- the whole range. The keys of the consumers $7 stay.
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
