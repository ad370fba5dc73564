-- A call stays while its key is younger than the minimum age, because other consumers can still need the answer. An older
-- key needs no call to stop a duplicate. A call also stays for a parked message, unless that is discarded and the call
-- has had no effect. Unsettled calls always stay. There is no archive.

-- on postgres
-- The arguments and the result are those of retention_discarded.sql.
WITH old AS MATERIALIZED (
    SELECT finished.id, finished.changed_at
    FROM inbox_call AS finished
    WHERE finished.state NOT IN ('running', 'unknown')
        AND finished.changed_at < (SELECT statement_timestamp() - $1 * interval '1 second')
        AND finished.changed_at >= (
            SELECT CASE WHEN $2::bigint = 0 THEN '-infinity' ELSE timestamptz 'epoch' + $2 * interval '1 millisecond' END
        )
        AND NOT EXISTS (
            SELECT 1 FROM inbox_message AS message
            WHERE message.consumer = finished.consumer AND message.idempotency_key = finished.idempotency_key
                AND message.processed_at >= statement_timestamp() - $1 * interval '1 second'
        )
        AND NOT EXISTS (
            SELECT 1 FROM outbox_parked_message AS parked
            WHERE parked.call_id = finished.id AND (parked.lane IS NOT NULL OR finished.state <> 'not_sent')
        )
    ORDER BY finished.changed_at
    LIMIT (SELECT $4::bigint)
    FOR UPDATE OF finished SKIP LOCKED
),
removed AS (
    DELETE FROM inbox_call WHERE id IN (SELECT old.id FROM old) RETURNING id
)
SELECT
    coalesce((SELECT floor(extract(epoch FROM greatest(max(changed_at), 'epoch')) * 1000)::bigint FROM old), $2),
    count(*), count(*)
FROM removed
-- PostgreSQL needs the types of the unused arguments.
CROSS JOIN (SELECT $3::bigint, $5::boolean) AS unused

-- on sqlite
-- ?1 maximum time, ?4 maximum number. Returns the number of deleted rows.
DELETE FROM inbox_call
WHERE id IN (
    SELECT finished.id
    FROM inbox_call AS finished
    WHERE finished.state NOT IN ('running', 'unknown')
        AND finished.changed_at < ?1
        AND NOT EXISTS (
            SELECT 1 FROM inbox_message AS message
            WHERE message.consumer = finished.consumer AND message.idempotency_key = finished.idempotency_key
                AND message.processed_at >= ?1
        )
        AND NOT EXISTS (
            SELECT 1 FROM outbox_parked_message AS parked
            WHERE parked.call_id = finished.id AND (parked.lane IS NOT NULL OR finished.state <> 'not_sent')
        )
    ORDER BY finished.changed_at
    LIMIT ?4
);

SELECT changes()

-- on mysql
-- The arguments are those of retention_outbox.sql. Counts the deleted rows.
SELECT own.id FROM inbox_call AS own
WHERE own.changed_at < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
    AND own.state NOT IN ('running', 'unknown')
    AND NOT EXISTS (
        SELECT 1 FROM inbox_message AS other
        WHERE other.consumer = own.consumer AND other.idempotency_key = own.idempotency_key
            AND other.processed_at >= utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
    )
    AND NOT EXISTS (
        SELECT 1 FROM outbox_parked_message AS other
        WHERE other.call_id = own.id AND (other.lane IS NOT NULL OR own.state <> 'not_sent')
    )
ORDER BY own.changed_at LIMIT ?4;
SELECT own.id FROM rows_of(?found) AS found
STRAIGHT_JOIN inbox_call AS own FORCE INDEX (PRIMARY) ON own.id = found.id
WHERE own.changed_at < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
FOR UPDATE /*!80000 OF own */ SKIP LOCKED;
DELETE own FROM rows_of(?found) AS found
STRAIGHT_JOIN inbox_call AS own FORCE INDEX (PRIMARY) ON own.id = found.id
