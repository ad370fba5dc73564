-- ?1 owner. Locks and returns the expired leases of others. Those of consumers are left to consumers for a day, so that
-- these notice the crash.
SELECT other.owner
FROM outbox_lease AS own
JOIN outbox_lease AS other ON other.owner <> own.owner
WHERE own.owner = ?1 AND other.ends_at < utc_timestamp(6) - INTERVAL (other.role = 'consumer'
    AND own.role <> 'consumer') DAY;
SELECT other.owner, other.role FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_lease AS other FORCE INDEX (PRIMARY) ON other.owner = unhex(found.owner)
WHERE other.ends_at < utc_timestamp(6)
FOR UPDATE /*!80000 OF other */ SKIP LOCKED
