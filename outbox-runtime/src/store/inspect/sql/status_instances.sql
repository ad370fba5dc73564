-- Returns the leases of relays and consumers, with the milliseconds until they end and the number of their partitions.

-- on postgres, sqlite, mysql
SELECT
    lease.owner, lease.role, lease.process, lease.health, lease.health_reasons,
    (extract(epoch FROM lease.ends_at - statement_timestamp()) * 1000)::bigint, -- only postgres
    lease.ends_at - CAST(unixepoch('subsec') * 1000 AS INTEGER), -- only sqlite
    ceil(timestampdiff(MICROSECOND, utc_timestamp(6), lease.ends_at) / 1000), -- only mysql
    (SELECT count(*) FROM inbox_partition AS own WHERE own.owner = lease.owner)
FROM outbox_lease AS lease
WHERE lease.role <> 'retention'
ORDER BY lease.process, lease.role DESC, lease.owner
