-- $1 first time, $2 last time, $3 the consumers whose keys stay, $4 whether keys without the message id stay, $5 maximum
-- number of keys, $6 whether to archive them. On SQLite and MySQL, it contains keys_due.sql, and counts the deleted rows.

-- on postgres
-- It contains keys_rule.sql, and also does the work of keys_page.sql, keys_due.sql and keys_left.sql, so that it reads each
-- key once. Each row has the result of keys_page.sql, the number of deleted rows, and a time of keys_left.sql or NULL.
WITH page AS MATERIALIZED (
    SELECT own.*, (
{rows}
    ) AS has_expired
    FROM (
        SELECT ctid AS place, tableoid AS source, consumer, idempotency_key, message_id, content, processed_at
        FROM inbox_message
        -- The bounds are subqueries, because the planner would pass deleted index entries to estimate them. With a known
        -- limit, it could read and sort the whole range.
        WHERE processed_at >= (SELECT timestamptz 'epoch' + $1::bigint * interval '1 microsecond')
            AND processed_at <= (SELECT timestamptz 'epoch' + $2::bigint * interval '1 microsecond')
        ORDER BY processed_at
        -- Any number of keys can have the last time. The limits below end the scan.
        FETCH FIRST (SELECT $5::bigint) ROWS WITH TIES
    ) AS own
    -- Always true. The planner then expects few rows, and does not compile the statement for a large inbox.
    WHERE own.consumer || '' = own.consumer
),
due AS MATERIALIZED (
    SELECT own.place, own.source
    FROM page AS own
    -- Unlike EXISTS, these subqueries can't become a scan of the whole table.
    WHERE own.has_expired AND coalesce(
        (
            SELECT true FROM outbox_parked_message AS parked
            WHERE parked.consumer = own.consumer AND parked.idempotency_key = own.idempotency_key
                AND parked.lane || '' IS NOT NULL
            LIMIT 1
        ),
        (
            SELECT true FROM outbox_parked_message AS parked
            WHERE parked.message_id = own.message_id AND parked.consumer || '' IN (own.consumer, '', '@relay')
                AND parked.lane || '' IS NOT NULL
            LIMIT 1
        )
    ) IS NULL
    LIMIT $5
),
old AS MATERIALIZED (
    SELECT own.ctid AS place, own.tableoid AS source
    FROM inbox_message AS own
    WHERE own.ctid = ANY (ARRAY(SELECT place FROM due))
        -- In a partitioned table, a place is not unique. `IS TRUE` makes it a lookup in a hash table.
        AND ((own.ctid, own.tableoid) IN (SELECT place, source FROM due)) IS TRUE
    FOR UPDATE SKIP LOCKED
),
removed AS (
    DELETE FROM inbox_message AS message
    WHERE message.ctid = ANY (ARRAY(SELECT place FROM old))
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
    SELECT consumer, idempotency_key, message_id, event_type, processed_at FROM removed WHERE $6::boolean
)
SELECT
    (extract(epoch FROM seen.last) * 1000000)::bigint, seen.keys, (SELECT count(*) FROM removed),
    (extract(epoch FROM waiting.processed_at) * 1000000)::bigint
FROM (SELECT max(processed_at) AS last, count(*) AS keys FROM (SELECT processed_at FROM page LIMIT $5) AS first) AS seen
LEFT JOIN (
    SELECT processed_at FROM page WHERE has_expired AND (place, source) NOT IN (SELECT place, source FROM old) LIMIT $5
) AS waiting ON true

-- on sqlite
INSERT INTO inbox_message_archive (consumer, idempotency_key, message_id, event_type, processed_at)
SELECT consumer, idempotency_key, message_id, event_type, processed_at
FROM inbox_message
WHERE ?6 AND (consumer, idempotency_key) IN (
{rows}
);

INSERT INTO inbox_retention AS known (only_row, removed_until)
SELECT 1, max(processed_at) FROM inbox_message
WHERE (consumer, idempotency_key) IN (
{rows}
)
HAVING count(*) > 0
ON CONFLICT (only_row) DO UPDATE SET removed_until = max(known.removed_until, excluded.removed_until);

DELETE FROM inbox_message
WHERE (consumer, idempotency_key) IN (
{rows}
);

SELECT changes()

-- on mysql
{rows}
;
SELECT own.consumer, own.idempotency_key FROM rows_of(?found) AS found
STRAIGHT_JOIN inbox_message AS own FORCE INDEX (PRIMARY) ON own.consumer = found.consumer
    AND own.idempotency_key = found.idempotency_key
WHERE own.processed_at <= TIMESTAMP '1970-01-01 00:00:00' + INTERVAL ?2 MICROSECOND
FOR UPDATE /*!80000 OF own */ SKIP LOCKED;
INSERT INTO inbox_message_archive (
    consumer, idempotency_key, message_id, event_type, processed_at
)
SELECT
    own.consumer, own.idempotency_key, own.message_id, own.event_type, own.processed_at
FROM rows_of(?found) AS found
STRAIGHT_JOIN inbox_message AS own FORCE INDEX (PRIMARY) ON own.consumer = found.consumer
    AND own.idempotency_key = found.idempotency_key
WHERE ?6;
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
