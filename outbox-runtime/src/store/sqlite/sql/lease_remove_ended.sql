-- ?1 owner. If it has a lease, deletes the expired leases of others. Those of consumers are left to consumers for a
-- day, so that these notice the crash. Returns their roles.
DELETE FROM outbox_lease AS other
WHERE other.owner <> ?1
    AND other.ends_at < CAST(unixepoch('subsec') * 1000 AS INTEGER) - (
        SELECT iif(other.role = 'consumer' AND own.role <> 'consumer', 24 * 3600 * 1000, 0)
        FROM outbox_lease AS own
        WHERE own.owner = ?1
    )
RETURNING role
