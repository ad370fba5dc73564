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
