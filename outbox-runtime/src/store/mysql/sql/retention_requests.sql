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
