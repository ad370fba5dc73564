-- The arguments are those of retention_outbox.sql. Counts the deleted rows. A call stays as long as its inbox row or a
-- parked message. Unsettled calls always stay.
SELECT own.id FROM inbox_call AS own
WHERE own.changed_at < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
    AND own.state NOT IN ('running', 'unknown')
    AND NOT EXISTS (
        SELECT 1 FROM inbox_message AS other
        WHERE other.consumer = own.consumer AND other.idempotency_key = own.idempotency_key
    )
    AND NOT EXISTS (
        SELECT 1 FROM outbox_parked_message AS other
        WHERE other.call_id = own.id
    )
ORDER BY own.changed_at LIMIT ?4;
SELECT own.id FROM rows_of(?found) AS found
STRAIGHT_JOIN inbox_call AS own FORCE INDEX (PRIMARY) ON own.id = found.id
WHERE own.changed_at < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
FOR UPDATE /*!80000 OF own */ SKIP LOCKED;
DELETE own FROM rows_of(?found) AS found
STRAIGHT_JOIN inbox_call AS own FORCE INDEX (PRIMARY) ON own.id = found.id
