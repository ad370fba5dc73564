-- Returns the leases of relays and consumers, with the milliseconds until they end and the number of their partitions.
-- Without an alias, the error for a column that a missing migration adds names the table.

-- on postgres, sqlite, mysql
SELECT
    outbox_lease.owner, outbox_lease.role, outbox_lease.process, outbox_lease.health, outbox_lease.health_reasons,
    (extract(epoch FROM outbox_lease.ends_at - statement_timestamp()) * 1000)::bigint, -- only postgres
    outbox_lease.ends_at - CAST(unixepoch('subsec') * 1000 AS INTEGER), -- only sqlite
    ceil(timestampdiff(MICROSECOND, utc_timestamp(6), outbox_lease.ends_at) / 1000), -- only mysql
    (SELECT count(*) FROM inbox_partition AS own WHERE own.owner = outbox_lease.owner)
FROM outbox_lease
WHERE outbox_lease.role <> 'retention'
ORDER BY outbox_lease.process, outbox_lease.role DESC, outbox_lease.owner
