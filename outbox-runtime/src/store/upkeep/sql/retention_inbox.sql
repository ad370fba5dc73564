-- $1 first time, $2 last time, $3 the consumers whose keys stay, $4 whether keys without the message id stay, $5 maximum
-- number of keys, $6 whether to archive them. It contains keys_due.sql, and counts the deleted rows.

-- on postgres
WITH old AS MATERIALIZED (
{rows}
    FOR UPDATE OF own SKIP LOCKED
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
    SELECT consumer, idempotency_key, message_id, event_type, processed_at FROM removed WHERE $6::boolean
)
SELECT count(*) FROM removed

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
