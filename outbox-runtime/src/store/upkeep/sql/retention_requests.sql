-- on postgres
-- The arguments and the result are those of retention_discarded.sql. There is no archive.
WITH old AS MATERIALIZED (
    SELECT request.id, request.claimed_at
    FROM outbox_request AS request
    WHERE request.claimed_at < (SELECT statement_timestamp() - $1 * interval '1 second')
        AND request.claimed_at >= (
            SELECT CASE WHEN $2::bigint = 0 THEN '-infinity' ELSE timestamptz 'epoch' + $2 * interval '1 millisecond' END
        )
        AND ($3 = 0 OR request.claimed_at < (
            SELECT newest.claimed_at
            FROM outbox_request AS newest
            ORDER BY newest.claimed_at DESC
            OFFSET greatest($3 - 1, 0)
            LIMIT 1
        ))
    ORDER BY request.claimed_at
    LIMIT (SELECT $4::bigint)
    FOR UPDATE OF request SKIP LOCKED
),
removed AS (
    DELETE FROM outbox_request WHERE id = ANY (ARRAY(SELECT old.id FROM old)) RETURNING id
)
SELECT
    coalesce((SELECT floor(extract(epoch FROM greatest(max(claimed_at), 'epoch')) * 1000)::bigint FROM old), $2),
    count(*), count(*)
FROM removed
-- PostgreSQL needs the type of the unused argument.
CROSS JOIN (SELECT $5::boolean) AS unused

-- on sqlite
-- ?1 maximum time, ?4 maximum number. Returns the number of deleted rows. There is no archive.
DELETE FROM outbox_request
WHERE rowid IN (SELECT rowid FROM outbox_request WHERE claimed_at < ?1 ORDER BY claimed_at LIMIT ?4);

SELECT changes()

-- on mysql
-- The arguments are those of retention_outbox.sql. Counts the deleted rows.
SELECT own.id FROM outbox_request AS own
WHERE own.claimed_at < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
    AND (?3 = 0 OR own.claimed_at < (SELECT min(claimed_at)
        FROM (SELECT claimed_at FROM outbox_request ORDER BY claimed_at DESC LIMIT ?3) AS newest))
ORDER BY own.claimed_at LIMIT ?4;
SELECT own.id FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_request AS own FORCE INDEX (PRIMARY) ON own.id = unhex(found.id)
WHERE own.claimed_at < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
FOR UPDATE /*!80000 OF own */ SKIP LOCKED;
DELETE own FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_request AS own FORCE INDEX (PRIMARY) ON own.id = unhex(found.id)
