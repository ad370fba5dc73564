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
